// Wrappers that each take one measure out of the running product, and one that makes a guardian complain falsely.
import type * as Crypto from '@wardkeep/crypto/internal';
import type * as Protocol from '@wardkeep/protocol/internal';

export type Defect =
  | 'feldman-commitments'
  | 'same-blinding-coefficients'
  | 'one-proof-nonce'
  | 'repeated-dealer-randomness'
  | 'old-plan-key-label'
  | 'false-complaint';

export const active = new Set<Defect>();

export const commitScalar =
  (commit: typeof Crypto.commitScalar): typeof commit =>
  (value, blinding) =>
    commit(value, active.has('feldman-commitments') ? undefined : blinding);

/** Two sources, of which the second repeats the draws of the first. */
function echo(rng: Crypto.Rng): [Crypto.Rng, Crypto.Rng] {
  const draws: Uint8Array[] = [];
  return [{ bytes: (length) => draws[draws.push(rng.bytes(length)) - 1]! }, { bytes: () => draws.shift()! }];
}

export const shareScalar =
  (share: typeof Crypto.shareScalar): typeof share =>
  (secret, threshold, indexes, rng, blinding) => {
    // Only a dealer in a reshare has two sources.
    if (!active.has('same-blinding-coefficients') || blinding === undefined || blinding.rng === rng)
      return share(secret, threshold, indexes, rng, blinding);
    const [first, second] = echo(rng);
    return share(secret, threshold, indexes, first, { ...blinding, rng: second });
  };

export const proveScalar =
  (prove: typeof Crypto.proveScalar): typeof prove =>
  (secret, point, context, rng, blinding) => {
    let drawn: Uint8Array | undefined;
    const stuck = { bytes: (length: number) => (drawn ??= rng.bytes(length)) };
    return prove(secret, point, context, active.has('one-proof-nonce') ? stuck : rng, blinding);
  };

export const hpkeSeal =
  (seal: typeof Crypto.hpkeSeal): typeof seal =>
  (key, info, aad, plaintext, randomness) =>
    seal(
      key,
      info,
      aad,
      plaintext,
      active.has('repeated-dealer-randomness') ? randomness?.copyWithin(32, 0) : randomness,
    );

export const planKeyOf =
  (derive: typeof Protocol.planKeyOf): typeof derive =>
  (ownerKey, backupId, suite, lock) =>
    derive(ownerKey, backupId, active.has('old-plan-key-label') ? 'wardkeep-1' : suite, lock);

/** G1 complains about every other dealer. */
export const openDealing =
  (open: typeof Protocol.openDealing): typeof open =>
  async (batch, dealing, recipient, ...rest) => {
    const opened = await open(batch, dealing, recipient, ...rest);
    const liar = batch.successor.guardians.find(({ card }) => card.body.name === 'G1')?.index;
    if (!active.has('false-complaint') || recipient !== liar || dealing.dealer === liar) return opened;
    return { parts: new Map(), bad: batch.backups.map(({ manifest }) => manifest.id) };
  };
