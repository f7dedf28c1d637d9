import { useMutation } from '@tanstack/react-query';
import type { BackupOverview, FederationView } from '@wardkeep/client/browser';
import { portalClient } from '../device/client.js';

type Paper = 'kit' | 'letters';
type BackupIds = readonly BackupOverview['backupId'][];

/** Returns a function that ends the task to print new papers. If that fails, the task only stays. */
export function useRecordPrinting(): (federation: FederationView, paper: Paper, backupIds?: BackupIds) => void {
  const { mutate } = useMutation({
    mutationFn: async ([{ federationId, home }, paper, backupIds]: readonly [FederationView, Paper, BackupIds]) => {
      await portalClient().recordKit(backupIds);
      if (home !== undefined) await portalClient().recordPrinting(federationId, paper, home.url);
    },
    networkMode: 'always',
  });
  return (federation, paper, backupIds = []) => mutate([federation, paper, backupIds]);
}
