import { Alert, Anchor, Text } from '@mantine/core';
import type { BackupOverview, DeviceOverview } from '@wardkeep/client/browser';
import { Icon } from '@wardkeep/ui';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { Link, Navigate } from 'react-router';
import { type Finding, findingsOf, wordingOf } from '../backups/notices/findings.js';
import { UnfinishedChanges } from '../backups/unfinished-changes.js';
import { useCheckUp } from '../backups/use-check-up.js';
import { isWarned, warningStateOf } from '../backups/warning-state.js';
import { useOverview } from '../device/use-overview.js';
import { useEvictable } from '../shell/storage-warning.js';
import { NoSpareNotice } from '../backups/enrolment/no-spare.js';
import { AlertLink } from '../start/alert-link.js';

/** Router state of a page that follows an enrolment or a saved plan. */
export interface Arrival {
  readonly enrolled?: boolean;
  /** Guardians that were offline. */
  readonly missing?: number;
  readonly backupId?: string;
  readonly saved?: boolean;
  /** Nothing but a kit can tie the new backup to her, so saving one is part of finishing. */
  readonly needsKit?: boolean;
}

const ENDINGS: ReadonlySet<Finding['kind']> = new Set(['opened', 'takenOver', 'deletedElsewhere', 'replaced', 'lost']);

/** One line about what “My backups” will ask of her. The backup itself depends on neither. */
function LeftForLater({ backup }: { readonly backup: BackupOverview }): React.JSX.Element | null {
  const { t } = useTranslation('later');
  const { checkUp } = useCheckUp(backup.federationId);
  const isEvictable = useEvictable(true);
  const health = checkUp.data?.backups.find(({ backupId }) => backupId === backup.backupId);
  const warnings = warningStateOf(backup, health);
  const isUnwarned = warnings === 'unknown' ? checkUp.isFetched && !checkUp.isFetching : !isWarned(warnings);
  const open = [
    ...(isUnwarned ? [warnings === 'unconfirmed' || warnings === 'noAddress' ? warnings : 'unwarned'] : []),
    ...(isEvictable ? ['evictable'] : []),
  ];
  if (open.length === 0) return null;
  return (
    <Text size="sm" c="dimmed" role="status" className="ward-no-print">
      {open.map((what) => `${t(`kit.later.${what}`)} `)}
      <Anchor inherit underline="always" component={Link} to="/backups">
        {t('kit.later.see')}
      </Anchor>
    </Text>
  );
}

/**
 * A phone can show this page again days later. Whatever has happened since then comes first, and a backup that is no
 * longer hers alone is not called protected.
 */
function NewsSince(props: { readonly backup: BackupOverview; readonly overview: DeviceOverview }): ReactNode {
  const { backup, overview } = props;
  const { data: found, error } = useCheckUp(backup.federationId).checkUp;
  const federation = overview.federations.find(({ federationId }) => federationId === backup.federationId);
  if (federation === undefined) return null;
  const findings = findingsOf({ federation, found, error }, overview).filter(
    ({ kind, items }) =>
      kind !== 'unchecked' && !(kind === 'needsKit' && items.some((item) => item.backup.backupId === backup.backupId)),
  );
  const isUntrue = findings.some(
    ({ kind, items }) => ENDINGS.has(kind) && items.some((item) => item.backup.backupId === backup.backupId),
  );
  if (isUntrue) return <Navigate replace to="/backups" />;
  return findings.map(wordingOf).map((kind) => (
    <div key={kind} className="ward-no-print">
      <AlertLink {...{ kind, federation }} />
    </div>
  ));
}

/** What an owner must know after an enrolment. `children`, her next step, come between the warnings and the calm line. */
export function EnrolledNotices(props: { readonly arrival: Arrival; readonly children?: ReactNode }): ReactNode {
  const { arrival } = props;
  const { t } = useTranslation('later');
  const { enrolled = false, missing = 0 } = arrival;
  const overview = useOverview().data;
  const added = overview?.backups.find(({ backupId }) => backupId === arrival.backupId);
  if (!enrolled) return null;
  return (
    <>
      {added === undefined || overview === undefined ? null : <NewsSince backup={added} overview={overview} />}
      <NoSpareNotice backups={added === undefined ? [] : [added]} />
      {missing > 0 && added?.hasNoSpare !== true ? (
        <Alert color="yellow" variant="light" icon={<Icon name="clock" />}>
          {t('kit.missing', { count: missing })}
        </Alert>
      ) : null}
      <UnfinishedChanges />
      {props.children}
      {added === undefined ? null : <LeftForLater backup={added} />}
    </>
  );
}
