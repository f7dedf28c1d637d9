import { useQueryClient } from '@tanstack/react-query';
import type { FederationView } from '@wardkeep/client/browser';
import { useState } from 'react';
import { useTask } from '../device/use-task.js';

interface Veto {
  readonly task: Omit<ReturnType<typeof useTask>, 'run'>;
  /** Set if the guardians have blocked this device, so that its veto had no effect. */
  readonly isVoid: boolean;
  readonly veto: (targets: readonly { readonly claimId: string; readonly backupId: string }[]) => void;
}

/** Stops claims, and then checks up: `stoppedClaims` derives the confirmation. `onVeto` is told whether the vetoes were void. */
export function useVeto({ federationId }: FederationView, onVeto?: (isVoid: boolean) => void): Veto {
  const task = useTask();
  const queries = useQueryClient();
  const [isVoid, setVoid] = useState(false);
  const veto: Veto['veto'] = (targets) => {
    void task.run(async (client, options) => {
      // One failure must not leave the other backups open.
      const results = await Promise.allSettled(
        targets.map(({ claimId, backupId }) => client.veto({ claimId, backupId, federationId }, options)),
      );
      for (const result of results) if (result.status === 'rejected') throw result.reason;
      const outcomes = results.flatMap((result) => (result.status === 'fulfilled' ? result.value : []));
      const hadNoEffect = outcomes.some((outcome) => outcome.isVoid);
      setVoid(hadNoEffect);
      onVeto?.(hadNoEffect);
      await queries.invalidateQueries({ queryKey: ['check-up', federationId] });
    });
  };
  return { task, isVoid, veto };
}
