import { useMutation } from '@tanstack/react-query';
import type { FederationView } from '@wardkeep/client/browser';
import { portalClient } from '../device/client.js';

type Paper = 'kit' | 'letters';

/** Returns a function that ends the task to print new papers. If that fails, the task only stays. */
export function useRecordPrinting(): (federation: FederationView, paper: Paper) => void {
  const { mutate } = useMutation({
    mutationFn: (printed: readonly [FederationView['federationId'], Paper, string]) =>
      portalClient().recordPrinting(...printed),
  });
  return ({ federationId, home }, paper) => {
    if (home !== undefined) mutate([federationId, paper, home.url]);
  };
}
