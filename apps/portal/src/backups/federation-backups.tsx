import { Alert, Button, Group, Stack, Text } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import {
  liveClaims,
  recoveredElsewhere,
  type BackupHealth,
  type CheckUpResult,
  type EpochTransition,
} from '@wardkeep/client/internal';
import type { DeviceOverview, FederationView } from '@wardkeep/client/browser';
import { ErrorNotice, Icon, SectionCard, useFormat, useNow } from '@wardkeep/ui';
import { useEffect } from 'react';
import { useTranslation } from 'react-i18next';
import { Link } from 'react-router';
import { portalClient } from '../device/client.js';
import { GuardianProgress } from '../device/guardian-progress.js';
import { NO_PROGRESS } from '../device/progress.js';
import { HandedNotice } from '../inheritance/plan/handed-notice.js';
import { WindingDownNotice } from '../shell/winding-down-notice.js';
import { AfterRecovery } from './after-recovery.js';
import { areAllHeld } from './all-held.js';
import { BackupHealthList } from './backup-health.js';
import { CheckIns } from './check-ins.js';
import { ClaimAlarm } from './claim-alarm.js';
import { GuardianContacts } from './enrolment/federation-check.js';
import { NameChanges } from './name-changes.js';
import { OverriddenNotice } from './overridden-notice.js';
import { PostQuantum } from './post-quantum.js';
import { RehearsalLink } from './rehearsal/rehearsal-link.js';
import { useCheckUp } from './use-check-up.js';
import { Warnings } from './warnings.js';

/** Reports that guardians joined or left. Those who left are only counted: the device no longer has their names. */
function MovedNotice(props: {
  readonly move: EpochTransition;
  readonly federation: FederationView;
  readonly backups: CheckUpResult['backups'] | undefined;
}): React.JSX.Element {
  const { t } = useTranslation();
  const format = useFormat();
  const { move, federation, backups } = props;
  const isRenewable = backups?.some(({ postQuantum }) => postQuantum === 'renewable') === true;
  const held = t(isRenewable ? 'backups.movedRenewable' : 'backups.movedText');
  const joined = federation.guardians.filter(({ index }) => move.joined.includes(index)).map(({ name }) => name);
  const changes = [
    joined.length === 0 ? '' : t('backups.movedJoined', { names: format.list(joined), count: joined.length }),
    move.left.length === 0 ? '' : t('backups.movedLeft', { count: move.left.length }),
  ].filter((sentence) => sentence !== '');
  return (
    <Alert color="blue" variant="light" icon={<Icon name="info" />} title={t('backups.moved')} role="status">
      <Stack gap="xs">
        {changes.length === 0 ? null : <Text size="sm">{changes.join(' ')}</Text>}
        <Text size="sm">{areAllHeld(backups) ? held : t('backups.movedUnproven')}</Text>
        <div>
          <Button
            size="sm"
            variant="default"
            leftSection={<Icon name="print" />}
            component={Link}
            to={`/kit/${federation.federationId}`}
          >
            {t('backups.movedKit')}
          </Button>
        </div>
      </Stack>
    </Alert>
  );
}

interface AttendedNoticeProps extends Pick<CheckUpResult, 'attended'> {
  readonly federation: FederationView;
}

/** Names the guardians that were restored on their operator's word alone, which may allow extra guesses. */
function AttendedNotice({ attended, federation }: AttendedNoticeProps): React.JSX.Element | null {
  const { t } = useTranslation();
  const format = useFormat();
  if (attended === null) return null;
  const { guardians, moreGuesses } = attended;
  const names = federation.guardians.filter(({ index }) => guardians.includes(index)).map(({ name }) => name);
  return (
    <Alert
      color="yellow"
      variant="light"
      icon={<Icon name="warning" />}
      title={t('backups.attended', { names: format.list(names), count: names.length })}
      role="status"
    >
      <Stack gap="xs">
        <Text size="sm">{t('backups.attendedText')}</Text>
        {moreGuesses === 0 ? null : <Text size="sm">{t('backups.attendedGuesses', { count: moreGuesses })}</Text>}
      </Stack>
    </Alert>
  );
}

/** Warns that claims may have gone unnoticed, because too few guardians responded or the device's clock is wrong. */
function UnheardNotice({
  found: { isHeard, clockAheadMs },
}: {
  readonly found: Pick<CheckUpResult, 'isHeard' | 'clockAheadMs'>;
}): React.JSX.Element | null {
  const { t } = useTranslation();
  const format = useFormat();
  const now = useNow(60_000);
  if (isHeard) return null;
  return (
    <Alert
      color="red"
      variant="light"
      role="alert"
      icon={<Icon name="warning" />}
      title={t(clockAheadMs === null ? 'unheard.title' : 'unheard.clockTitle')}
    >
      {clockAheadMs === null
        ? t('unheard.text')
        : t('unheard.clockText', { here: format.time(now), there: format.time(now - clockAheadMs) })}
    </Alert>
  );
}

/** Tells a replaced device when it was taken over, and whom to call if the owner did not do it. */
function TakenOver(props: {
  readonly takenOver: NonNullable<BackupHealth['takenOver']>;
  readonly federation: FederationView;
}): React.JSX.Element {
  const { t } = useTranslation();
  const format = useFormat();
  const { at, approvals } = props.takenOver;
  return (
    <Stack gap="sm">
      <Alert color="yellow" variant="light" icon={<Icon name="info" />} title={t('takenOver.title')}>
        {t('takenOver.text', { when: format.time(at), count: approvals })}
      </Alert>
      <Text fw={600}>{t('takenOver.notMe')}</Text>
      <GuardianContacts federation={props.federation} />
    </Stack>
  );
}

/** Warns that a newer vault share of the same device is in another backup. */
function NewerVaultShareNotice(): React.JSX.Element {
  const { t } = useTranslation('later');
  return (
    <Alert color="yellow" variant="light" icon={<Icon name="info" />}>
      {t('vault.laterRound')}
    </Alert>
  );
}

interface FederationBackupsProps {
  readonly federation: FederationView;
  readonly overview: DeviceOverview;
}

/** How long a fetched federation config stays fresh. */
const REFRESH_MS = 10 * 60_000;

/** Runs a check-up on the backups of one federation, and warns of claims on them. */
export function FederationBackups({ federation, overview }: FederationBackupsProps): React.JSX.Element {
  const { t } = useTranslation();
  const format = useFormat();
  const { federationId } = federation;
  const { checkUp, moved, forgetMoved } = useCheckUp(federationId);
  // The notice has been seen once this page is left.
  useEffect(() => forgetMoved, [forgetMoved]);
  // Fetches new declarations and URLs. The client stores them, which updates the overview.
  useQuery({
    queryKey: ['refresh', federationId],
    queryFn: ({ signal }) => portalClient().refreshFederation(federationId, { signal }),
    staleTime: REFRESH_MS,
    retry: false,
  });
  const reported = checkUp.data?.claims ?? [];
  const claims = liveClaims(reported, overview.claims, federation.size);
  const isOverridden = checkUp.data?.backups.some(({ overriddenFrom }) => overriddenFrom !== undefined) === true;
  const recovered = recoveredElsewhere(reported, overview, federation.size);
  const backups = overview.backups.filter((backup) => backup.federationId === federationId);
  return (
    <Stack gap="lg">
      {isOverridden ? <OverriddenNotice about="device" federation={federation} /> : null}
      {claims.map((claim) => (
        <ClaimAlarm key={claim.claimId} claim={claim} federation={federation} />
      ))}
      {checkUp.data?.otherReleases === undefined ? null : (
        <Alert color="red" variant="light" icon={<Icon name="warning" />} title={t('takenOver.title')}>
          {t('takenOver.otherItem')}
        </Alert>
      )}
      <WindingDownNotice federation={federation} />
      {moved === null ? null : <MovedNotice move={moved} federation={federation} backups={checkUp.data?.backups} />}
      <AttendedNotice attended={checkUp.data?.attended ?? null} federation={federation} />
      {checkUp.data === undefined ? null : <UnheardNotice found={checkUp.data} />}
      {checkUp.isPending ? (
        <GuardianProgress progress={{ ...NO_PROGRESS, step: 'check-up' }} />
      ) : (
        <ErrorNotice error={checkUp.error} />
      )}
      <CheckIns backups={backups} federation={federation} found={checkUp.data} />
      <NameChanges backups={overview.backups} federationId={federationId} />
      {backups.map((backup) => {
        const { backupId, backupVersion, label, committedAt, heirsSince, hasLaterRound } = backup;
        // Rejections caused by a wrong clock say nothing about what guardians hold.
        const checked = checkUp.data?.clockAheadMs === null ? checkUp.data.backups : [];
        const health = checked.find((each) => each.backupId === backupId);
        const isForgotten = health?.hasForgottenChange === true;
        const endsAt = isForgotten ? null : backup.endsAt;
        const takenOver = health?.takenOver ?? null;
        const isDeletedElsewhere = endsAt === null && health?.deletedFrom !== undefined;
        return (
          <SectionCard
            key={backupId}
            title={label}
            text={t('backups.of', {
              federation: federation.name,
              when: format.date(committedAt),
              version: backupVersion,
            })}
          >
            {endsAt === null ? null : (
              <Alert color="yellow" variant="light" icon={<Icon name="warning" />}>
                {t('backups.givenUp', { when: format.time(endsAt) })}
              </Alert>
            )}
            {isForgotten ? (
              <Alert color="red" variant="light" icon={<Icon name="warning" />}>
                {t(backup.endsAt === null ? 'health.forgottenChange' : 'health.forgottenDeletion')}
              </Alert>
            ) : null}
            <AfterRecovery backup={backup} health={health} />
            {hasLaterRound ? <NewerVaultShareNotice /> : null}
            {heirsSince === null ? null : <HandedNotice since={heirsSince} federation={federation} />}
            {takenOver === null && recovered.includes(backupId) ? (
              <Alert color="red" variant="light" icon={<Icon name="warning" />} title={t('takenOver.title')}>
                {t('takenOver.opened')}
              </Alert>
            ) : null}
            {takenOver === null ? null : <TakenOver takenOver={takenOver} federation={federation} />}
            {health === undefined || endsAt !== null || takenOver !== null ? null : (
              <BackupHealthList health={health} federation={federation} />
            )}
            {endsAt === null && takenOver === null && (health?.deletedFrom ?? health?.replacedBy) === undefined ? (
              <PostQuantum backup={backup} />
            ) : null}
            {takenOver === null && !isDeletedElsewhere ? <RehearsalLink backup={backup} /> : null}
            {takenOver === null ? (
              <Group gap="sm">
                <Button variant="light" component={Link} to={`/backups/${backupId}/change`}>
                  {t('backups.change')}
                </Button>
                {isDeletedElsewhere ? null : (
                  <Button variant="light" component={Link} to={`/backups/${backupId}/family`}>
                    {t('backups.family')}
                  </Button>
                )}
                {endsAt === null && backup.heirs === null ? (
                  <Button variant="light" component={Link} to={`/inheritance/include/${backupId}`}>
                    {t('backups.leave')}
                  </Button>
                ) : null}
                {endsAt === null ? (
                  <Button variant="light" component={Link} to={`/backups/${backupId}/name`}>
                    {t('backups.rename')}
                  </Button>
                ) : null}
                {endsAt === null ? (
                  <Button variant="default" component={Link} to={`/backups/${backupId}/delete`}>
                    {t('backups.delete')}
                  </Button>
                ) : null}
              </Group>
            ) : null}
            {endsAt === null && takenOver === null && !checkUp.isPending ? (
              <Warnings backup={backup} federation={federation} health={health} />
            ) : null}
          </SectionCard>
        );
      })}
      <Group gap="sm">
        <Button
          variant="light"
          leftSection={<Icon name="refresh" />}
          loading={checkUp.isFetching}
          onClick={() => void checkUp.refetch()}
        >
          {t('backups.checkUp')}
        </Button>
        <Button variant="default" leftSection={<Icon name="print" />} component={Link} to={`/kit/${federationId}`}>
          {t('backups.kit')}
        </Button>
      </Group>
    </Stack>
  );
}
