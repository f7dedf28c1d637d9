/** Ends a recovery on the device, once the owner has saved what it opened. */
import { useMutation, useQueryClient } from '@tanstack/react-query';
import { portalClient } from '../device/client.js';
import { renewOpened, type OpenedBackup } from './open-backups.js';

const isDue = ({ openedWith, isConfirmed, ownership }: OpenedBackup): boolean =>
  openedWith !== null && isConfirmed && ownership.conditions === undefined;

/** Renews the backups that waited only for her word, and erases what could open any again. It outlives its page. */
export function useFinishing(claimId: string, onRenewed: (renewed: readonly OpenedBackup[]) => void) {
  const queries = useQueryClient();
  return useMutation({
    mutationFn: async (saved: readonly OpenedBackup[]) => {
      const renewed: OpenedBackup[] = [];
      try {
        for (const backup of saved.filter(isDue))
          renewed.push(await renewOpened(portalClient(), { claimId, backup }, {}));
        for (const { backupId, manifestId } of saved)
          await portalClient().finishRecovery({ claimId, backupId, manifestId });
      } finally {
        if (renewed.length > 0) onRenewed(renewed);
      }
    },
    onSuccess: () => queries.invalidateQueries({ queryKey: ['claim', claimId] }),
    networkMode: 'always',
    gcTime: 0,
  });
}
