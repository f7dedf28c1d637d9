import type { BackupOverview, FederationView } from '@wardkeep/client/browser';
import { useFormat, useNow } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { CheckInButton } from './check-in-button.js';
import { withOwnerName } from './enrolment/enrolled-identity.js';
import { Folded } from './enrolment/folded.js';
import { groupByOwner } from './group-by-owner.js';
import { useCheckUp } from './use-check-up.js';

interface CheckInsProps {
  readonly backups: readonly BackupOverview[];
  readonly federation: FederationView;
  /** No check-in is due, so the buttons of several people are folded away. */
  readonly isRoutine?: boolean;
}

/** One check-in, and at most one death notice, for each person who has backups on this device. */
export function CheckIns({ backups, federation, isRoutine = false }: CheckInsProps): React.JSX.Element {
  const { t } = useTranslation('later');
  const format = useFormat();
  const now = useNow(60_000);
  const { deaths = [], backups: healths = [] } = useCheckUp(federation.federationId).checkUp.data ?? {};
  const kept = backups
    .filter(({ federationId, endsAt }) => federationId === federation.federationId && endsAt === null)
    .filter(({ doubt }) => doubt === undefined)
    .filter(({ backupId }) => healths.every((each) => each.backupId !== backupId || each.takenOver === null))
    .map(withOwnerName);
  const groups = groupByOwner(kept, deaths, now);
  const buttons = (
    <>
      {groups.map((group) => {
        const labels = format.list(group.map(({ label }) => label));
        const text = groups.length === 1 ? t('alive.all') : t('alive.some', { labels });
        return <CheckInButton key={group[0]?.backupId} backups={group} {...{ federation, deaths, text }} />;
      })}
    </>
  );
  return isRoutine && groups.length > 1 ? <Folded title={t('backups.checkIn')}>{buttons}</Folded> : buttons;
}
