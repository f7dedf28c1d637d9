import type { Membership, SignedBy } from '@wardkeep/protocol/internal';

/** Names a signer as in the config that it signed under, or as in the current one if that has left the chain. */
export function signerOf({ configId, index }: SignedBy, membership: Membership): { guardian: number; name: string } {
  const { guardians } = membership.findConfig(configId)?.config ?? membership.current;
  return { guardian: index, name: guardians.find((guardian) => guardian.index === index)?.name ?? '' };
}
