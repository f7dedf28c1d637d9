/** Errors of whole operations. The class tells the caller what to do, and the code gives the reason. */
// Every operation needs this file. In an entry point, the import would keep bundlers from splitting the library.
import '@wardkeep/protocol/internal/polyfills';
import type {
  AwaitedGuardians,
  BackupId,
  ClosedStatus,
  FederationId,
  MembershipRecord,
  StatementId,
} from '@wardkeep/protocol/internal';
import type { ClientErrorCode } from './error-codes.js';
import type { Outcome } from './outcome.js';
import { ClientError, nameOf, type UnreachableError } from './guardian-errors.js';
import { findPassingReason, type SharedReason } from './shared-reason.js';

/**
 * One config has two certified successors: guardians have equivocated, or have forgotten a reshare in a restore. The device
 * permanently stops using the federation, because it could not tell a resolution from another attack. Once the
 * guardians have settled on a branch, the owner joins it from an empty device state with a new invite.
 */
export class FederationSplitError extends ClientError<'FEDERATION_SPLIT'> {
  /** `one` and `other` are valid but conflict. `equivocators` voted for both; their names are as at that time. */
  constructor(
    readonly federationId: FederationId,
    readonly one: MembershipRecord,
    readonly other: MembershipRecord,
    readonly equivocators: readonly { readonly index: number; readonly name: string }[],
  ) {
    const names = equivocators.map(({ index, name }) => `${nameOf(index)} (${name})`).join(', ');
    super(
      'FEDERATION_SPLIT',
      `federation has two conflicting configs, both signed by ${names}: ask its guardians whether a restore made them forget one, and rejoin from an empty device state`,
    );
  }
}

/**
 * Too few guardians gave a valid response. The call is safe to repeat, and may have taken effect on some of them. If they say
 * why, `code` is their reason, such as `RATE_LIMITED` or `CLAIMS_FULL`; otherwise it is `TOO_FEW_GUARDIANS`.
 */
export class TooFewGuardiansError extends ClientError {
  /** Milliseconds until enough guardians expect to serve the call. Absent if they name no wait. */
  declare readonly retryAfterMs?: number;
  /** Set if a guardian's admission code lets the claim in without that wait. */
  declare readonly acceptsAdmissionCode?: true;

  /** `needed` and `got` count distinct guardians with a valid response. There is one outcome per guardian. */
  constructor(
    step: string,
    readonly needed: number,
    readonly got: number,
    readonly outcomes: readonly Outcome<unknown>[],
    reason: SharedReason | null = findPassingReason(outcomes, needed - got),
  ) {
    const acceptsCode = step === 'open-claim' && (reason?.code === 'CLAIMS_FULL' || reason?.code === 'RATE_LIMITED');
    const why = reason === null ? describeMissing(outcomes) : describeReason(reason, acceptsCode);
    super(reason?.code ?? 'TOO_FEW_GUARDIANS', `${step} needs ${String(needed)} guardians, got ${String(got)}${why}`);
    if (reason?.retryAfterMs !== undefined) this.retryAfterMs = reason.retryAfterMs;
    if (acceptsCode) this.acceptsAdmissionCode = true;
  }

  /** Indexes of the guardians without a valid response. */
  get missing(): readonly number[] {
    return missingIn(this.outcomes);
  }
}

/** The memorable information was wrong, and the guess was counted. Ask the user again. */
export class WrongMemorableError extends ClientError<'WRONG_MEMORABLE'> {
  /** @param guessesLeft - guesses remaining before the path locks */
  constructor(readonly guessesLeft: number) {
    super(
      'WRONG_MEMORABLE',
      `memorable information is wrong, ${String(guessesLeft)} ${guessesLeft === 1 ? 'guess' : 'guesses'} left`,
    );
  }
}

/** All guesses are used up. Only the guardians can unlock the path. */
export class PathLockedError extends ClientError<'PATH_LOCKED'> {
  /** @param limit - the current guess limit */
  constructor(readonly limit: number) {
    super('PATH_LOCKED', `path is locked after ${String(limit)} guesses`);
  }
}

/** The claim lacks approvals, or its delay has not ended. Retry later. */
export class NotApprovedError extends ClientError<'NOT_APPROVED'> {
  /** @param standing - `delayEndsAt` is in milliseconds since 1970, and null before the certificate */
  constructor(
    readonly standing: {
      readonly approvals: number;
      readonly approvalsNeeded: number;
      readonly delayEndsAt: number | null;
      /** Present if the dates are unknown, as in `claimStatus`. */
      readonly awaitedGuardians?: AwaitedGuardians;
      /** Set if guardians have yet to match backups without a sentence to this claim. */
      readonly hasUnmatched?: true;
      /** For an inheritance claim: the code of each backup's unmet condition, and when time alone will meet it. */
      readonly heirs?: readonly {
        readonly backupId: string;
        readonly missing: string | null;
        readonly at: number | null;
        /** When a new claim would meet the condition, if this one came too early. */
        readonly claimAgainAt?: number | undefined;
        /** Set if `missing` is `CLAIM_VETOED` although the owner is not known to have vetoed. */
        readonly dispute?: Dispute | undefined;
      }[];
    },
  ) {
    super(
      'NOT_APPROVED',
      standing.heirs?.some(({ missing }) => missing !== null) === true
        ? `release conditions are not met: ${standing.heirs.map(({ missing, dispute }) => (dispute ? 'disputed' : missing)).join(', ')}`
        : standing.hasUnmatched === true
          ? 'guardians have yet to match a backup to this claim'
          : standing.heirs?.length === 0 && standing.approvals >= standing.approvalsNeeded
            ? 'claim is approved, but guardians have found no backup so far'
            : standing.delayEndsAt === null
              ? `claim has ${String(standing.approvals)} of ${String(standing.approvalsNeeded)} approvals`
              : 'the delay of the claim has not ended',
    );
  }
}

/** One of several claimable versions of a backup. */
export interface ClaimableVersion {
  readonly manifestId: StatementId;
  readonly backupVersion: number;
  /** Milliseconds since 1970. */
  readonly committedAt: number;
  /** Ordinal of the device that made this version, starting at 1 for the oldest version's device. */
  readonly device: number;
  /** Set if an override covers it, so that a thief may have made it. Tell the user, and let her choose. */
  readonly isVoid?: true;
}

/** Guardians reinstated older versions, and only the owner can tell which is genuine. Pass one as `backup`. */
export class SeveralVersionsError extends ClientError<'BACKUP_AMBIGUOUS'> {
  /** @param versions - newest first */
  constructor(readonly versions: readonly ClaimableVersion[]) {
    super('BACKUP_AMBIGUOUS', `backup has ${String(versions.length)} recoverable versions: specify one`);
  }
}

/**
 * What stops a claim if it is not the owner's veto: a key that is reported stolen, or a change after her certified death. Say
 * "disputed", and keep the claim.
 */
export interface Dispute {
  /**
   * When the claim goes on, in milliseconds since 1970. If null, the claimant must ask the guardians to override the stolen key for
   * this claim, which then takes 7 days, or 90 for heirs.
   */
  readonly endsAt: number | null;
}

/** The claim ended without a release. Open a new claim, unless it has a `dispute`. */
export class ClaimClosedError extends ClientError<'CLAIM_CLOSED'> {
  /** Set if the status is `vetoed` although the owner is not known to have vetoed. */
  declare readonly dispute?: Dispute;

  constructor(
    readonly status: ClosedStatus,
    dispute?: Dispute,
  ) {
    super('CLAIM_CLOSED', dispute === undefined ? `claim is ${status}` : `claim is disputed: ${nextStepOf(dispute)}`);
    if (dispute !== undefined) this.dispute = dispute;
  }
}

/** A claim about which the holder of the device must be asked. */
export interface OpenClaim {
  readonly federationId: FederationId;
  readonly claimId: StatementId;
  /** `inheritance` is a claim of her death. */
  readonly kind: 'recovery' | 'inheritance';
  readonly words: readonly string[];
  /** Veto each, because they may belong to unrelated keys. */
  readonly backupIds: readonly BackupId[];
  /** The owner's name; null if the device does not remember it. */
  readonly name: string | null;
  /** The label of one of those backups. */
  readonly label: string;
}

/**
 * The call would save or check in during a claim, and has sent nothing. For a claim of her death ask “Are you NAME?”, and `veto`
 * only on yes: an heir may be holding the device. For a recovery, `veto` or `confirmOwnClaim`. Then repeat the call.
 */
export class ClaimOpenError extends ClientError<'CLAIM_OPEN'> {
  constructor(readonly claims: readonly OpenClaim[]) {
    const listed = claims.map(({ kind, words }) => `${kind} claim “${words.join(' ')}”`).join(', ');
    super('CLAIM_OPEN', `the owner must first answer the open ${listed}`);
  }
}

/** An argument or the device state is missing, unreadable or invalid. Correct it and call again. */
export class InputError extends ClientError<InputErrorCode> {}

type InputErrorCode = Exclude<
  ClientErrorCode,
  | UnreachableError['code']
  | 'ANSWER_INVALID'
  | 'FEDERATION_MOVED'
  | 'TOO_FEW_GUARDIANS'
  | 'FEDERATION_SPLIT'
  | 'WRONG_MEMORABLE'
  | 'PATH_LOCKED'
  | 'NOT_APPROVED'
  | 'CLAIM_CLOSED'
  | 'CLAIM_OPEN'
  | 'BACKUP_AMBIGUOUS'
  | 'BACKUP_INCOMPLETE'
>;

function missingIn(outcomes: readonly Outcome<unknown>[]): readonly number[] {
  return outcomes.filter(({ kind, index }) => kind !== 'ok' && index > 0).map(({ index }) => index);
}

function describeMissing(outcomes: readonly Outcome<unknown>[]): string {
  const missing = missingIn(outcomes).join(', ');
  return missing === '' ? '' : ` (no valid response from ${missing})`;
}

function describeReason({ code, retryAfterMs }: SharedReason, acceptsCode: boolean): string {
  const wait = retryAfterMs === undefined ? '' : `, wait ${String(Math.ceil(retryAfterMs / 1000))} seconds`;
  return ` (guardians report ${code}${wait}${acceptsCode ? ', or ask one for an admission code' : ''})`;
}

function nextStepOf({ endsAt }: Dispute): string {
  if (endsAt === null) return 'ask the guardians to override the stolen key for this claim';
  return `it goes on at ${new Date(endsAt).toISOString()}`;
}
