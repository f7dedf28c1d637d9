import { Stack, Text } from '@mantine/core';
import type { FederationView } from '@wardkeep/client/browser';
import { ConfirmByHold, ErrorNotice } from '@wardkeep/ui';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useNavigate } from 'react-router';
import { TooFewNotice } from '../backups/too-few-notice.js';
import { useTask } from '../device/use-task.js';

interface EndClaimProps {
  readonly claimId: string;
  readonly federation: FederationView;
  /** Whether guardians can still vote on the claim. */
  readonly isLive: boolean;
  /** Explains the effect of withdrawing. */
  readonly text?: string;
  /** What else is lost by removing the claim from the device. */
  readonly warning?: string | undefined;
}

/** Withdraws a claim. If it has ended or the withdrawal fails, offers to delete it from this device. */
export function EndClaim({ claimId, federation, isLive, text, warning }: EndClaimProps): React.JSX.Element {
  const { t } = useTranslation();
  const navigate = useNavigate();
  const task = useTask();
  const [hasFailed, setFailed] = useState(false);
  const end = (operation: 'withdrawClaim' | 'dropClaim'): void => {
    setFailed(operation === 'withdrawClaim');
    void task.run(async (client) => {
      await client[operation](claimId);
      await navigate('/');
    });
  };
  const isForgotten = !isLive || (hasFailed && task.error !== null);
  return (
    <>
      {isLive ? (
        <details className="ward-details">
          <summary>{t('claim.withdraw')}</summary>
          <Stack gap="sm">
            <Text size="sm">{text ?? t('claim.withdrawText')}</Text>
            {task.error === null ? null : <TooFewNotice error={task.error} federation={federation} />}
            <ConfirmByHold
              color="red"
              label={t('claim.withdraw')}
              loading={task.isRunning}
              onConfirm={() => end('withdrawClaim')}
            />
          </Stack>
        </details>
      ) : (
        <ErrorNotice error={task.error} />
      )}
      {isForgotten ? (
        <details className="ward-details">
          <summary>{t('claim.forget')}</summary>
          <Stack gap="sm">
            <Text size="sm">
              {t('claim.forgetText')} {warning}
            </Text>
            <ConfirmByHold
              color="red"
              label={t('claim.forget')}
              loading={task.isRunning}
              onConfirm={() => end('dropClaim')}
            />
          </Stack>
        </details>
      ) : null}
    </>
  );
}
