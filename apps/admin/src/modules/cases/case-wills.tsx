import { Alert, Fieldset, Group, Stack, Text } from '@mantine/core';
import type { CaseView, CaseWill } from '@wardkeep/operator';
import { Icon, readableDisplay, SectionCard, useFormat, useNow } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { Fact } from '../../shell/facts.js';
import { BlockedNotice } from './blocked-notice.js';
import { EnrolmentDates } from './enrolment-dates.js';
import { DisputeNotice } from './overrides/dispute-notice.js';
import { RenamedNotice } from './renamed-notice.js';
import { ScreenLink } from './screen-link.js';

interface Props {
  readonly caseView: CaseView;
}

function WillFacts({ will }: { readonly will: CaseWill }): React.JSX.Element {
  const { t } = useTranslation();
  const format = useFormat();
  const now = useNow(60_000);
  const { deletedAt, changedAt, overriddenAt, isDisputed = false } = will;
  const named = will.named.map(readableDisplay).map((name, at) => {
    const namedAt = will.namedAt[at] ?? null;
    return namedAt === null ? name : `${name}, ${t('changes.namedAt', { date: format.date(namedAt) })}`;
  });
  const facts = [
    [t('backup.approvals'), String(will.approvalsNeeded)],
    [t('changes.named'), named.join('; ')],
    [t('wills.facts'), will.facts ?? ''],
    [t('wills.instruction'), will.instruction ?? ''],
    [t('backup.contact'), will.contact ?? ''],
    [t('wills.matchedBy'), will.matchedBy.join(', ')],
  ] as const;
  return (
    <>
      {isDisputed ? <DisputeNotice of="item" overriddenAt={overriddenAt} /> : null}
      <RenamedNotice renamedAt={will.renamedAt} />
      {deletedAt === null ? null : (
        <Alert color="red" icon={<Icon name="warning" />}>
          {t('changes.deleted', { time: format.time(deletedAt) })}
        </Alert>
      )}
      {changedAt === null ? null : (
        <Alert color="yellow" icon={<Icon name="clock" />}>
          {t('changes.changed', { time: format.time(changedAt) })}
        </Alert>
      )}
      <dl className="admin-facts">
        <EnrolmentDates item={will} />
        {facts.map(([label, value]) => (value === '' ? null : <Fact key={label} label={label} value={value} />))}
      </dl>
      {overriddenAt === null || isDisputed ? null : (
        <Alert color="yellow" icon={<Icon name="info" />}>
          {t(now < overriddenAt ? 'backup.overridePending' : 'backup.overrideInForce', {
            time: format.time(overriddenAt),
          })}
        </Alert>
      )}
    </>
  );
}

/** All that a guardian must see of some wills before signing anything about them. */
export function WillsEvidence({ wills }: { readonly wills: readonly CaseWill[] }): React.JSX.Element | null {
  const { t } = useTranslation();
  if (wills.length === 0) return null;
  return (
    <>
      <Text>{t('wills.text')}</Text>
      {wills.map((will) => (
        <Fieldset
          key={will.backupId}
          legend={t('wills.version', { id: will.backupId.slice(0, 8), version: will.backupVersion })}
        >
          <Stack gap="sm">
            <WillFacts will={will} />
          </Stack>
        </Fieldset>
      ))}
    </>
  );
}

function WillRow({ caseView, will }: Props & { readonly will: CaseWill }): React.JSX.Element {
  const { t } = useTranslation();
  const format = useFormat();
  const status = will.status === 'waiting' && caseView.awaitedGuardians !== undefined ? 'undated' : will.status;
  return (
    <li className="admin-row">
      <Stack gap="sm">
        <Text fw={650}>{t('wills.version', { id: will.backupId.slice(0, 8), version: will.backupVersion })}</Text>
        {will.refusal === undefined ? null : <BlockedNotice refusal={will.refusal} />}
        {will.isDisputed === true || will.refusal !== undefined ? null : (
          <Text size="sm">
            {t(`wills.status.${status}`, { time: will.readyAt === null ? '' : format.time(will.readyAt) })}
          </Text>
        )}
        <WillFacts will={will} />
        <Group gap="sm">
          <ScreenLink to={`will-match.${will.backupId}`} label={t('wills.match')} />
          <ScreenLink to={`will-override.${will.backupId}`} label={t('override.open')} />
        </Group>
      </Stack>
    </li>
  );
}

/** The wills that a recovery can take over, with their matches and overrides. */
export function CaseWills({ caseView }: Props): React.JSX.Element | null {
  const { t } = useTranslation();
  if (caseView.wills === undefined) return null;
  return (
    <SectionCard title={t('wills.title')} text={t('wills.text')}>
      <ul className="admin-list">
        {caseView.wills.map((will) => (
          <WillRow key={will.backupId} caseView={caseView} will={will} />
        ))}
      </ul>
    </SectionCard>
  );
}
