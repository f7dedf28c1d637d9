import type { DeviceOverview } from '@wardkeep/client/browser';
import { federationsWithKeys, isFormerHome, ownAddress } from './departures.js';
import { LeaveTask } from './leave-task.js';

/** A task for each federation that has moved its home away from this copy of the app. */
export default function FormerHomeTasks({ overview }: { readonly overview: DeviceOverview }): React.JSX.Element[] {
  return federationsWithKeys(overview)
    .filter((federation) => isFormerHome(federation, ownAddress()))
    .map((federation) => <LeaveTask key={federation.federationId} federation={federation} />);
}
