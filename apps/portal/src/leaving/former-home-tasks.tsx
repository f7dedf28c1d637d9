import type { DeviceOverview } from '@wardkeep/client/browser';
import { federationsWithKeys, isFormerHome, ownAddress } from './departures.js';
import { LeaveTask } from './leave-task.js';
import { useRefreshed } from './use-refreshed.js';

/** A task for each federation that has moved its home away from this copy of the app. */
export default function FormerHomeTasks({ overview }: { readonly overview: DeviceOverview }): React.JSX.Element[] {
  const federations = federationsWithKeys(overview);
  // An owner learns of a move in her check-up. A claimant or an heir has none.
  useRefreshed(
    federations.filter(({ federationId }) => overview.backups.every((backup) => backup.federationId !== federationId)),
  );
  return federations
    .filter((federation) => isFormerHome(federation, ownAddress()))
    .map((federation) => <LeaveTask key={federation.federationId} federation={federation} />);
}
