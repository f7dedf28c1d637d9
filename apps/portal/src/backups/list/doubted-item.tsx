import { Button, List, Stack, Text } from '@mantine/core';
import { useQueryClient } from '@tanstack/react-query';
import type { BackupOverview, FederationView } from '@wardkeep/client/browser';
import { ConfirmByHold } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { Link } from 'react-router';
import { useTask } from '../../device/use-task.js';
import { finishOpened } from '../../recovery/finish-opened.js';
import { Folded } from '../enrolment/folded.js';
import { TooFewNotice } from '../too-few-notice.js';

const STEPS = ['wallet', 'protect', 'move'] as const;

/** Replaces the actions of a backup that someone else may have made, none of which may sign its seed again. */
export function DoubtedItem(props: {
  readonly backup: BackupOverview;
  readonly federation: FederationView;
}): React.JSX.Element {
  const { backup, federation } = props;
  const { t } = useTranslation('later');
  const queries = useQueryClient();
  const task = useTask();
  const answer = (given: 'moved' | 'not-mine'): void =>
    void task.run(async (client, options) => {
      await client.answerDoubt(backup.backupId, given, options);
      await finishOpened(client, backup.backupId, options);
      await queries.invalidateQueries({ queryKey: ['check-up', federation.federationId] });
    });
  if (backup.isDisowned === true) return <Text>{t('list.doubted.disowned')}</Text>;
  return (
    <Stack gap="sm">
      {backup.doubt === 'after-loss' ? <Text fw={600}>{t('list.doubted.earlier')}</Text> : null}
      <List type="ordered" spacing="xs">
        {STEPS.map((step) => (
          <List.Item key={step}>{t(`list.doubted.steps.${step}`)}</List.Item>
        ))}
      </List>
      <Button component={Link} to="/protect">
        {t('list.doubted.protect')}
      </Button>
      {task.error === null ? null : <TooFewNotice error={task.error} federation={federation} />}
      <ConfirmByHold label={t('list.doubted.moved')} loading={task.isRunning} onConfirm={() => answer('moved')} />
      <Folded title={t('list.doubted.notMine')}>
        <ConfirmByHold label={t('list.doubted.leave')} loading={task.isRunning} onConfirm={() => answer('not-mine')} />
      </Folded>
    </Stack>
  );
}
