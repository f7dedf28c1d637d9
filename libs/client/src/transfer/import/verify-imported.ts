/** Checks that an imported state has the keys that it names, and that its statements are signed. Makes no request. */
import { CryptoError, inSteps, signingKeyPairFromSeed, type SecretBytes } from '@wardkeep/crypto/internal';
import {
  isProtocolError,
  parseEnvelope,
  parseEnvelopeOf,
  publicKeyText,
  verifyEpochPart,
  verifyManifest,
  verifyParsed,
  type FederationId,
} from '@wardkeep/protocol/internal';
import {
  getFederationState,
  InputError,
  type DeviceState,
  type StoredBackup,
  type StoredEnrolment,
} from '../../core/index.js';
import { verifiedMembership, verifiedMembershipInSteps } from '../../core/merge-memberships.js';

/** @throws InputError STATE_MALFORMED */
export async function verifyImported(state: DeviceState): Promise<void> {
  try {
    for (const { federationId, membership, split } of state.federations)
      for (const record of split === undefined ? [membership] : [membership, split])
        await verifiedMembershipInSteps(record, federationId);
    for (const { key, seed } of state.owners) requireThat(isSeedOf(seed, key), 'an owner key does not match its seed');
    for (const item of [...state.backups, ...state.enrolments]) await inSteps(() => verifyItem(state, item));
    await inSteps(() => verifyClaims(state));
  } catch (error) {
    if (!(isProtocolError(error) || error instanceof CryptoError)) throw error;
    throw new InputError('STATE_MALFORMED', `imported state is damaged: ${error.message}`, { cause: error });
  }
}

function requireThat(isTrue: boolean, fault: string): void {
  if (!isTrue) throw new InputError('STATE_MALFORMED', `imported state is damaged: ${fault}`);
}

const isSeedOf = (seed: SecretBytes, key: string): boolean =>
  publicKeyText(signingKeyPairFromSeed(seed.reveal())) === key;

function requireJoined({ federations }: DeviceState, id: FederationId | null): void {
  requireThat(
    federations.some(({ federationId }) => federationId === id),
    'it lacks the guardians of an item or claim',
  );
}

/** Whose signature counts is for the merge to say: an item that was taken over keeps its former key's statements. */
function verifySigned(text: string, federationId: FederationId | null) {
  const statement = parseEnvelope(text);
  return verifyParsed(statement, { federationId, signerKey: statement.body.signer.key });
}

function verifyItem(state: DeviceState, item: StoredBackup | StoredEnrolment): void {
  const { federationId, backupId, backupVersion, ownerKey } = item;
  requireJoined(state, federationId);
  // Otherwise a file could add an item to this device's key, and lend it a warning address.
  requireThat(
    state.owners.some((owner) => owner.federationId === federationId && owner.key === ownerKey),
    'it lacks the owner key of an item',
  );
  const manifest = verifyManifest(item.manifest, { federationId });
  const { header } = manifest.body;
  verifySigned(item.policy, federationId);
  const policy = parseEnvelopeOf(item.policy, 'policy').body;
  requireThat(
    header.backupId === backupId && header.backupVersion === backupVersion && policy.backupId === backupId,
    'an item has the statements of another',
  );
  // A fault in any of the following would stop the check-up of the device's other items too.
  const { membership, split } = getFederationState(state, federationId);
  if (split === undefined) verifyEpochPart(item.epochPart, manifest, verifiedMembership(membership, federationId));
  for (const { receipt } of item.receipts) parseEnvelopeOf(receipt, 'receipt');
  for (const text of 'committedAt' in item ? (item.recentStatements ?? []) : []) {
    const { body } = parseEnvelope(text);
    requireThat('backupId' in body && body.backupId === backupId, 'an item has the statements of another');
  }
}

function verifyClaims(state: DeviceState): void {
  for (const { federationId, claimId, claim, keys, takeOvers } of state.claims) {
    requireJoined(state, federationId);
    verifySigned(claim, federationId);
    const { id, body } = parseEnvelopeOf(claim, 'claim');
    const hasKey = keys === null || isSeedOf(keys.signingSeed, body.signer.key);
    const hasNewKeys = takeOvers.every(({ seed, statement }) =>
      isSeedOf(seed, parseEnvelopeOf(statement, 'owner-key').body.newOwnerKey),
    );
    requireThat(id === claimId && hasKey && hasNewKeys, 'a claim has the keys of another');
  }
  for (const { federationId, join, signingSeed } of state.joins) {
    requireJoined(state, federationId);
    verifySigned(join, federationId);
    requireThat(
      isSeedOf(signingSeed, parseEnvelopeOf(join, 'join').body.signer.key),
      'a claim has the keys of another',
    );
  }
  for (const { statement } of state.pendingActs ?? []) {
    const { federationId } = parseEnvelope(statement).body;
    requireJoined(state, federationId);
    verifySigned(statement, federationId);
  }
}
