/** Stores a recovery's new owner key, and the wills that guardians have handed to it. */
import {
  encodeBase64url,
  generateSigningKeyPair,
  signingKeyPairFromSeed,
  type SecretBytes,
  type SigningKey,
} from '@wardkeep/crypto/internal';
import {
  openPlanKeyCopy,
  parseEnvelopeOf,
  parseGuardianIndex,
  signingKeyField,
  verifyEpochPart,
  verifyManifest,
  sessionKemKeyPair,
} from '@wardkeep/protocol/internal';
import { federationTime } from '../../core/clock-correction.js';
import { changeState, groupByAgreement, withEntry, type ClientContext, type StoredBackup } from '../../core/index.js';
import { identityCheckOf } from '../../owner/changes/contents.js';
import { recoveredNames } from '../../owner/life-events/stored-identity.js';
import { changeClaim, type OpenedClaim } from '../claim/claim-session.js';
import { newOwnerSeedOf } from '../claim/erased-secrets.js';
import { willReportsIn, type ClaimedWill, type WillResponses } from './will-status.js';

const textOf = ({ publicKey }: SigningKey) => signingKeyField.parse(encodeBase64url(publicKey));

/** Returns the claim's new owner key. It is stored before anything is sent, and outlasts the claim. */
export async function prepareOwnerKey(
  context: ClientContext,
  { claimId, federation }: OpenedClaim,
): Promise<SigningKey> {
  const fresh = generateSigningKeyPair(context.rng).seed();
  const { wills } = await changeClaim(context, claimId, (old) => ({
    ...old,
    wills: old.wills ?? { seed: newOwnerSeedOf(old) ?? fresh, stored: [] },
  }));
  const key = signingKeyPairFromSeed((wills?.seed ?? fresh).reveal());
  // Undated until it holds a will: new backups use the newest key, and this one has no quota yet.
  const owner = { federationId: federation.federationId, key: textOf(key), seed: key.seed(), createdAt: null };
  await changeState(context, (state) =>
    state.owners.some((old) => old.key === owner.key) ? state : { ...state, owners: [...state.owners, owner] },
  );
  return key;
}

/**
 * Stores a will if t guardians report the same version and policy under the key. Fewer could invent conditions.
 *
 * @returns whether they do
 */
export async function storeWill(
  context: ClientContext,
  claim: OpenedClaim,
  { backupId, committedAt, key }: ClaimedWill & { readonly key: SigningKey },
  responses: WillResponses,
): Promise<boolean> {
  const { federationId, membership, config } = claim.federation;
  const ownerKey = textOf(key);
  const reports = willReportsIn(responses).flatMap(({ index, value }) =>
    value.backupId === backupId && value.owned?.ownerKey === ownerKey ? [{ index, value: value.owned }] : [],
  );
  const keyOf = ({ manifest, epochPart, policy }: (typeof reports)[number]['value']): string =>
    `${verifyEpochPart(epochPart, verifyManifest(manifest, { federationId }), membership).id}/${policy}`;
  const agreed = groupByAgreement(reports, keyOf).find(({ indexes }) =>
    config.size.hasRecoverQuorum(indexes.map(parseGuardianIndex)),
  );
  if (agreed === undefined) return false;
  const { manifest, epochPart, policy } = agreed.value;
  const { backupVersion } = parseEnvelopeOf(manifest, 'manifest').body.header;
  const formerContentKey = await openContentKey(
    claim,
    policy,
    reports.flatMap(({ value }) => value.sealedKey ?? []),
  );
  const will: StoredBackup = {
    ...{ federationId, backupId, backupVersion, ownerKey, manifest, epochPart, policy, committedAt },
    label: '',
    identity: claim.stored.sent?.identity,
    contents: { identity: identityCheckOf(backupId, claim.lookupId.reveal()) },
    receipts: [],
    ...(formerContentKey !== null && { formerContentKey }),
  };
  const createdAt = federationTime(context, claim.federation);
  await changeState(context, (state) => {
    const stored = state.claims.find(({ claimId }) => claimId === claim.claimId);
    // Another tab may have stored it, and changed it since.
    if (stored?.wills === undefined || stored.wills.stored.includes(backupId)) return state;
    const wills = { ...stored.wills, stored: [...stored.wills.stored, backupId] };
    return {
      ...state,
      claims: withEntry(state.claims, { ...stored, wills }, (old) => old === stored),
      owners: state.owners.map((old) => (old.key === ownerKey && old.createdAt === null ? { ...old, createdAt } : old)),
      backups: withEntry(
        state.backups,
        { ...will, ...recoveredNames(state, stored, createdAt) },
        (old) => old.backupId === backupId,
      ),
      // A renewal by the replaced key can no longer be committed.
      enrolments: state.enrolments.filter((old) => old.backupId !== backupId),
    };
  });
  return true;
}

/** Only a key that decrypts the plan counts, so one honest guardian is enough. */
async function openContentKey(
  { session }: OpenedClaim,
  policy: string,
  offered: readonly string[],
): Promise<SecretBytes | null> {
  const keys = [sessionKemKeyPair(session.signing), session.sealing];
  for (const sealed of offered) {
    const key = await openPlanKeyCopy(parseEnvelopeOf(policy, 'policy'), keys, sealed);
    if (key !== null) return key;
  }
  return null;
}
