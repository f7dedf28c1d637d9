import { Button, Paper, Title } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import type { ClaimOverview } from '@wardkeep/client/browser';
import { backupIdField } from '@wardkeep/protocol/internal';
import { ErrorNotice, Hint, SectionCard } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { portalClient } from '../device/client.js';
import { useTask } from '../device/use-task.js';
import { Conditions } from './kept-conditions.js';
import type { OpenedBackup } from './open-backups.js';

interface ConfirmConditionsProps {
  readonly claim: ClaimOverview;
  /** Taken over, but not renewed. */
  readonly backups: readonly OpenedBackup[];
  readonly onRenewed: (backup: OpenedBackup) => void;
}

/** Shows beneficiaries and conditions, and signs them again once the owner agrees. */
export function ConfirmConditions({ claim, backups, onRenewed }: ConfirmConditionsProps): React.JSX.Element {
  const { t } = useTranslation();
  const task = useTask();
  const { claimId, federationId } = claim;
  const ids = backups.map(({ backupId }) => backupIdField.parse(backupId));
  const policies = useQuery({
    queryKey: ['restored-conditions', ...ids],
    queryFn: () => Promise.all(ids.map((id) => portalClient().readPolicy(id, federationId))),
    networkMode: 'always',
    gcTime: 0,
  });
  const renew = (): void =>
    void task.run(async (client, options) => {
      for (const backup of backups) {
        const { memorable, manifestId } = backup;
        if (memorable === null) continue;
        // The renewal needs the heirs' phrase from the bundle, which is kept nowhere.
        const { secrets, ownership } = await client.recover({ claimId, memorable, backup: manifestId }, options);
        for (const { bytes } of secrets) bytes.wipe();
        if (ownership.status !== 'rotated') throw ownership.error;
        onRenewed({ ...backup, ownership, memorable: null });
      }
    });
  return (
    <SectionCard title={t('restoring.confirm.title')} text={t('restoring.confirm.text')}>
      {policies.data?.map((policy, at) => (
        <Paper key={ids[at]} withBorder p="md">
          <Title order={3} size="h4" mb="sm" style={{ overflowWrap: 'anywhere' }}>
            {backups[at]?.label}
          </Title>
          <Conditions paths={policy.paths} plan={policy.plan} />
        </Paper>
      ))}
      <ErrorNotice error={task.error ?? policies.error} />
      <Button size="lg" loading={task.isRunning} disabled={policies.data === undefined} onClick={renew}>
        {t('restoring.confirm.keep')}
      </Button>
      <Hint>{t('restoring.confirm.otherwise')}</Hint>
    </SectionCard>
  );
}
