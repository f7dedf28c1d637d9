import { useQuery } from '@tanstack/react-query';
import type { DeviceOverview } from '@wardkeep/client/browser';
import { useId } from 'react';
import { portalClient } from '../../device/client.js';
import { useFreshOverview } from '../../device/use-overview.js';
import { Problem } from '../../shell/problem.js';
import { Waiting } from '../../shell/waiting.js';
import { type InheritancePlan, isInherited, plansOf } from './plans.js';

export interface Plans {
  readonly overview: DeviceOverview;
  readonly plans: readonly InheritancePlan[];
}

/** Loads the device's plans once per visit. They stay fixed meanwhile, so that a save cannot reset the page's form. */
export function OwnPlans({ children }: { readonly children: (own: Plans) => React.JSX.Element }): React.JSX.Element {
  const freshOverview = useFreshOverview();
  const visit = useId();
  const { data, error } = useQuery({
    queryKey: ['plans', visit],
    queryFn: async (): Promise<Plans> => {
      const overview = await freshOverview();
      const items = await Promise.all(
        overview.backups.filter(isInherited).map(async (backup) => ({
          backup,
          policy: await portalClient().fetchPolicy(backup.backupId, backup.federationId),
        })),
      );
      return { overview, plans: plansOf(items, overview.federations, Date.now()) };
    },
    gcTime: 0,
    staleTime: Infinity,
  });
  if (data === undefined) return error === null ? <Waiting /> : <Problem error={error} />;
  return children(data);
}
