import { Text } from '@mantine/core';
import type { DeviceOverview } from '@wardkeep/client/browser';
import { finishedElsewhere } from '@wardkeep/client/internal';
import { ConfirmByHold } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { TooFewNotice } from '../too-few-notice.js';
import { useVeto } from '../use-veto.js';
import type { Checked, Finding } from './findings.js';

interface StopOpenedProps {
  readonly finding: Finding;
  readonly checked: Checked;
  readonly overview: DeviceOverview;
  readonly onVeto: (isVoid: boolean) => void;
}

/** Vetoes the recoveries that have opened everything within their reach. They have no alarm left, but can still take over. */
export function StopOpened({ finding, checked, overview, onVeto }: StopOpenedProps): React.JSX.Element | null {
  const { t } = useTranslation('later');
  const { federation, found } = checked;
  const { task, isVoid, veto } = useVeto(federation, onVeto);
  const targets = finishedElsewhere(found?.claims ?? [], overview, federation.size)
    .filter((claim) => finding.items.some(({ backup }) => backup.backupId === claim.backupId))
    .filter(
      (claim) =>
        !overview.vetoes.some(({ claimId, backupId }) => claimId === claim.claimId && backupId === claim.backupId),
    );
  if (isVoid) {
    return (
      <Text fw={700} role="status">
        {t('alarm.overridden.veto')}
      </Text>
    );
  }
  if (targets.length === 0) return null;
  return (
    <>
      <Text size="sm">{t(task.error === null ? 'alarm.afterOpening' : 'alarm.notStopped')}</Text>
      {task.error === null ? null : <TooFewNotice error={task.error} federation={federation} />}
      <ConfirmByHold color="red" label={t('alarm.veto')} loading={task.isRunning} onConfirm={() => veto(targets)} />
    </>
  );
}
