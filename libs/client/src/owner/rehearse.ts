/** Tests the owner's memorable information with the guardians (docs/protocol/rehearsal.md). */
import { blind, decodeBase64url, encodeBase64url, type SigningKey, inSteps } from '@wardkeep/crypto/internal';
import {
  commonFields,
  derivePathKeys,
  finishOprf,
  guessesLeft,
  normalizeMemorable,
  signStatement,
  stretchMemorable,
  verifyManifest,
  wipeStretched,
  type BackupId,
  type FederationId,
  type PathHeader,
  type StretchedMemorable,
} from '@wardkeep/protocol/internal';
import { federationTime } from '../core/clock-correction.js';
import { acrossEpochs } from '../core/across-epochs.js';
import { changeState, TooFewGuardiansError, type ClientContext } from '../core/index.js';
import { submitStatements } from '../core/submit.js';
import { refreshFederation } from '../core/refresh-federation.js';
import { beginOperation } from '../core/spare-time.js';
import { findActs, withoutActs } from './acts/pending-acts.js';
import { sendCheckIn } from './check-in.js';
import { requireClaimsAnswered, type Intent } from './open-claims.js';
import { requireStillOwn } from './health/standing.js';
import { fetchBackupReport, withNewest } from './enrolment/latest-version.js';
import { openOwnBackup } from './owner-statement.js';
import { evaluateRehearsal, queryRehearsal, type RehearsalTarget } from './rehearsal-requests.js';

/** Input to {@link rehearse}. */
export interface RehearsalRequest {
  readonly backupId: BackupId;
  /** The memorable information as typed. */
  readonly memorable: string;
  /** Optional if the device has joined only one federation. */
  readonly federationId?: FederationId | undefined;
}

/** Result of {@link rehearse}. */
export interface RehearsalResult {
  /**
   * Nothing was tested if this version's guesses are `used-up`, or if the item has no memorable information: it is for
   * `heirs-only`, or `locked-by-name`.
   */
  readonly outcome: 'right' | 'wrong' | 'used-up' | 'heirs-only' | 'locked-by-name';
  /** Wrong rehearsals that this version still allows; 0 if nothing was tested. */
  readonly guessesLeft: number;
}

/**
 * Tests whether the owner still knows a backup's memorable information, without a claim. Each version allows three wrong
 * guesses, which do not count against a recovery. An interrupted rehearsal can cost one. Guardians mail the owner,
 * and count it as a check-in.
 *
 * @example
 * ```ts
 * const { outcome } = await rehearse(context, { backupId, memorable: 'the lake where we met' });
 * if (outcome === 'wrong') console.log('Renew the backup while you still have the secret.');
 * ```
 * @throws ClaimOpenError as `checkIn`, because a rehearsal is a sign of life
 * @throws InputError NOT_JOINED, NOT_ENROLLED, BACKUP_DELETED; ProtocolError as `normalizeMemorable`
 * @throws RefusedError such as OWNER_KEY_REPLACED, REHEARSALS_TOO_MANY or REHEARSAL_CONFLICT; TooFewGuardiansError
 */
export function rehearse(context: ClientContext, request: RehearsalRequest): Promise<RehearsalResult> {
  return rehearseWith(context, request);
}

type OutputListener = (claimKey: SigningKey) => void;

/** As {@link rehearse}. After a right guess, `onRight` gets the claim key, which it must not store. */
export async function rehearseWith(
  context: ClientContext,
  request: RehearsalRequest & { readonly mayBeDeleted?: true; readonly isForSaving?: boolean },
  onRight?: OutputListener,
): Promise<RehearsalResult> {
  context = await beginOperation(context);
  const own = await openOwnBackup(context, request.backupId, request.federationId);
  const { latest, standing } = await fetchBackupReport(context, own.federation, own.owner, own.stored);
  if (request.mayBeDeleted !== true) requireStillOwn(standing, own.stored);
  const newest = withNewest(own.stored, latest);
  const manifest = verifyManifest(newest.manifest, { federationId: own.federation.federationId });
  const header = manifest.body.header.paths.recovery;
  if (header === undefined) return { outcome: 'heirs-only', guessesLeft: 0 };
  if (header.unlock === 'name') return { outcome: 'locked-by-name', guessesLeft: 0 };
  const memorable = normalizeMemorable(request.memorable);
  const stretched = await stretchMemorable(memorable, decodeBase64url(header.salt), header.kdf).finally(() =>
    memorable.wipe(),
  );
  try {
    // Learning of a restored guardian's new key only from its ticket would cost a guess.
    const current = await refreshFederation(context, own.federation.federationId);
    // A renewal's question comes now, so that repeating the call does not cost a second rehearsal.
    const isPreliminary = request.isForSaving === true;
    const intent: Intent = { act: isPreliminary ? 'saving' : 'sign-of-life', items: [own.stored], isPreliminary };
    return await acrossEpochs(context, current, (federation) =>
      guess(context, { federation, key: own.key, manifest }, { header, stretched, intent }, onRight),
    );
  } finally {
    wipeStretched(stretched);
  }
}

async function guess(
  context: ClientContext,
  target: RehearsalTarget,
  { header, stretched, intent }: Readonly<{ header: PathHeader; stretched: StretchedMemorable; intent: Intent }>,
  onRight?: OutputListener,
): Promise<RehearsalResult> {
  const { config } = target.federation;
  const next = await queryRehearsal(context, target);
  if (typeof next === 'string') return { outcome: next, guessesLeft: 0 };
  await requireClaimsAnswered(context, target.federation, intent);
  await giveSignOfLife(context, target);
  // The blind is never stored: with α, it would let a thief of the device test guesses offline.
  const blinded = blind(stretched.input.reveal(), context.rng);
  const secrets = [blinded.blind];
  try {
    const { fields, evaluations } = await evaluateRehearsal(context, target, next, blinded.alpha);
    const output = await inSteps(() => finishOprf(evaluations, stretched.input.reveal(), blinded.blind, config.size));
    const { claimKey, manifestKey } = derivePathKeys(
      stretched,
      output.reveal(),
      decodeBase64url(header.salt),
      'recovery',
    );
    secrets.push(output, manifestKey);
    const left = guessesLeft(next.limit, next.attempt);
    if (encodeBase64url(claimKey.publicKey) !== header.claimKey) return { outcome: 'wrong', guessesLeft: left };
    const common = commonFields(config, 'claimant', claimKey, federationTime(context, config));
    const { text } = signStatement<'rehearsal-proof'>({ type: 'rehearsal-proof', ...common, ...fields }, claimKey);
    await submitStatements(context, target.federation, { text }, { need: (size) => size.approvalThreshold });
    onRight?.(claimKey);
    return { outcome: 'right', guessesLeft: left + 1 };
  } finally {
    for (const secret of secrets) secret.wipe();
  }
}

/** Guardians do not store a rehearsal's request, so it takes a check-in to keep promise 5. */
async function giveSignOfLife(context: ClientContext, { manifest, federation }: RehearsalTarget): Promise<void> {
  const { backupId } = manifest.body.header;
  try {
    await sendCheckIn(context, backupId, federation.federationId);
  } catch (error) {
    // Guardians already have a recent one, as from her other device.
    if (!(error instanceof TooFewGuardiansError && error.code === 'STATEMENTS_TOO_FAST')) throw error;
    // She did not ask for this one, so she must not be told that it is unconfirmed.
    await changeState(context, (state) => withoutActs(state, findActs(state, { type: 'check-in', backupId })));
  }
}
