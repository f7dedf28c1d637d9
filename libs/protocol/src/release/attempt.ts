/** Attempts: one guess at the memorable information is one blinded α under one number (docs/protocol/release.md). */
import { encodeBase64url, sha256, type PointBytes, type SigningKey } from '@wardkeep/crypto/internal';
import { ProtocolError } from '../errors.js';
import type { SealedConfig } from '../membership/config.js';
import type { Membership } from '../membership/membership.js';
import {
  commonFields,
  statementOf,
  signStatement,
  type ParsedStatement,
  type VerifiedStatement,
} from '../statements/envelope.js';
import type { Path, StatementId } from '../statements/fields.js';
import { verifyParsed } from '../statements/verify.js';
import type { FederationSize, GuardianIndex } from '../membership/federation-size.js';

/** Identifies an attempt: one α under one number, for one path of one manifest, in one config and claim. */
export interface AttemptFields {
  readonly configId: StatementId;
  readonly manifestId: StatementId;
  readonly path: Path;
  readonly attempt: number;
  readonly claimId: StatementId;
  /** SHA-256 of α, base64url. */
  readonly alphaDigest: string;
}

const FIELDS = ['configId', 'manifestId', 'path', 'attempt', 'claimId', 'alphaDigest'] as const;

/** Whether two attempts are the same in every field. */
export function isSameAttempt(a: AttemptFields, b: AttemptFields): boolean {
  return FIELDS.every((field) => a[field] === b[field]);
}

/** Copies the attempt's fields from an attempt request, a ticket or an evaluation. */
export function attemptFieldsOf(body: AttemptFields): AttemptFields {
  const { configId, manifestId, path, attempt, claimId, alphaDigest } = body;
  return { configId, manifestId, path, attempt, claimId, alphaDigest };
}

/** SHA-256 of the blinded element α, base64url. */
export function alphaDigestOf(alpha: PointBytes | Uint8Array): string {
  return encodeBase64url(sha256(alpha));
}

/** Signs the ticket request for one attempt, the same for every guardian. `now` is in milliseconds since 1970. */
export function buildAttemptRequest(
  fields: AttemptFields,
  config: SealedConfig,
  session: SigningKey,
  now: number,
): ParsedStatement<'attempt-request'> {
  return signStatement<'attempt-request'>(
    {
      type: 'attempt-request',
      ...commonFields(config, 'claimant', session, now),
      ...attemptFieldsOf(fields),
    },
    session,
  );
}

type AttemptRequest = VerifiedStatement<'attempt-request'>;

/**
 * Verifies an attempt request against its claim's session key and the current config.
 *
 * @throws ProtocolError as `verifyParsed`, WRONG_CONFIG, EPOCH_OVER, WRONG_SUBJECT
 */
export function verifyAttemptRequest(
  request: string | ParsedStatement<'attempt-request'>,
  expected: { readonly membership: Membership; readonly claimId: string; readonly sessionKey: string },
): AttemptRequest {
  const { membership, claimId, sessionKey } = expected;
  const parsed = statementOf(request, 'attempt-request');
  membership.requireCurrent(parsed.body.configId);
  const verified = verifyParsed(parsed, {
    federationId: membership.federationId,
    epoch: membership.current.epoch,
    signerKey: sessionKey,
  });
  if (verified.body.claimId !== claimId)
    throw new ProtocolError('WRONG_SUBJECT', 'attempt request is for another claim');
  return verified;
}

/**
 * Chooses the first number to try, from unproven counters: the t-th highest plus one. Fewer than t Byzantine guardians
 * cannot raise it above an honest counter, which would waste guesses, nor lower it if all guardians respond. A number
 * that is too low only costs another round.
 *
 * @param reported - the highest attempt that each guardian claims to have counted
 */
export function firstAttempt(reported: ReadonlyMap<GuardianIndex, number>, size: FederationSize): number {
  const sorted = [...reported.values()].sort((a, b) => a - b);
  const at = Math.max(0, sorted.length - size.recoverThreshold);
  return (sorted[at] ?? 0) + 1;
}

/**
 * Chooses the next number after some guardians rejected one: the lowest that q guardians have not spent.
 *
 * @param proven - each responding guardian's highest spent attempt, proven by its own ticket or by a quorum's; the
 *   current attempt if it granted a ticket
 * @returns null if fewer than q guardians responded
 */
export function nextAttempt(proven: ReadonlyMap<GuardianIndex, number>, size: FederationSize): number | null {
  const spent = size.quorumReachedAt(proven.values());
  return spent === null ? null : spent + 1;
}
