import type { FederationStatus } from '@wardkeep/operator';

/** What the operator of a restored node can do next; nothing while waiting will do. */
export function restoredLines({ putBack }: Pick<FederationStatus, 'putBack'>): string[] {
  if (putBack === null || putBack.isSplit) return [];
  if (putBack.generation === null)
    return ['If other guardians have new addresses, enter one: wardkeep guardian find-peer URL'];
  if (!putBack.needsDeclaration) return [];
  return [
    `Other restored guardians (${putBack.alsoWaiting.join(', ')}) are waiting too, so too few can acknowledge this node.`,
    'Once the former machine is destroyed, run: wardkeep guardian claim-instance --former-destroyed',
  ];
}
