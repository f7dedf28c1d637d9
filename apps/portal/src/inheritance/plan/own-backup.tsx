import { useQuery } from '@tanstack/react-query';
import type { OwnPolicy } from '@wardkeep/client/internal';
import type { BackupOverview, FederationView } from '@wardkeep/client/browser';
import { useParams } from 'react-router';
import { portalClient } from '../../device/client.js';
import { useOverview } from '../../device/use-overview.js';
import { Absent } from '../../shell/absent.js';
import { Problem } from '../../shell/problem.js';
import { Waiting } from '../../shell/waiting.js';

export interface Own {
  readonly backup: BackupOverview;
  readonly federation: FederationView;
  readonly policy: OwnPolicy;
}

/** Loads the backup named in the route, with its federation and policy. */
export function OwnBackup({ children }: { readonly children: (own: Own) => React.JSX.Element }): React.JSX.Element {
  const { backupId } = useParams();
  const overview = useOverview();
  const backup = overview.data?.backups.find((each) => each.backupId === backupId);
  const federation = overview.data?.federations.find((each) => each.federationId === backup?.federationId);
  const policy = useQuery<OwnPolicy | null>({
    queryKey: ['policy', backupId, backup?.backupVersion],
    queryFn: () => (backup === undefined ? null : portalClient().fetchPolicy(backup.backupId, backup.federationId)),
    enabled: backup !== undefined,
    gcTime: 0,
    // A refetch could reset the form while the owner is typing.
    refetchOnWindowFocus: false,
  });
  const error = overview.data === undefined ? overview.error : policy.error;
  if (error !== null && policy.data === undefined) return <Problem error={error} />;
  if (overview.data !== undefined && (backup === undefined || federation === undefined))
    return <Absent to="/backups" />;
  const said = policy.data ?? null;
  if (backup === undefined || federation === undefined || said === null) return <Waiting />;
  return children({ backup, federation, policy: said });
}
