import type { CheckUpResult } from '@wardkeep/client/internal';
import type { BackupOverview, FederationView } from '@wardkeep/client/browser';
import { SectionCard, useFormat, useNow } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { CheckInButton } from './check-in-button.js';
import { withOwnerName } from './enrolment/enrolled-identity.js';
import { groupByOwner } from './group-by-owner.js';

interface CheckInsProps {
  readonly backups: readonly BackupOverview[];
  readonly federation: FederationView;
  readonly found: CheckUpResult | undefined;
}

/** One check-in, and at most one death notice, for each person who has backups on this device. */
export function CheckIns({ backups, federation, found }: CheckInsProps): React.JSX.Element {
  const { t } = useTranslation('later');
  const format = useFormat();
  const now = useNow(60_000);
  const { deaths = [], backups: healths = [] } = found ?? {};
  const kept = backups
    .filter(({ endsAt }) => endsAt === null)
    .filter(({ backupId }) => healths.every((each) => each.backupId !== backupId || each.takenOver === null))
    .map(withOwnerName);
  const groups = groupByOwner(kept, deaths, now);
  return (
    <>
      {groups.map((group) => {
        const labels = format.list(group.map(({ label }) => label));
        const text = groups.length === 1 ? t('alive.all') : t('alive.some', { labels });
        return (
          <SectionCard key={group[0]?.backupId} title={t('alive.title')} text={text}>
            <CheckInButton backups={group} federation={federation} deaths={deaths} />
          </SectionCard>
        );
      })}
    </>
  );
}
