/** Restores Fedimint wallets on a new device, one step for each call (docs/adr/wallets.md). */
import { encodeBase64url } from '@wardkeep/crypto/internal';
import { identityInputOf, parseInvite, verificationWords } from '@wardkeep/protocol/internal';
import { claimStatus, type ClaimStatusReport } from '../claimant/claim-status.js';
import { getStoredClaim } from '../claimant/claim/claim-session.js';
import { isRecovery } from '../claimant/claim/erased-secrets.js';
import { dropClaim } from '../claimant/drop-claim.js';
import { openClaim } from '../claimant/open-claim.js';
import { inviteCodeOf } from '../federation/fedimint-invite.js';
import {
  InputError,
  openFederation,
  readState,
  RefusedError,
  rejectionsWith,
  TooFewGuardiansError,
  type ClientContext,
  type StoredBackup,
  type StoredClaim,
} from '../core/index.js';
import { beginOperation } from '../core/spare-time.js';
import { join } from '../federation/join.js';
import { isDoubtAnswered, isDoubted } from '../owner/doubted.js';
import { isSamePerson } from '../owner/life-events/same-person.js';
import { manifestIdOf, noteDeadlines } from './doubted-backups.js';
import { inTurn } from './in-turn.js';
import { needsWords, openWallets } from './open-wallets.js';
import { leftBackups } from './other-apps.js';
import { codeOf } from './pending-work.js';
import type { RestoreStep, RestoreWalletRequest, WalletRestore } from './restoration.js';
import { restoreStepOf } from './restore-step.js';

/**
 * Opens or continues the user's claim, and returns what to show. Call it again while the status is `waiting`, also after
 * a restart. Every other status needs the user, and `stopped` does not pass by waiting. Once the claim is ready, it opens
 * her backups as `restoreBackups` does: those that are locked by her name at once, the others with `memorable`. It takes over this
 * app's, and another app's only with `takesOver`. A backup that may be a planter's or a thief's is returned apart, as `doubted`.
 *
 * It returns a wallet again until `checkWallets` is given that wallet or `finishRecovery` is called, so nothing is lost
 * if the app dies before it has saved the mnemonic. That lasts until the claim expires, 30 days after its wait.
 *
 * @example
 * ```ts
 * const step = await restoreWallet(context, { app: 'Harbour Wallet', invite, identity });
 * if (step.status === 'waiting') console.log(`read these words to each guardian: ${step.words.join(' ')}`);
 * if (step.status === 'restored') console.log(`${step.wallets.length} wallets`);
 * ```
 * @throws InputError NOT_CLAIMED if there is no claim to continue, and no identity to open one; INPUT_INVALID
 * @throws WrongMemorableError; as `join`, `openClaim`, `claimStatus` and `recover`
 */
export async function restoreWallet(context: ClientContext, request: RestoreWalletRequest): Promise<WalletRestore> {
  context = await beginOperation(context);
  if (typeof request.app !== 'string') throw new InputError('INPUT_INVALID', 'app must be the name of this app');
  if (request.takesOver === true && request.backup === undefined)
    throw new InputError('INPUT_INVALID', 'takesOver needs the backup that the user agreed to');
  return inTurn(context.store, async () => {
    const doubted = await findDoubted(context, request);
    const { claim, step, report } = await continueClaim(context, request, doubted);
    const { claimId } = claim;
    const shown = {
      claimId,
      words: verificationWords(claimId),
      ...(report?.hasUnmatched && { hasUnmatched: true as const }),
    };
    const named = doubted === undefined ? request.backup : manifestIdOf(doubted);
    const backup = named ?? (step.status === 'ready' ? step.backups[0]?.manifestId : undefined);
    if (!('backups' in step) || !report || backup === undefined) return { ...shown, ...step };
    if (typeof request.memorable !== 'string' && needsWords(report, backup)) return { ...shown, ...step };
    const restored = await openWallets(context, { ...request, claimId }, backup, report);
    // A busy store must not cost her the secrets, and `checkWallets` tries again.
    await noteDeadlines(context, report).catch(codeOf);
    return { ...shown, ...restored };
  });
}

/** The doubted backup of this device, if the request names nothing else. It then stands for the name and the guardians. */
async function findDoubted(context: ClientContext, { backup, claimId, identity, invite }: RestoreWalletRequest) {
  if ((claimId ?? identity ?? invite) !== undefined) return undefined;
  return (await readState(context)).backups.find((each) => each.backupId === backup && isDoubted(each));
}

/** Whether only a new claim can bring a doubted backup's seeds back. A disputed claim needs its override instead. */
function isOverFor(doubted: StoredBackup, { step, report }: Position): boolean {
  if (isDoubtAnswered(doubted)) return false;
  if (step.status === 'stopped') return step.isDisputed !== true;
  return (report?.unavailable ?? []).some(
    ({ backupId, reason }) => backupId === doubted.backupId && reason === 'expired',
  );
}

interface Position {
  readonly step: RestoreStep;
  /** Missing if guardians have erased the claim. */
  readonly report?: ClaimStatusReport;
}

async function continueClaim(
  context: ClientContext,
  request: RestoreWalletRequest,
  doubted: StoredBackup | undefined,
): Promise<Position & { claim: StoredClaim }> {
  const old = await findClaim(context, request, doubted);
  const startsAgain = request.startsAgain === true;
  const isOver = (position: Position): boolean =>
    doubted === undefined ? position.step.status === 'stopped' : isOverFor(doubted, position);
  const found = old === undefined ? null : await fetchStep(context, old, request);
  if (old !== undefined && found !== null && !(startsAgain && isOver(found))) return { claim: old, ...found };
  const { invite, admissionCode, contact = old?.sent?.contact ?? '' } = request;
  const isUnswept = doubted !== undefined && !isDoubtAnswered(doubted);
  const stored = old?.sent?.identity ?? (startsAgain && isUnswept ? doubted.identity : undefined);
  const identity = request.identity ?? (stored && identityInputOf(stored));
  if (identity === undefined || (old === undefined && request.claimId !== undefined))
    throw new InputError('NOT_CLAIMED', 'this device has no such restore: give an invite and an identity to start one');
  const { federationId } = await (invite === undefined
    ? openFederation(context, (old ?? doubted)?.federationId)
    : join(context, inviteCodeOf(invite)));
  const input = { federationId, identity, contact, ...(admissionCode !== undefined && { admissionCode }) };
  const { claimId } = await openClaim(context, input);
  if (old !== undefined && found === null) await dropClaim(context, old.claimId);
  const report = await claimStatus(context, claimId);
  return {
    claim: await getStoredClaim(context, claimId),
    report,
    step: restoreStepOf(report),
  };
}

/** The latest recovery claim that fits the request. */
async function findClaim(context: ClientContext, request: RestoreWalletRequest, doubted: StoredBackup | undefined) {
  const { claimId, invite } = request;
  const identity = request.identity ?? doubted?.identity;
  const federationId =
    invite === undefined ? doubted?.federationId : encodeBase64url(parseInvite(inviteCodeOf(invite)).federationId);
  return (await readState(context)).claims.findLast(
    (each) =>
      isRecovery(each) &&
      each.claimId === (claimId ?? each.claimId) &&
      each.federationId === (federationId ?? each.federationId) &&
      (identity === undefined || isSamePerson(each.sent?.identity, identity, context.clock.now())),
  );
}

/** @returns null if the claim was stored but never reached the guardians */
async function fetchStep(
  context: ClientContext,
  claim: StoredClaim,
  { takesOver }: RestoreWalletRequest,
): Promise<Position | null> {
  try {
    const report = await claimStatus(context, claim.claimId);
    // She may change her mind about a backup that she has left.
    return { report, step: restoreStepOf(report, takesOver === true ? [] : leftBackups(claim, report)) };
  } catch (error) {
    const { size } = (await openFederation(context, claim.federationId)).config;
    const isUnknown =
      error instanceof TooFewGuardiansError
        ? rejectionsWith(error.outcomes, 'CLAIM_NOT_FOUND').length >= size.approvalThreshold
        : error instanceof RefusedError && error.code === 'CLAIM_NOT_FOUND';
    if (!isUnknown) throw error;
    // Guardians erase a claim some time after its end.
    return claim.status === undefined && claim.attempts.length === 0
      ? null
      : { step: { status: 'stopped', reason: 'expired' } };
  }
}
