import { Alert, Button, List, Stack, Text } from '@mantine/core';
import { useQueryClient } from '@tanstack/react-query';
import type { BackupOverview, FederationView } from '@wardkeep/client/browser';
import { haveSameOwner } from '@wardkeep/client/internal';
import { ConfirmByHold, Icon } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { Link } from 'react-router';
import { useOverview } from '../../device/use-overview.js';
import { useTask } from '../../device/use-task.js';
import { Folded } from '../enrolment/folded.js';
import { TooFewNotice } from '../too-few-notice.js';

const STEPS = ['wallet', 'protect', 'move'] as const;

/** Whether an item may be the backup of the seed that replaces a doubted one. */
const mayReplace = (item: BackupOverview, doubted: BackupOverview): boolean =>
  item.doubt === undefined &&
  item.endsAt === null &&
  !item.isWill &&
  item.committedAt > doubted.committedAt &&
  (!item.identity || !doubted.identity || haveSameOwner(item, doubted, item.committedAt));

/** Replaces the actions of a backup that someone else may have made, none of which may sign its seed again. */
export function DoubtedItem(props: {
  readonly backup: BackupOverview;
  readonly federation: FederationView;
}): React.JSX.Element {
  const { backup, federation } = props;
  const { t } = useTranslation('later');
  const queries = useQueryClient();
  const task = useTask();
  const isUnprotected = useOverview().data?.backups.some((each) => mayReplace(each, backup)) === false;
  const answer = (given: 'moved' | 'not-mine'): void =>
    void task.run(async (client, options) => {
      await client.answerDoubt(backup.backupId, given, options);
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
      {isUnprotected ? (
        <Alert color="yellow" variant="light" icon={<Icon name="warning" />}>
          {t('list.doubted.unprotected')}
        </Alert>
      ) : null}
      <ConfirmByHold label={t('list.doubted.moved')} loading={task.isRunning} onConfirm={() => answer('moved')} />
      <Folded title={t('list.doubted.again')}>
        <Text>{t('list.doubted.againText')}</Text>
        <Button component={Link} to="/recover" variant="default">
          {t('health.recoverAgain')}
        </Button>
      </Folded>
      <Folded title={t('list.doubted.notMine')}>
        <ConfirmByHold label={t('list.doubted.leave')} loading={task.isRunning} onConfirm={() => answer('not-mine')} />
      </Folded>
    </Stack>
  );
}
