import { Button, Group, Stack, Text } from '@mantine/core';
import type { BackupOverview, DeviceOverview } from '@wardkeep/client/browser';
import type { UnfinishedChange } from '@wardkeep/client/internal';
import { ErrorNotice, SectionCard } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { Link } from 'react-router';
import { useOverview } from '../device/use-overview.js';
import { useTask } from '../device/use-task.js';

interface CardProps {
  readonly subject: UnfinishedChange['subject'];
  readonly backup: BackupOverview;
  readonly changed: BackupOverview | undefined;
}

function ChangeCard({ subject, backup, changed }: CardProps): React.JSX.Element {
  const { t } = useTranslation('later');
  const task = useTask();
  const { backupId, label } = backup;
  const words = { label, changed: changed?.label, address: backup.mail?.address, other: changed?.mail?.address };
  const renewal = (place: string) => ({ action: 'renew', to: `/backups/${backupId}/change`, state: { place } });
  const { action, ...link } = {
    heir: { action: 'remove', to: `/backups/${backupId}/beneficiaries` },
    mail: { action: 'choose', to: `/backups/${backupId}/warnings?like=${changed?.backupId ?? ''}` },
    memorable: renewal('forgot'),
    phrase: renewal('renew'),
    'known-phrase': renewal('renew'),
  }[subject];
  return (
    <SectionCard title={t(`catchUp.${subject}.title`, words)}>
      <Text size="sm" style={{ overflowWrap: 'anywhere' }}>
        {t(`catchUp.${subject}.text`, words)}
      </Text>
      <ErrorNotice error={task.error} />
      <Group gap="sm">
        <Button component={Link} {...link}>
          {t(`catchUp.${action}`)}
        </Button>
        <Button
          variant="default"
          loading={task.isRunning}
          onClick={() => void task.run((client, options) => client.keepUnchanged(backupId, subject, options))}
        >
          {t('catchUp.keep')}
        </Button>
      </Group>
    </SectionCard>
  );
}

/** The unfinished changes of some items. An item that a check-up has found gone neither needs a change nor leads one. */
export const changesAmong = (
  { unfinishedChanges = [], backups }: DeviceOverview,
  items: readonly Pick<BackupOverview, 'backupId'>[],
  federationId: string,
): readonly UnfinishedChange[] => {
  const isCurrent = (id: string | undefined): boolean =>
    items.some(({ backupId }) => backupId === id) ||
    backups.every((each) => each.backupId !== id || each.federationId !== federationId);
  return unfinishedChanges.filter(
    (change) => change.federationId === federationId && isCurrent(change.backupId) && isCurrent(change.changedId),
  );
};

/** A card for each change that an item still lacks. */
export function UnfinishedChanges(props: {
  readonly only?: (change: UnfinishedChange) => boolean;
}): React.JSX.Element | null {
  const { only = () => true } = props;
  const { backups = [], unfinishedChanges = [] } = useOverview().data ?? {};
  const find = (id: string | undefined) => backups.find(({ backupId }) => backupId === id);
  const cards = unfinishedChanges.filter(only).flatMap(({ subject, backupId, changedId }) => {
    const backup = find(backupId);
    return backup ? (
      <ChangeCard key={`${subject} ${backupId}`} {...{ subject, backup }} changed={find(changedId)} />
    ) : (
      []
    );
  });
  return cards.length === 0 ? null : (
    <Stack gap="sm" className="ward-no-print">
      {cards}
    </Stack>
  );
}
