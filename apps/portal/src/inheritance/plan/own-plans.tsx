import { useQuery, useQueryClient } from '@tanstack/react-query';
import type { DeviceOverview } from '@wardkeep/client/browser';
import { conditionsUnconfirmed } from '@wardkeep/client/internal';
import { useId } from 'react';
import { useLocation } from 'react-router';
import { withOwnerName } from '../../backups/enrolment/enrolled-identity.js';
import { unrestoredQuery } from '../../backups/unrestored-notice.js';
import { portalClient } from '../../device/client.js';
import { useFreshOverview } from '../../device/use-overview.js';
import { Problem } from '../../shell/problem.js';
import { Waiting } from '../../shell/waiting.js';
import { type InheritancePlan, isInherited, plansOf } from './plans.js';

export interface Plans {
  readonly overview: DeviceOverview;
  readonly plans: readonly InheritancePlan[];
}

interface OwnPlansProps {
  /** `device` asks no guardian, and so misses changes made on the owner's other devices. */
  readonly source?: 'guardians' | 'device';
  /** The backup that the page changes. It is included even if it is deleted or taken over. */
  readonly including?: string | undefined;
  readonly children: (own: Plans) => React.JSX.Element;
}

/** Loads the device's plans once per visit. They stay fixed meanwhile, so that a save cannot reset the page's form. */
export function OwnPlans({ source = 'guardians', including, children }: OwnPlansProps): React.JSX.Element {
  const freshOverview = useFreshOverview();
  const queries = useQueryClient();
  const visit = useId();
  const { pathname } = useLocation();
  const { data, error } = useQuery({
    queryKey: ['plans', visit, pathname],
    queryFn: async (): Promise<Plans> => {
      // This may take over a will, which the plans must then include.
      if (source === 'guardians') await queries.query(unrestoredQuery);
      const overview = await freshOverview();
      const read = source === 'device' ? 'readPolicy' : 'fetchPolicy';
      const items = await Promise.all(
        overview.backups
          .filter((backup) => isInherited(backup) || (backup.heirs !== null && backup.backupId === including))
          .map(async (backup) => ({
            backup: withOwnerName(backup),
            policy: await portalClient()[read](backup.backupId, backup.federationId),
          })),
      );
      const changed = items.find(({ backup }) => backup.backupId === including)?.policy ?? {};
      // The form would start from conditions that may be a thief's, and apply them to the plan's other items too.
      if ('hasConditionsToChoose' in changed) throw conditionsUnconfirmed();
      const own = items.filter(({ backup, policy }) => !('gone' in policy) || backup.backupId === including);
      return { overview, plans: plansOf(own, overview.federations, Date.now()) };
    },
    gcTime: 0,
    staleTime: Infinity,
  });
  if (data === undefined) return error === null ? <Waiting /> : <Problem error={error} />;
  return children(data);
}
