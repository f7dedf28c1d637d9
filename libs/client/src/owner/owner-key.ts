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

/** The key for new backups: the newest that is no side key, while any such key holds an item. Null if the device has none yet. */
export function findOwnerKey(state: DeviceState, federationId: FederationId): DeviceOwnerKey | null {
  const owners = state.owners.filter((owner) => owner.federationId === federationId);
  const own = owners.filter(({ key }) => !hasSideKey(state, { ownerKey: key }));
  const isInUse = [...state.backups, ...state.enrolments].some(({ ownerKey }) =>
    own.some(({ key }) => key === ownerKey),
  );
  return newestOf(isInUse ? own : owners);
}

/** Whether an item was imported beside this device's own. It may be a stranger's, so other items copy nothing from it unasked. */
export const hasSideKey = ({ sideKeys = [] }: DeviceState, { ownerKey }: Pick<StoredBackup, 'ownerKey'>): boolean =>
  sideKeys.includes(ownerKey);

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
