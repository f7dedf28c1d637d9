import { Button, Paper, Title } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import type { ClaimOverview } from '@wardkeep/client/browser';
import { backupIdField } from '@wardkeep/protocol/internal';
import { ErrorNotice, Hint, SectionCard } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { portalClient } from '../device/client.js';
import { useTask } from '../device/use-task.js';
import { ConditionsChoice } from './conditions-choice.js';
import { Conditions } from './kept-conditions.js';
import { renewOpened, type OpenedBackup } from './open-backups.js';

interface ConfirmConditionsProps {
  readonly claim: ClaimOverview;
  /** Taken over, but not renewed. */
  readonly backups: readonly OpenedBackup[];
  readonly onRenewed: (backup: OpenedBackup) => void;
}

/** Renews one backup with the conditions that the owner picks. */
export function ChooseConditions(
  props: Omit<ConfirmConditionsProps, 'backups'> & { readonly backup: OpenedBackup },
): React.JSX.Element {
  const task = useTask();
  const { claim, backup, onRenewed } = props;
  const renew = (conditions: string): void =>
    void task.run(async (client, options) => {
      onRenewed(await renewOpened(client, { claimId: claim.claimId, backup, conditions }, options));
    });
  return (
    <SectionCard title={backup.label ?? ''}>
      <ConditionsChoice offered={backup.ownership.conditions ?? []} task={task} onChoose={renew} />
    </SectionCard>
  );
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
      for (const backup of backups) onRenewed(await renewOpened(client, { claimId, backup }, options));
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
