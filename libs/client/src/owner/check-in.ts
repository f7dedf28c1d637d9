/** Records an owner's sign of life. */
import { cryptoReady, encodeBase64url } from '@wardkeep/crypto/internal';
import { parseEnvelope, signStatement, type BackupId, type FederationId } from '@wardkeep/protocol/internal';
import { acrossEpochs } from '../core/across-epochs.js';
import { askTime } from '../core/ask-time.js';
import { readState, type ClientContext, type GuardianOutcome } from '../core/index.js';
import { beginOperation } from '../core/spare-time.js';
import { findActs } from './acts/pending-acts.js';
import { sendAct } from './acts/send-act.js';
import { requireClaimsAnswered } from './open-claims.js';
import { openOwnBackup, ownerStatementFields } from './owner-statement.js';

const NONCE_BYTES = 32;
/** Nodes take one check-in in this many milliseconds. */
const CHECK_IN_INTERVAL_MS = 60_000;

/** Result of {@link checkIn}. */
export interface CheckInResult {
  /** Time of the check-in as guardians recorded it, in milliseconds since 1970. */
  readonly at: number;
  readonly outcomes: readonly GuardianOutcome[];
}

/**
 * Tells the guardians that the owner is alive. Succeeds once q guardians accept. It never stops a claim, since an heir
 * may be holding the device. While a claim of her death is open it sends nothing, and throws ClaimOpenError.
 *
 * @example
 * ```ts
 * const { deaths } = await checkUp(context);
 * if (deaths.some((report) => report.backupId === backupId && !report.isAnswered)) await checkIn(context, backupId);
 * ```
 * @param federationId - optional if the device has joined only one
 * @throws InputError NOT_JOINED, NOT_ENROLLED; ClaimOpenError
 * @throws RefusedError such as OWNER_KEY_REPLACED; TooFewGuardiansError if fewer than q accept. See `ClientError.isPending`
 */
export async function checkIn(
  context: ClientContext,
  backupId: BackupId,
  federationId?: FederationId,
): Promise<CheckInResult> {
  context = await beginOperation(context);
  await requireNoDeathClaim(context, [backupId], federationId);
  return sendCheckIn(context, backupId, federationId);
}

/** @throws as {@link checkIn} */
export async function requireNoDeathClaim(
  context: ClientContext,
  backupIds: readonly BackupId[],
  federationId?: FederationId,
): Promise<void> {
  await cryptoReady();
  const owned = await Promise.all(backupIds.map((backupId) => openOwnBackup(context, backupId, federationId)));
  const [first] = owned;
  if (first === undefined) return;
  const intent = { act: 'sign-of-life', items: owned.map(({ stored }) => stored) } as const;
  await acrossEpochs(context, first.federation, (current) => requireClaimsAnswered(context, current, intent));
}

/** The step of {@link checkIn} that follows the question about claims. */
export async function sendCheckIn(
  context: ClientContext,
  backupId: BackupId,
  federationId?: FederationId,
): Promise<CheckInResult> {
  const own = await openOwnBackup(context, backupId, federationId);
  const nonce = encodeBase64url(context.rng.bytes(NONCE_BYTES));
  const fields = {
    ...ownerStatementFields(own, await askTime(context, own.federation)),
    type: 'check-in' as const,
    backupId,
    nonce,
  };
  const pending = findActs(await readState(context), { type: 'check-in', backupId }).map(({ statement }) => statement);
  // An older one would prove only that she was alive then.
  const recent = [...(own.stored.recentStatements ?? []), ...pending]
    .map((text) => parseEnvelope(text))
    .findLast(({ body }) => {
      const age = fields.issuedAt - body.issuedAt;
      return (
        body.type === 'check-in' && body.signer.key === fields.signer.key && age >= 0 && age < CHECK_IN_INTERVAL_MS
      );
    });
  const { text, body } = recent ?? signStatement<'check-in'>(fields, own.key);
  return { at: body.issuedAt, outcomes: await sendAct(context, { statement: text }, own.federation) };
}
