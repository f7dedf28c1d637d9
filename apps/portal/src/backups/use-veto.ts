import { useQueryClient } from '@tanstack/react-query';
import type { FederationView } from '@wardkeep/client/browser';
import { useState } from 'react';
import { useTask } from '../device/use-task.js';
import { refreshDeaths } from './use-check-up.js';

interface Veto {
  readonly task: Omit<ReturnType<typeof useTask>, 'run'>;
  /** `void` if the guardians have blocked this device. Null until they have confirmed every veto. */
  readonly effect: 'stopped' | 'void' | null;
  readonly veto: (targets: readonly { readonly claimId: string; readonly backupId: string }[]) => void;
}

/** Stops claims. `onVeto` is told whether the vetoes were void. */
export function useVeto({ federationId }: FederationView, onVeto?: (isVoid: boolean) => void): Veto {
  const task = useTask();
  const queries = useQueryClient();
  const [effect, setEffect] = useState<Veto['effect']>(null);
  const veto: Veto['veto'] = (targets) => {
    void task.run(async (client, options) => {
      // One failure must not leave the other backups open.
      const results = await Promise.allSettled(
        targets.map(({ claimId, backupId }) => client.veto({ claimId, backupId, federationId }, options)),
      );
      for (const result of results) if (result.status === 'rejected') throw result.reason;
      const outcomes = results.flatMap((result) => (result.status === 'fulfilled' ? result.value : []));
      const isVoid = outcomes.some((outcome) => outcome.isVoid);
      setEffect(isVoid ? 'void' : 'stopped');
      onVeto?.(isVoid);
      // A veto is a sign of life too.
      void refreshDeaths(queries, federationId);
    });
  };
  return { task, effect, veto };
}
