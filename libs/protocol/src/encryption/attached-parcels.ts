/** Parcels attached to a statement, one sealed to each guardian. It signs only their digests, so they are erasable. */
import { ProtocolError } from '../errors.js';
import type { SealedConfig } from '../membership/config.js';
import { recipientKeyOf } from '../membership/kem-keys.js';
import type { VerifiedStatement } from '../statements/envelope.js';
import type { Body } from '../statements/registry.js';
import { sealedDigest } from './hpke-seal.js';

/** A parcel (an HPKE ciphertext for one guardian) and its recipient's index. */
export interface ClaimParcel {
  readonly index: number;
  readonly sealed: string;
}

/** Parcels with the digests that their statement signs. */
export interface NamedParcels {
  /** One for each guardian, sorted by index. */
  readonly parcels: readonly ClaimParcel[];
  readonly parcelDigests: Body<TypeWithParcels>['parcelDigests'];
}

/** Verified statements of the types that have attached parcels. */
type WithParcels = { [T in TypeWithParcels]: VerifiedStatement<T> }[TypeWithParcels];
type TypeWithParcels = 'claim' | 'evidence' | 'join' | 'policy' | 'death-notice';

/** Creates one parcel for each guardian of a config. `sealFor` gets the guardian's sealing key, in base64url. */
export async function sealToEach(
  { guardians }: SealedConfig,
  sealFor: (recipient: string) => Promise<string>,
): Promise<NamedParcels> {
  const parcels = await Promise.all(
    guardians.map(async (each) => ({ index: each.index, sealed: await sealFor(recipientKeyOf(each)) })),
  );
  return { parcels, parcelDigests: parcels.map(({ index, sealed }) => ({ index, digest: sealedDigest(sealed) })) };
}

/** Whether the digests cover exactly the config's guardians. */
export function hasParcelForEach(
  { parcelDigests }: Pick<NamedParcels, 'parcelDigests'>,
  { guardians }: SealedConfig,
): boolean {
  return (
    parcelDigests.length === guardians.length && guardians.every(({ index }, at) => parcelDigests[at]?.index === index)
  );
}

/**
 * Checks that a statement has a parcel for every guardian, so that none depends on another to read it.
 *
 * @throws ProtocolError CLAIM_INVALID
 */
export function requireParcelForEach(body: WithParcels['body'], config: SealedConfig): void {
  if (!hasParcelForEach(body, config))
    throw new ProtocolError('CLAIM_INVALID', `${body.type} must have one parcel for every guardian`);
}

/**
 * Checks attached parcels against the digests in their statement.
 *
 * @throws ProtocolError POLICY_INVALID for a policy, CLAIM_INVALID otherwise
 */
export function verifyClaimParcels(statement: WithParcels, parcels: readonly ClaimParcel[]): void {
  if (areNamedParcels(statement, parcels)) return;
  const { type } = statement.body;
  throw new ProtocolError(
    type === 'policy' ? 'POLICY_INVALID' : 'CLAIM_INVALID',
    `parcels do not match the digests in the ${type}`,
  );
}

/** Whether parcels match the digests in a statement. */
export function areNamedParcels(
  { body: { parcelDigests } }: { readonly body: Pick<NamedParcels, 'parcelDigests'> },
  parcels: readonly ClaimParcel[],
): boolean {
  const matches = (parcel: ClaimParcel, at: number): boolean =>
    parcelDigests[at]?.index === parcel.index && parcelDigests[at].digest === sealedDigest(parcel.sealed);
  return parcels.length === parcelDigests.length && parcels.every(matches);
}
