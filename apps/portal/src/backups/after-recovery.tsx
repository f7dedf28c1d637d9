import { Alert } from '@mantine/core';
import { useQuery, useQueryClient } from '@tanstack/react-query';
import type { DeviceOverview } from '@wardkeep/client/browser';
import type { BackupHealth } from '@wardkeep/client/internal';
import { ErrorNotice, Icon } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { portalClient } from '../device/client.js';
import { useTask } from '../device/use-task.js';
import { ConditionsChoice } from '../recovery/conditions-choice.js';

interface BackupProps {
  readonly backup: DeviceOverview['backups'][number];
}

function OpenChoice({ backup: { backupId, federationId } }: BackupProps): React.JSX.Element {
  const task = useTask();
  const queries = useQueryClient();
  const { data: offered = [], error } = useQuery({
    queryKey: ['offered-conditions', backupId],
    queryFn: () => portalClient().fetchConditions(backupId, federationId),
    gcTime: 0,
  });
  const choose = (conditions: string): void =>
    void task.run(async (client, options) => {
      await client.chooseConditions({ backupId, federationId, conditions }, options);
      await queries.invalidateQueries({ queryKey: ['check-up', federationId] });
    });
  if (offered.length === 0) return <ErrorNotice error={error} />;
  return <ConditionsChoice offered={offered} task={task} onChoose={choose} />;
}

/** The remaining steps for a recovered backup or will that the old device had changed. */
export function AfterRecovery({
  backup,
  health,
}: BackupProps & { readonly health: BackupHealth | undefined }): React.JSX.Element {
  const { t } = useTranslation();
  return (
    <>
      {health?.areHeirsBlocked === true ? (
        <Alert color="red" variant="light" icon={<Icon name="warning" />}>
          {t('choice.heirsBlocked')}
        </Alert>
      ) : null}
      {health?.hasConditionsToChoose === true ? <OpenChoice backup={backup} /> : null}
    </>
  );
}
