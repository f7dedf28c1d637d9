/** Selects and creates owner keys. */
import { generateSigningKeyPair, signingKeyPairFromSeed, type SigningKey } from '@wardkeep/crypto/internal';
import { type FederationId, publicKeyText } from '@wardkeep/protocol/internal';
import { federationTime } from '../core/clock-correction.js';
import {
  InputError,
  type ClientContext,
  type DeviceState,
  type StoredOwner,
  type StoredBackup,
} from '../core/index.js';

/** An owner key of this device with its signing key pair. */
export interface DeviceOwnerKey {
  readonly key: SigningKey;
  readonly stored: StoredOwner;
}

/** The device's newest owner key for a federation; null if it has none yet. */
export function findOwnerKey(state: DeviceState, federationId: FederationId): DeviceOwnerKey | null {
  return newestOf(state.owners.filter((owner) => owner.federationId === federationId));
}

/**
 * The owner key that a backup names.
 *
 * @throws InputError NOT_ENROLLED if the device lacks it
 */
export function getOwnerKey(
  { owners }: DeviceState,
  { federationId, ownerKey }: Pick<StoredBackup, 'federationId' | 'ownerKey'>,
): DeviceOwnerKey {
  const found = newestOf(owners.filter((owner) => owner.federationId === federationId && owner.key === ownerKey));
  if (found === null) throw new InputError('NOT_ENROLLED', 'this device does not hold the owner key of the backup');
  return found;
}

function newestOf(owners: readonly StoredOwner[]): DeviceOwnerKey | null {
  const stored = owners.toSorted((a, b) => (a.createdAt ?? 0) - (b.createdAt ?? 0)).at(-1);
  return stored === undefined ? null : { key: signingKeyPairFromSeed(stored.seed.reveal()), stored };
}

/** Generates an owner key. The caller stores it. */
export function makeOwnerKey(context: ClientContext, federationId: FederationId): DeviceOwnerKey {
  const key = generateSigningKeyPair(context.rng);
  const text = publicKeyText(key);
  return {
    key,
    stored: { federationId, key: text, seed: key.seed(), createdAt: federationTime(context, { federationId }) },
  };
}
