import { Alert, Button, Stack } from '@mantine/core';
import type { PendingAct } from '@wardkeep/client/internal';
import { ConfirmByHold, Icon, Page, useFormat } from '@wardkeep/ui';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Link, useParams } from 'react-router';
import { GuardianProgress } from '../device/guardian-progress.js';
import { useOverview } from '../device/use-overview.js';
import { useTask } from '../device/use-task.js';
import { Absent } from '../shell/absent.js';
import { Problem } from '../shell/problem.js';
import { Waiting } from '../shell/waiting.js';
import { forgetEnrolledIdentity } from './enrolment/enrolled-identity.js';
import { PendingActs } from './notices/pending-acts.js';
import { TooFewNotice } from './too-few-notice.js';

export default function DeletePage(): React.JSX.Element {
  const { t } = useTranslation(['app', 'later']);
  const format = useFormat();
  const { backupId } = useParams();
  const overview = useOverview();
  const task = useTask();
  const [dateBefore, setDateBefore] = useState<number | null>();
  if (overview.data === undefined) return overview.error === null ? <Waiting /> : <Problem error={overview.error} />;
  const backup = overview.data.backups.find((each) => each.backupId === backupId);
  const federation = overview.data.federations.find((each) => each.federationId === backup?.federationId);
  // A deletion that the guardians have forgotten in a restore is repeated here, so an earlier date is no success.
  if (backup !== undefined && dateBefore === undefined) setDateBefore(backup.endsAt);
  const effectiveAt = dateBefore === undefined || backup?.endsAt === dateBefore ? null : (backup?.endsAt ?? null);
  if (effectiveAt !== null) {
    return (
      <Page key="done" title={t('delete.doneTitle')} text={t('delete.doneText', { when: format.time(effectiveAt) })}>
        <Button size="lg" component={Link} to="/backups">
          {t('shell.next')}
        </Button>
      </Page>
    );
  }
  if (backup === undefined || federation === undefined) return <Absent to="/backups" />;
  const remove = (): void => {
    void task.run(async (client, options) => {
      await client.deleteBackup(backup.backupId, backup.federationId, options);
      forgetEnrolledIdentity(backup.backupId);
    });
  };
  const isOwn = (act: PendingAct): boolean => act.type === 'deletion' && act.backupId === backupId;
  const isPending = overview.data.pendingActs.some(isOwn);
  return (
    <Page title={t('delete.title', { label: backup.label })} text={t('delete.text')}>
      <Alert color="yellow" variant="light" icon={<Icon name="warning" />}>
        {t('delete.warning')}
      </Alert>
      <PendingActs only={isOwn} />
      {task.error === null ? null : <TooFewNotice error={task.error} federation={federation} />}
      {task.isRunning ? (
        <GuardianProgress progress={task.progress} federation={federation} />
      ) : (
        <Stack gap="md">
          {isPending ? null : <ConfirmByHold color="red" label={t('delete.confirm')} onConfirm={remove} />}
          <Button size="lg" variant="default" component={Link} to="/backups">
            {t('shell.back')}
          </Button>
        </Stack>
      )}
    </Page>
  );
}
