import { Alert, Group, List, Stack, Text } from '@mantine/core';
import type { CaseKey, CaseView } from '@wardkeep/operator';
import { Icon, SectionCard, useFormat, useNow } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { Link } from 'react-router';
import { shortIdOf } from '../by-name/short-ids.js';
import { keyScreen } from '../case-screens.js';
import { ScreenLink } from '../screen-link.js';

interface Props {
  readonly caseView: CaseView;
}

const shortIds = ({ backups }: CaseView, ids: readonly string[]): string =>
  ids.map((id) => shortIdOf(backups, id)).join(', ');

/** Where the override of one key stands, and the date of each guardian. */
export function KeyStatus({ overridden }: { readonly overridden: CaseKey }): React.JSX.Element {
  const { t } = useTranslation();
  const format = useFormat();
  const now = useNow(60_000);
  const { standing, isEnded, signatures, revocations } = overridden;
  const dateOf = (since: number | null): string =>
    since === null ? t('override.undated') : t('override.dated', { time: format.time(since) });
  return (
    <>
      <Text fw={600}>
        {standing === null
          ? t(isEnded ? 'override.ended' : 'override.incomplete')
          : `${t(now < standing.effectiveAt ? 'backup.overridePending' : 'backup.overrideInForce', { time: format.time(standing.effectiveAt) })} ${dateOf(standing.since)}`}
      </Text>
      <List size="sm">
        {signatures.map(({ guardian, name, since }) => (
          <List.Item key={guardian}>
            {since === null
              ? t('override.signedUndated', { name })
              : t('override.signed', { name, time: format.time(since) })}
          </List.Item>
        ))}
        {revocations.map(({ guardian, name, since }) => (
          <List.Item key={-guardian} fw={600}>
            {since === null ? t('revoke.asks', { name }) : t('revoke.asksLater', { name, time: format.time(since) })}
          </List.Item>
        ))}
      </List>
    </>
  );
}

/** The overrides under this claim. They outlive it. */
export function CaseOverrides({ caseView }: Props): React.JSX.Element | null {
  const { t } = useTranslation();
  if (caseView.overriddenKeys === undefined) return null;
  return (
    <SectionCard title={t('override.title')}>
      {caseView.overriddenKeys.map((each) => (
        <Stack key={keyScreen(each)} gap="sm">
          <Text size="sm">{t('override.covers', { ids: shortIds(caseView, each.backupIds) })}</Text>
          <KeyStatus overridden={each} />
          <Group gap="sm">
            <ScreenLink to={keyScreen(each)} label={t('override.redate')} />
            <ScreenLink to={`revoke.${each.ownerKey}`} label={t('revoke.open')} />
          </Group>
        </Stack>
      ))}
    </SectionCard>
  );
}

/** Warns that another claim's override restricts this one. Where it raises a question, that has the advice instead. */
export function OtherOverrides({ caseView }: Props): React.JSX.Element {
  const { t } = useTranslation();
  const format = useFormat();
  const { otherOverrides = [], keyQuestions = [] } = caseView;
  const disputes = keyQuestions.filter(({ kind, isDismissed }) => kind === 'dispute' && !isDismissed);
  const unasked = otherOverrides.filter(({ ownerKey }) =>
    disputes.every((each) => each.ownerKey !== ownerKey || !each.isOpen),
  );
  // A guardian who has signed for a question needs no second invitation.
  const mayAdopt = (key: string): boolean => disputes.every(({ ownerKey }) => ownerKey !== key);
  return (
    <>
      {unasked.map(({ claimId, ownerKey, backupIds, since, isAdoptable }) => (
        <Alert
          key={[claimId, ownerKey, ...backupIds].join()}
          color="red"
          icon={<Icon name="warning" />}
          title={t('override.other')}
        >
          <Stack gap="xs" align="flex-start">
            <span>
              {t('override.otherText', { ids: shortIds(caseView, backupIds), time: format.time(since) })}{' '}
              <Link to={`/cases/${claimId}?show=overview`}>{t('override.otherCase')}</Link>
            </span>
            {isAdoptable && mayAdopt(ownerKey) ? <span>{t('override.adoptText')}</span> : null}
            {isAdoptable && mayAdopt(ownerKey) ? (
              <ScreenLink to={keyScreen({ ownerKey, backupIds })} label={t('override.adopt')} />
            ) : null}
          </Stack>
        </Alert>
      ))}
    </>
  );
}

/** Leads to the override of a key that a recovery has already replaced. */
export function FormerKeys({ caseView }: Props): React.JSX.Element | null {
  const { formerKeys } = caseView;
  const { t } = useTranslation();
  const format = useFormat();
  if (formerKeys === undefined) return null;
  return (
    <SectionCard title={t('override.former')} text={t('override.formerText')}>
      {formerKeys.map((each) => (
        <Group key={keyScreen(each)} justify="space-between">
          <Text size="sm">
            {t('override.formerKey', { id: shortIds(caseView, each.backupIds), date: format.date(each.lastUsedAt) })}
          </Text>
          <ScreenLink to={keyScreen(each)} label={t('override.formerOpen')} />
        </Group>
      ))}
    </SectionCard>
  );
}
