import { Fieldset, Text } from '@mantine/core';
import type { CaseView } from '@wardkeep/operator';
import { Hint, SectionCard, useFormat } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { BackupEvidence } from '../backup-evidence.js';
import { backupsToMatch } from './match-draft.js';

/** What the owners wrote for guardians, and the guardians' matches. */
export function MatchPanel({ caseView }: { readonly caseView: CaseView }): React.JSX.Element | null {
  const { t } = useTranslation();
  const format = useFormat();
  const found = backupsToMatch(caseView);
  if (caseView.heirs === null || found.length === 0) return null;
  return (
    <SectionCard title={t('match.title')} text={t('match.text')}>
      {found.map((backup, at) => (
        <Fieldset
          key={backup.backupId}
          legend={
            backup.byName === undefined
              ? t('match.backup', { number: at + 1, id: backup.backupId.slice(0, 8) })
              : t('steps.backup', { number: at + 1 })
          }
        >
          <BackupEvidence backup={backup} />
        </Fieldset>
      ))}
      {caseView.ownDecision === 'approve' ? null : <Hint>{t('match.notYours')}</Hint>}
      {caseView.heirs.matches
        .filter(({ counts }) => counts)
        .map(({ id, name, issuedAt, backups }) => (
          <Text key={id}>{t('match.said', { name, count: backups.length, time: format.time(issuedAt) })}</Text>
        ))}
    </SectionCard>
  );
}
