/** Renamed and internal exports, and argument forms of the early format. See docs/reference/deprecated.md. */
/* eslint-disable @typescript-eslint/prefer-function-type -- only a call signature can be deprecated apart from its function */
import {
  membershipOf,
  ProtocolError,
  type Membership,
  type SealedConfig,
  type UrlAnnouncement,
} from '@wardkeep/protocol/internal';
import * as submitting from './core/submit.js';
import { groupByAgreement } from './core/agree.js';
import { collect, type Collected, type CollectOptions, type GuardianCall } from './core/collect.js';
import { clientContext, type ClientContext, type RetryPolicy } from './core/context.js';
import type * as codes from './core/error-codes.js';
import { type InputError, TooFewGuardiansError } from './core/errors.js';
import * as federation from './core/federation.js';
import type { GuardianApi } from './core/guardian-api.js';
import * as deviceState from './core/state/device-state.js';
import { memoryStore } from './core/state/store.js';
import type { findFederation } from './federation/find-federation.js';
import type { Recovered } from './claimant/recover.js';
import type { Ownership } from './claimant/recovery/take-over.js';
import type { CheckUpResult } from './owner/health/result.js';
import type { StoredAttempt, StoredClaim } from './core/state/claim-state.js';
import type { StoredBackup, StoredEnrolment, StoredOwner } from './core/state/enrolment-state.js';
import * as announcing from './core/announcements.js';

export * from './deprecated/names.js';

export {
  /** @deprecated Internal. */
  acrossEpochs,
} from './core/across-epochs.js';
export {
  /** @deprecated Internal. */
  groupByAgreement as agree,
  /** @deprecated Internal. */
  thresholdTime as reachedBy,
} from './core/agree.js';
export {
  /** @deprecated Internal. */
  guardianUrlsOf as placesOf,
} from './core/announcements.js';
export {
  /** @deprecated Internal. */
  collect,
  /** @deprecated Internal. */
  type Collected,
  /** @deprecated Internal. */
  type CollectOptions,
  /** @deprecated Internal. */
  type GuardianCall,
} from './core/collect.js';
export {
  /** @deprecated Internal. */
  reportProgress as report,
  /** @deprecated Internal. */
  withProgress as during,
} from './core/context.js';
export {
  /** @deprecated Internal. */
  findClockSkew as findClockError,
} from './core/device-clock.js';
export {
  /** @deprecated Internal. */
  getFederationState,
  /** @deprecated Internal. */
  guardiansOf,
  /** @deprecated Internal. */
  requireNotSplit as requireWhole,
} from './core/federation.js';
export {
  /** @deprecated Internal. */
  requireManifestMac as requireVouched,
} from './core/manifest-mac.js';
export {
  /** @deprecated Internal. */
  announcerKeys,
  /** @deprecated Internal. */
  mergeMemberships as joinMemberships,
  /** @deprecated Internal. */
  splitError as splitBetween,
  /** @deprecated Internal. */
  verifiedMembership,
} from './core/merge-memberships.js';
export {
  /** @deprecated Internal. */
  culpritsOf,
  /** @deprecated Internal. */
  hasEpochMismatch as sayMoved,
  /** @deprecated Internal. */
  outcomeOfError,
} from './core/outcome.js';
export {
  /** @deprecated Internal. */
  quorumError as tooFewOrRefused,
  /** @deprecated Internal. */
  rejectionsWith as refusalsWith,
  /** @deprecated Internal. */
  summarizeOutcomes,
} from './core/rejections.js';
export {
  /** @deprecated Internal. */
  withEntry,
} from './core/state/store.js';

type Route = {
  [Name in keyof GuardianApi]: GuardianApi[Name] extends (...args: never[]) => Promise<unknown> ? Name : never;
}[keyof GuardianApi];

/** @deprecated Use `Awaited<ReturnType<typeof findFederation>>`. */
export type FoundFederation = Awaited<ReturnType<typeof findFederation>>;
/** @deprecated Use `CheckUpResult['claims'][number]`. */
export type SeenClaim = CheckUpResult['claims'][number];
/** @deprecated Use `Recovered['culprits'][number]`. */
export type Culprit = Recovered['culprits'][number];
/** @deprecated Use `NonNullable<Ownership['installed']>`. */
export type InstalledOwnerKey = NonNullable<Ownership['installed']>;
/** @deprecated Use the element type of the first argument of `agree`. */
export type Said<T> = Parameters<typeof groupByAgreement<T>>[0] extends Iterable<infer Each> ? Each : never;
/** @deprecated Use `ReturnType<typeof agree<T>>[number]`. */
export type Agreement<T> = ReturnType<typeof groupByAgreement<T>>[number];
/** @deprecated Use `ClientError['code']`. */
export type ClientErrorCode = codes.ClientErrorCode;
/** @deprecated Use `InputError['code']`. */
export type InputErrorCode = InputError['code'];
/** @deprecated Use the method names of `GuardianApi`. */
export type PublicRoute = Route;
/** @deprecated Use `Awaited<ReturnType<GuardianApi[R]>>`. */
export type AnswerOf<R extends Route> = Awaited<ReturnType<GuardianApi[R]>>;
/** @deprecated Use `RequestOptions`. */
export type CallOptions = NonNullable<Parameters<GuardianApi['federation']>[0]>;
/** @deprecated Use `StoredAttempt`. */
export type AttemptState = StoredAttempt;
/** @deprecated Use `StoredClaim`. */
export type ClaimState = StoredClaim;
/** @deprecated Use `StoredClaim['takeOvers'][number]`. */
export type TakeOverState = StoredClaim['takeOvers'][number];
/** @deprecated Use `StoredBackup`. */
export type BackupState = StoredBackup;
/** @deprecated Use `StoredEnrolment`. */
export type EnrolmentState = StoredEnrolment;
/** @deprecated Use `StoredOwner`. */
export type OwnerState = StoredOwner;

/** @deprecated Use `readState` on an empty `memoryStore`. */
export const EMPTY_STATE = deviceState.EMPTY_STATE;
/** @deprecated Use `exportPlainState`. */
export const encodeDeviceState = deviceState.encodeDeviceState;
/** @deprecated Use `readState` or `importState`. */
export const parseDeviceState = deviceState.parseDeviceState;

const defaultPatience = (): RetryPolicy => Object.freeze(clientContext({ store: memoryStore() }).patience);
/** @deprecated Use the `patience` of `clientContext`. */
export const DEFAULT_PATIENCE = /* @__PURE__ */ defaultPatience();

/** @deprecated Use the first group of `agree`, if it is large enough. */
export function findAgreement<T>(
  said: Parameters<typeof groupByAgreement<T>>[0],
  keyOf: (value: T) => string,
  need: number,
): ReturnType<typeof groupByAgreement<T>>[number] | null {
  const [largest] = groupByAgreement(said, keyOf);
  return largest !== undefined && largest.indexes.length >= need ? largest : null;
}

/**
 * @throws TooFewGuardiansError
 * @deprecated Internal.
 */
export async function collectEnough<T>(
  context: ClientContext,
  guardians: readonly GuardianApi[],
  call: GuardianCall<T>,
  options: CollectOptions<T> & { readonly need: number },
): Promise<Collected<T>> {
  const collected = await collect(context, guardians, call, options);
  if (!collected.enough)
    throw new TooFewGuardiansError(options.step, options.need, collected.ok.length, collected.outcomes);
  return collected;
}

function toMembership(given: Membership | SealedConfig): Membership {
  if (!('statement' in given)) return given;
  if (given.epoch === 1) return membershipOf(given);
  throw new ProtocolError('EPOCH_UNSUPPORTED', `epoch ${String(given.epoch)} can only be used with a membership`);
}

type Context = Pick<ClientContext, 'transport'>;
type Announcements = ReadonlyMap<string, UrlAnnouncement>;

interface EarlyFederationOf {
  /** @deprecated Pass the federation's `Membership` instead of a config. */
  (
    context: Context,
    config: SealedConfig,
    announcements: Announcements,
    windingDown?: readonly string[],
  ): federation.JoinedFederation;
}

/** @deprecated Internal. */
export const federationOf: EarlyFederationOf & typeof federation.federationOf = (
  context: Context,
  among: Membership | SealedConfig,
  announcements: Announcements,
  windingDown?: readonly string[],
) => {
  // The current function adds to the map; the early one promised not to.
  const known = 'statement' in among ? new Map(announcements) : (announcements as Map<string, UrlAnnouncement>);
  return federation.federationOf(context, toMembership(among), known, windingDown);
};

interface EarlyLearnAnnouncements {
  /** @deprecated Pass the federation's `Membership` instead of a config. */
  (known: Map<string, UrlAnnouncement>, texts: readonly string[], config: SealedConfig): boolean;
}

/** @deprecated Internal. */
export const learnAnnouncements: EarlyLearnAnnouncements & typeof announcing.learnAnnouncements = (
  known,
  texts,
  among: Membership | SealedConfig,
) => announcing.learnAnnouncements(known, texts, toMembership(among));

type CarryArguments = Parameters<typeof submitting.submitStatements>;
type EarlyCarryOptions = Omit<CarryArguments[3], 'need'> & { readonly need: number };
/** @deprecated Use `Parameters<typeof carry>[3]`. */
export type CarryOptions = EarlyCarryOptions;

interface EarlyCarry {
  /** @deprecated Give `need` as a function of the federation's size. */
  (
    context: ClientContext,
    joined: CarryArguments[1],
    submitted: CarryArguments[2],
    options: EarlyCarryOptions,
  ): Promise<Collected<string>>;
}

/** @deprecated Internal. */
export const carry: EarlyCarry & typeof submitting.submitStatements = (
  context,
  joined,
  submitted,
  options: EarlyCarryOptions | CarryArguments[3],
) => {
  const { need } = options;
  if (typeof need !== 'number') return submitting.submitStatements(context, joined, submitted, { ...options, need });
  // The number was chosen for this config. If the federation reshares during the call, it may be less than the new quorum.
  return submitting.submitStatements(context, joined, submitted, {
    ...options,
    need: (size) => (size === joined.config.size ? need : Math.max(need, size.approvalThreshold)),
  });
};
/* eslint-enable @typescript-eslint/prefer-function-type */
