import { systemRng, type SigningKey } from '@wardkeep/crypto/internal';
import { recipientKeyOf, sealParcel, type SealedConfig, type StageRequest } from '@wardkeep/protocol/internal';
import { commitOf, makeBackup } from './synthetic-backup.js';
import type { SimulatedGuardian } from './simulated-guardian.js';

/** An enrolment ready to be sent: what an owner's device makes of it, except that no Argon2id went into its keys. */
export interface PreparedEnrolment {
  readonly ownerKey: SigningKey;
  readonly lookupId: Uint8Array;
  /** Body of the stage request, without the parcel. */
  readonly stage: Omit<StageRequest, 'parcel' | 'invite'>;
  /** By index, of the guardians asked for. */
  readonly parcels: Readonly<Record<number, string>>;
  readonly commit: string;
}

/**
 * Prepares an enrolment that passes every check of a node.
 *
 * @param config - the federation
 * @param peers - the guardians whose receipts the commit carries
 * @param seats - indexes of the guardians to whom parcels are sealed
 * @param lookupId - of the identity; of nobody when left out
 */
export async function prepareEnrolment(
  config: SealedConfig,
  peers: readonly SimulatedGuardian[],
  seats: readonly number[],
  lookupId: Uint8Array = systemRng.bytes(32),
): Promise<PreparedEnrolment> {
  const made = await makeBackup(config, lookupId);
  const { ownerKey, manifest, epochPart, policy, payload } = made;
  const parcels = seats.map(async (seat) => {
    const recipient = recipientKeyOf(config.guardians.find(({ index }) => index === seat)!);
    const { federationId, epoch } = config;
    const context = { federationId, epoch, sender: manifest.body.header.ownerKey, recipient, subject: manifest.id };
    return [seat, await sealParcel(context, made.parcels.get(seat)!)] as const;
  });
  return {
    ownerKey,
    lookupId,
    stage: {
      manifest: manifest.text,
      epochPart: epochPart.text,
      policy: policy.text,
      policyParcels: [],
      payload,
    },
    parcels: Object.fromEntries(await Promise.all(parcels)),
    commit: commitOf(config, made, peers).text,
  };
}
