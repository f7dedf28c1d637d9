/** Loads and updates a stored claim and its session keys. */
import { sealingKeyPairFromSeed, signingKeyPairFromSeed, type Rng, type SecretBytes } from '@wardkeep/crypto/internal';
import {
  signStatement,
  type ClaimSession,
  type ParsedStatement,
  type StatementId,
  requestNonce,
  type KemOffer,
  publicKeyText,
} from '@wardkeep/protocol/internal';
import {
  changeState,
  InputError,
  openFederation,
  readState,
  withEntry,
  type StoredClaim,
  type ClientContext,
  type DeviceState,
  type JoinedFederation,
} from '../../core/index.js';

/** A device that opened or joined a claim, with the key that authorises its queries. */
export interface ClaimParticipant {
  readonly federation: JoinedFederation;
  readonly claimId: StatementId;
  readonly session: Pick<ClaimSession, 'signing'>;
}

/** A claim that this device opened, with its session keys. */
export interface OpenedClaim extends ClaimParticipant {
  readonly session: ClaimSession;
  /** Lookup id of the claimed identity. */
  readonly lookupId: SecretBytes;
  /** A snapshot from the time of loading. */
  readonly stored: StoredClaim;
}

/**
 * @param claimId - defaults to the newest claim
 * @throws InputError NOT_CLAIMED
 */
export async function getStoredClaim(context: ClientContext, claimId?: string): Promise<StoredClaim> {
  return storedClaimIn(await readState(context), claimId);
}

/** As {@link getStoredClaim}, in a state that the caller has read. */
export function storedClaimIn({ claims }: Pick<DeviceState, 'claims'>, claimId?: string): StoredClaim {
  const newestFirst = [...claims].sort((a, b) => b.openedAt - a.openedAt);
  const stored = claimId === undefined ? newestFirst[0] : claims.find((claim) => claim.claimId === claimId);
  if (stored === undefined) throw new InputError('NOT_CLAIMED', 'this device has opened no such claim');
  return stored;
}

/**
 * @param claimId - defaults to the newest claim
 * @throws InputError NOT_CLAIMED, NOT_JOINED
 */
export async function loadClaim(context: ClientContext, claimId?: string): Promise<OpenedClaim> {
  const stored = await getStoredClaim(context, claimId);
  const { keys } = stored;
  if (keys === null) throw new InputError('NOT_CLAIMED', 'this recovery is finished, and its keys are erased');
  const session = {
    signing: signingKeyPairFromSeed(keys.signingSeed.reveal()),
    sealing: sealingKeyPairFromSeed(keys.sealingSeed.reveal()),
  };
  const federation = await openFederation(context, stored.federationId);
  return { federation, claimId: stored.claimId, session, lookupId: keys.lookupId, stored };
}

/** Updates a stored claim and returns the new entry. */
export async function changeClaim(
  context: ClientContext,
  claimId: string,
  change: (claim: StoredClaim) => StoredClaim,
): Promise<StoredClaim> {
  const state = await changeState(context, (old) => {
    const found = storedClaimIn(old, claimId);
    return { ...old, claims: withEntry(old.claims, change(found), (claim) => claim.claimId === claimId) };
  });
  return state.claims.find((claim) => claim.claimId === claimId) as StoredClaim;
}

/** Signs a claim query with a fresh nonce. `now` is in milliseconds since 1970. */
export function buildClaimQuery(
  participant: ClaimParticipant,
  now: number,
  rng: Rng,
  kem?: KemOffer,
): ParsedStatement<'claim-query'> {
  const { config } = participant.federation;
  const { signing } = participant.session;
  return signStatement<'claim-query'>(
    {
      type: 'claim-query',
      version: 1,
      federationId: config.federationId,
      epoch: config.epoch,
      signer: { role: 'claimant', key: publicKeyText(signing) },
      issuedAt: now,
      claimId: participant.claimId,
      nonce: requestNonce(kem, rng),
    },
    signing,
  );
}
