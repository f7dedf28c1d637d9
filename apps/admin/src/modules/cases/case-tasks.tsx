import { Alert, Text } from '@mantine/core';
import { type CaseView, progressOfCase, type CaseBackup } from '@wardkeep/protocol/internal';
import { Icon, SectionCard } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { backupsWithTask } from './case-state.js';
import { OverrideForm } from './override-form.js';
import { UnlockForm } from './unlock-form.js';

/** Says what waits for this guardian. The forms follow it. */
export function TaskNotice(props: { readonly one: CaseView; readonly mayAct: boolean }): React.JSX.Element | null {
  const { t } = useTranslation();
  const { tasks } = progressOfCase(props.one);
  if (tasks.length === 0) return null;
  return (
    <Alert color="orange" role="status" icon={<Icon name="flag" />} title={t('task.title')}>
      {tasks.map(({ kind }) => (
        <Text key={kind} size="sm">
          {t(`task.text.${kind}`)}
        </Text>
      ))}
      {props.mayAct ? null : <Text size="sm">{t('vote.viewer')}</Text>}
    </Alert>
  );
}

/** The unlocks or overrides that other guardians have signed and this one has not. */
export function CosignForms(props: {
  readonly one: CaseView;
  readonly kind: 'unlock' | 'override';
}): React.JSX.Element {
  const { t } = useTranslation();
  const { one, kind } = props;
  const SignForm = kind === 'unlock' ? UnlockForm : OverrideForm;
  const asked = backupsWithTask(one, kind);
  const isCoveredAbove = ({ backupId }: CaseBackup, at: number): boolean =>
    kind === 'override' && asked.slice(0, at).some(({ toOverride }) => toOverride?.backupIds.includes(backupId));
  return (
    <>
      {asked
        .filter((backup, at) => !isCoveredAbove(backup, at))
        .map((backup) => (
          <SectionCard
            key={backup.manifestId}
            title={t(kind === 'unlock' ? 'unlock.open' : 'override.open')}
            text={t('backup.version', { id: backup.backupId.slice(0, 8), version: backup.backupVersion })}
          >
            <SignForm one={one} backup={backup} />
          </SectionCard>
        ))}
    </>
  );
}
