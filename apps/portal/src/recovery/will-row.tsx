import { Button, Stack, Text } from '@mantine/core';
import { useQueryClient } from '@tanstack/react-query';
import { awaitsConsent, type ClaimedWill } from '@wardkeep/client/internal';
import { ErrorNotice, useFormat } from '@wardkeep/ui';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useTask } from '../device/use-task.js';
import { useDisputeStep } from './use-dispute-step.js';

/** Where one will stands. If its deletion is void, only the owner's word moves it to this device. */
export function WillRow(props: {
  readonly claimId: string;
  readonly will: ClaimedWill;
  readonly savedAt: string;
  readonly isDateUnknown: boolean;
}): React.JSX.Element {
  const { t } = useTranslation();
  const format = useFormat();
  const disputeStep = useDisputeStep('recovery');
  const task = useTask();
  const queries = useQueryClient();
  // The page of the opened secrets keeps its report.
  const [restored, setRestored] = useState<ClaimedWill>();
  const will = restored ?? props.will;
  const { backupId, status, readyAt, approvalsNeeded, voidDeletedAt, dispute } = will;
  const restore = (): void => {
    void task.run(async (client, options) => {
      const wills = await client.restoreDeletedWill({ claimId: props.claimId, backupId }, options);
      setRestored(wills.find((each) => each.backupId === backupId && each.status === 'taken-over'));
      void queries.invalidateQueries();
    });
  };
  const step =
    status === 'waiting' && readyAt !== null && !props.isDateUnknown
      ? t('restoring.willFrom', { when: format.time(readyAt) })
      : t(dispute ? 'claim.dispute.item' : `restoring.will.${status}`, {
          needed: approvalsNeeded,
          step: disputeStep(dispute),
        });
  return (
    <Stack gap="xs" align="flex-start">
      <Text size="sm">
        <strong>{t('restoring.willOf', { when: props.savedAt })}: </strong>
        {voidDeletedAt === undefined || status === 'taken-over'
          ? null
          : `${t('restoring.willDeleted', { when: format.time(voidDeletedAt) })} `}
        {awaitsConsent(will) ? null : step}
      </Text>
      <ErrorNotice error={task.error} />
      {awaitsConsent(will) ? (
        <Button variant="default" loading={task.isRunning} onClick={restore}>
          {t('restoring.restoreWill')}
        </Button>
      ) : null}
    </Stack>
  );
}
