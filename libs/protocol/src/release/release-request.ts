/** Release requests and owner key changes, which a claimant signs with both the session key and the claim key. */
import type { Rng, SigningKey } from '@wardkeep/crypto/internal';
import { requestNonce, type KemOffer } from '../claims/session-kem.js';
import { ProtocolError } from '../errors.js';
import type { SealedConfig } from '../membership/config.js';
import { requireEpochStarted } from '../membership/guardian-statement.js';
import type { Membership } from '../membership/membership.js';
import {
  commonFields,
  statementOf,
  signStatement,
  type ParsedStatement,
  type VerifiedStatement,
} from '../statements/envelope.js';
import type { BackupId, Path, SigningKeyText, StatementId } from '../statements/fields.js';
import { verifyParsed } from '../statements/verify.js';

/** The claim's session key, and the claim key derived from the memorable information. */
interface ClaimKeys {
  readonly session: SigningKey;
  readonly claimKey: SigningKey;
}

interface ReleaseRequestFields {
  readonly claimId: StatementId;
  readonly manifestId: StatementId;
  readonly path: Path;
  /** The attempt that produced the claim key. */
  readonly attempt: number;
  readonly guardianIndex: number;
  /** The X-Wing key that is sent beside the request. Suite 2 shares are released only to one. */
  readonly kem?: KemOffer | undefined;
}

/** The keys and subject that a claimant's statement must have. */
interface ExpectedClaimant {
  readonly membership: Membership;
  readonly claimId: string;
  /** Session key of the claim, base64url. */
  readonly sessionKey: string;
  readonly manifestId: string;
  readonly path: Path;
  /** Claim key of the path, from the manifest header, base64url. */
  readonly claimKey: string;
}

/**
 * Signs a request for one guardian's shares. It proves knowledge of the memorable information, and is bound to the
 * claim, manifest, path and guardian.
 *
 * Call it only after checking the claim key and the manifest MAC.
 *
 * @param now - milliseconds since 1970
 */
export function buildReleaseRequest(
  wanted: ReleaseRequestFields,
  config: SealedConfig,
  keys: ClaimKeys,
  now: number,
  rng: Rng,
): ParsedStatement<'release-request'> {
  const { claimId, manifestId, path, attempt, guardianIndex } = wanted;
  const body = { claimId, manifestId, path, attempt, guardianIndex, nonce: requestNonce(wanted.kem, rng) };
  return signStatement<'release-request'>(
    { type: 'release-request', ...commonFields(config, 'claimant', keys.session, now), ...body },
    keys.session,
    keys.claimKey,
  );
}

/** A release request with both signatures verified. */
export type ReleaseRequest = VerifiedStatement<'release-request'>;

/**
 * @param index - the addressed guardian; omit it for a request that another guardian logged
 * @throws ProtocolError as `verifyParsed`, WRONG_SUBJECT
 */
export function verifyReleaseRequest(
  request: string | ParsedStatement<'release-request'>,
  expected: ExpectedClaimant,
  index?: number,
): ReleaseRequest {
  const parsed = statementOf(request, 'release-request');
  requireEpochStarted(parsed.body, expected.membership);
  const verified = verifyParsed(parsed, signersOf(expected));
  requireSubject(verified.body, expected);
  if (index !== undefined && verified.body.guardianIndex !== index) {
    throw new ProtocolError('WRONG_SUBJECT', 'release request is for another guardian');
  }
  return verified;
}

interface OwnerKeyFields {
  readonly claimId: StatementId;
  readonly manifestId: StatementId;
  readonly path: Path;
  readonly backupId: BackupId;
  readonly newOwnerKey: SigningKeyText;
  /** Whether the version is locked by a name. */
  readonly isByName?: boolean;
}

/** Signs the statement by which a released claim replaces the owner key. `now` is in milliseconds since 1970. */
export function buildOwnerKey(
  wanted: OwnerKeyFields,
  config: SealedConfig,
  keys: ClaimKeys,
  now: number,
): ParsedStatement<'owner-key'> {
  const { claimId, manifestId, path, backupId, newOwnerKey, isByName } = wanted;
  const body = { claimId, manifestId, path, backupId, newOwnerKey, ...(isByName === true && { isByName }) };
  return signStatement<'owner-key'>(
    { type: 'owner-key', ...commonFields(config, 'claimant', keys.session, now), ...body },
    keys.session,
    keys.claimKey,
  );
}

type OwnerKeyChange = VerifiedStatement<'owner-key'>;

/**
 * @param backupId - the backup that the expected manifest belongs to
 * @throws ProtocolError as `verifyParsed`, WRONG_SUBJECT
 */
export function verifyOwnerKey(
  statement: ParsedStatement<'owner-key'>,
  expected: ExpectedClaimant & Pick<OwnerKeyFields, 'isByName'>,
  backupId: string,
): OwnerKeyChange {
  requireEpochStarted(statement.body, expected.membership);
  const verified = verifyParsed(statement, signersOf(expected));
  requireSubject(verified.body, expected);
  if (verified.body.backupId !== backupId) throw new ProtocolError('WRONG_SUBJECT', 'owner key is for another backup');
  if ((verified.body.isByName ?? false) !== (expected.isByName ?? false))
    throw new ProtocolError('WRONG_SUBJECT', 'owner key must say whether the version is locked by a name');
  return verified;
}

/** No epoch is required, because claims outlive epochs. */
function signersOf({ membership, sessionKey, claimKey }: ExpectedClaimant) {
  return { federationId: membership.federationId, signerKey: sessionKey, cosignerKeys: [claimKey] };
}

function requireSubject(
  body: { readonly claimId: string; readonly manifestId: string; readonly path: Path },
  expected: ExpectedClaimant,
): void {
  if (body.claimId !== expected.claimId) throw new ProtocolError('WRONG_SUBJECT', 'statement is for another claim');
  if (body.manifestId !== expected.manifestId || body.path !== expected.path) {
    throw new ProtocolError('WRONG_SUBJECT', 'statement is for another backup or path');
  }
}
