import { Alert, List, Stack, Text } from '@mantine/core';
import type { CaseView } from '@wardkeep/operator';
import { Icon, SectionCard, useFormat } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { lostKeyFlows } from '../case-screens.js';
import { currentVersions } from '../case-state.js';
import { ScreenLink } from '../screen-link.js';
import { type BackupByName, isByName, savedAfterLoss } from './grounds-draft.js';
import { shortIdOf } from './short-ids.js';

function MatchStatus({ caseView, backup }: { readonly caseView: CaseView; readonly backup: BackupByName }) {
  const { t } = useTranslation();
  const format = useFormat();
  const { matches, isMatched, doubt, savedAt } = backup.byName;
  const later = savedAfterLoss(backup);
  const guardians = [...new Set(matches.map(({ guardian }) => guardian))];
  const lineOf = (name: string): string => {
    const own = matches.filter(({ guardian }) => guardian === name);
    const grounds = format.list([...new Set(own.map(({ ground }) => t(`byName.grounds.${ground}`)))]);
    const losses = own.flatMap(({ lostAt }) => lostAt ?? []);
    return losses.length === 0
      ? t('byName.matchedBy', { name, grounds })
      : t('byName.matchedByWithLoss', { name, grounds, time: format.time(Math.min(...losses)) });
  };
  const [override] = lostKeyFlows(caseView, backup);
  const hasOwnVersion = later.length < savedAt.length;
  return (
    <Stack gap="xs">
      <Text fw={600}>
        {t(isMatched ? 'byName.matched' : 'byName.unmatched', { id: shortIdOf(caseView.backups, backup.backupId) })}
      </Text>
      {guardians.length === 0 ? null : (
        <List size="sm">
          {guardians.map((name) => (
            <List.Item key={name}>{lineOf(name)}</List.Item>
          ))}
        </List>
      )}
      {isMatched && doubt !== null ? (
        <Text size="sm">
          {t(`byName.doubts.${doubt}`)} {t('byName.mustMove')}
          {doubt === 'contact-only' ? ` ${t('byName.mayAdd')}` : null}
        </Text>
      ) : null}
      {later.length === 0 ? null : (
        <Alert color="yellow" icon={<Icon name="warning" />} title={t('byName.later.title')}>
          <Stack gap="xs" align="flex-start">
            <span>
              {t('byName.later.text', { times: format.list(later.map(format.time)) })}{' '}
              {t(hasOwnVersion ? 'byName.later.override' : 'byName.later.noneBefore')}
            </span>
            {hasOwnVersion && override !== undefined ? <ScreenLink to={override} label={t('override.open')} /> : null}
          </Stack>
        </Alert>
      )}
    </Stack>
  );
}

/** Who has matched each backup that is locked by a name, on what ground, and what follows for the claimant. */
export function BackupMatches({ caseView }: { readonly caseView: CaseView }): React.JSX.Element | null {
  const { t } = useTranslation();
  const backups = currentVersions({ backups: caseView.backups.filter(isByName) }).filter(isByName);
  if (backups.length === 0) return null;
  return (
    <SectionCard title={t('byName.title')}>
      {backups.map((backup) => (
        <MatchStatus key={backup.backupId} caseView={caseView} backup={backup} />
      ))}
      <div className="ward-no-print">
        <ScreenLink to="match-backup" label={t('screens.match-backup')} />
      </div>
    </SectionCard>
  );
}
