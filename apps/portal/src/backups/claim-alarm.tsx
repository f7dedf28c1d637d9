import { Alert, Button, Stack, Text } from '@mantine/core';
import type { LiveClaim } from '@wardkeep/client/internal';
import type { FederationView } from '@wardkeep/client/browser';
import { ConfirmByHold, Countdown, Icon, PublicWords, useFormat, useNow } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { Link } from 'react-router';
import { GuardianProgress } from '../device/guardian-progress.js';
import { TooFewNotice } from './too-few-notice.js';
import { useVeto } from './use-veto.js';

interface ClaimAlarmProps {
  readonly claim: LiveClaim;
  readonly federation: FederationView;
  readonly clockAheadMs: number | undefined;
  /** Whether she has sent a veto, which the guardians do not show yet. */
  readonly isPending: boolean;
  /** Told whether the guardians have blocked this device, so that its veto had no effect. */
  readonly onVeto: (isVoid: boolean) => void;
}

/** A countdown only to a date that holds. */
function TimeLeft({
  claim,
  clockAheadMs = 0,
}: Pick<ClaimAlarmProps, 'claim' | 'clockAheadMs'>): React.JSX.Element | null {
  const { t } = useTranslation('later');
  const now = useNow(60_000) - clockAheadMs;
  const { releasableAt, awaitedGuardians, isDateMoving = false, isOwn } = claim;
  if (releasableAt === null) return null;
  if (awaitedGuardians !== undefined) return <Text fw={600}>{t(isOwn ? 'awaited.title' : 'alarm.undated')}</Text>;
  const days = Math.floor((releasableAt - now) / 86_400_000);
  if (isDateMoving && days > 0) return <Text fw={600}>{t('alarm.atLeast', { count: days })}</Text>;
  return (
    <div>
      <Text size="sm">{t('alarm.releasable')}</Text>
      <Countdown to={releasableAt} clockAheadMs={clockAheadMs} over={t('alarm.releasableNow')} />
    </div>
  );
}

/** Warns the owner of a recovery or inheritance claim, and offers a veto. */
export function ClaimAlarm({ claim, federation, clockAheadMs, isPending, onVeto }: ClaimAlarmProps): React.JSX.Element {
  const { t } = useTranslation('later');
  const format = useFormat();
  const { task, isVoid, veto } = useVeto(federation, onVeto);
  const { claimId, backupIds, isOwn, approvals } = claim;
  const isOfHeirs = claim.kind === 'inheritance';
  const needed = federation.size.approvalThreshold;
  return (
    <Alert
      color={isOwn ? 'yellow' : 'red'}
      variant="light"
      role={isOwn ? 'status' : 'alert'}
      icon={<Icon name="warning" />}
      title={t(isOwn ? 'alarm.ownTitle' : isOfHeirs ? 'family.alarm.title' : 'alarm.title')}
    >
      <Stack gap="md">
        <Text>
          {t(isOfHeirs ? 'family.alarm.text' : 'alarm.text', {
            when: format.time(claim.openedAt),
            approvals,
            needed,
          })}
        </Text>
        {claim.hasOpened ? <Text>{t('alarm.hasOpened')}</Text> : null}
        {claim.hasOtherItem ? <Text>{t('alarm.otherItem')}</Text> : null}
        <PublicWords kind="verification" words={claim.words} label={t('alarm.words')} />
        <TimeLeft claim={claim} clockAheadMs={clockAheadMs} />
        {isOwn ? (
          <Button component={Link} to={`/claims/${claimId}`} size="lg">
            {t('alarm.goOn')}
          </Button>
        ) : (
          <Text fw={600}>{t(isOfHeirs ? 'family.alarm.advice' : 'alarm.advice')}</Text>
        )}
        {isVoid ? <Text fw={700}>{t('alarm.overridden.veto')}</Text> : null}
        {task.error !== null || (isPending && !task.isRunning && !isVoid) ? (
          <Text fw={700}>{t('alarm.notStopped')}</Text>
        ) : null}
        {task.error === null ? null : <TooFewNotice error={task.error} federation={federation} />}
        {task.isRunning ? (
          <GuardianProgress progress={task.progress} federation={federation} />
        ) : (
          <ConfirmByHold
            color="red"
            label={t('alarm.veto')}
            onConfirm={() => veto(backupIds.map((backupId) => ({ claimId, backupId })))}
          />
        )}
      </Stack>
    </Alert>
  );
}
