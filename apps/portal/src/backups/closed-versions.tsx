import { Button, Stack, Text } from '@mantine/core';
import { useQueryClient } from '@tanstack/react-query';
import type { BackupOverview, FederationView } from '@wardkeep/client/browser';
import type { BackupHealth } from '@wardkeep/client/internal';
import { backupReference } from '@wardkeep/protocol/internal';
import { useFormat, Verbatim } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { useTask } from '../device/use-task.js';
import { GuardianContacts } from './enrolment/federation-check.js';
import { TooFewNotice } from './too-few-notice.js';

interface ClosedVersionsProps {
  readonly backup: BackupOverview;
  readonly closed: NonNullable<BackupHealth['closed']>;
  readonly federation: FederationView;
}

/** What guardians keep of a deleted or renewed item, and the way to have it erased. */
export function ClosedVersions({ backup, closed, federation }: ClosedVersionsProps): React.JSX.Element {
  const { t } = useTranslation('later');
  const format = useFormat();
  const queries = useQueryClient();
  const task = useTask();
  const { backupId, federationId, endsAt } = backup;
  const { count, requestedAt, signatures, signaturesNeeded: needed } = closed;
  const ask = (): void => {
    void task.run(async (client, options) => {
      await client.requestErasure(backupId, federationId, options);
      await queries.invalidateQueries({ queryKey: ['check-up', federationId] });
    });
  };
  if (signatures >= needed) return <Text role="status">{t('erasure.agreed')}</Text>;
  if (requestedAt !== null) {
    const reference = backupReference(backupId);
    return (
      <Stack gap="sm">
        <Text role="status" fw={600}>
          {t('erasure.asked', { when: format.date(requestedAt), signatures, needed })}
        </Text>
        <Text>
          <Verbatim part={reference} sentence={t('erasure.meet', { needed, reference })} />
        </Text>
        <GuardianContacts federation={federation} />
      </Stack>
    );
  }
  return (
    <Stack gap="sm">
      <Text>
        {endsAt === null ? t('erasure.keptEarlier', { count }) : t('erasure.keptDeleted')}{' '}
        {t('erasure.how', { needed })}
      </Text>
      {task.error === null ? null : <TooFewNotice error={task.error} federation={federation} />}
      <Button variant="default" loading={task.isRunning} onClick={ask}>
        {t(endsAt === null ? 'erasure.askEarlier' : 'erasure.ask')}
      </Button>
    </Stack>
  );
}
