/** The inputs from which an owner's state is derived (docs/protocol/owner.md). Times are milliseconds since 1970. */
import type { GuardianIndex } from '../../membership/federation-size.js';
import type { ManifestHeader } from '../../statements/backups.js';
import type { MatchGround } from '../../statements/claims.js';
import type { Body } from '../../statements/registry.js';
import { earliest, isReached } from '../../times.js';
import type { LaterCheck } from '../heirs/death-checks.js';
import type { Match } from '../heirs/heirs-certificate.js';
import type { Certified, KnownHold } from '../heirs/waiting.js';
import type { ClaimStatus } from '../status/claim-state.js';
import type { ClaimKind } from '../votes/claim-rules.js';
import type { KnownMatch } from '../votes/matched-ballot.js';
import type { Ballot, KnownVote } from '../votes/vote.js';
import type { CommitFacts } from './backup-history.js';
import { voidFrom, type KeyOverride, type Overridden } from '../theft/overrides.js';
import type { OwnerHistory } from './owner-history.js';

/** A statement of an owner about one item. Guardians accepted it between `notBefore` and `receivedAt`. */
export interface OwnerAct {
  /** The statement's id; absent if the act is only reported or derived. */
  readonly id?: string;
  readonly backupId: string;
  /** The owner key that signed it, or that a take-over installs. */
  readonly by: string;
  readonly issuedAt: number;
  readonly notBefore: number;
  readonly receivedAt: number;
  /** Whether its item was erased before this node joined, so that it may be any owner's. */
  readonly isUnplaced?: boolean;
}

export interface CommitAct extends OwnerAct, CommitFacts {
  /** Whether a program signed it while its owner may have been absent. */
  readonly isUnattended?: boolean;
  readonly manifestId: string;
  readonly backupVersion: number;
}

export interface PolicyAct extends OwnerAct {
  readonly id: string;
  readonly body: Body<'policy'>;
  /** False if it was staged with a version instead of being submitted by itself. */
  readonly isChange: boolean;
}

export interface TakeOverAct extends OwnerAct {
  readonly claimId: string;
  /** The version that the claim opened, or a will's newest. */
  readonly manifestId: string;
  /** True for a will. */
  readonly isUnopened?: boolean;
  /** True if the version was locked by a name. Read it with `isTakenByName`. */
  readonly isByName?: boolean;
}

/** A committed version that this node holds. */
export interface VersionRecord {
  readonly manifestId: string;
  readonly backupVersion: number;
  readonly madeBy: string;
  /** When this node counts it as committed. */
  readonly committedAt: number;
  /** Empty if the manifest is damaged. */
  readonly paths: ManifestHeader['paths'];
  /** The policy that this node's receipt names, or the time at which it copied the version in a reshare. */
  readonly source: { readonly policyId: string } | { readonly copiedAt: number };
}

/** One backup or will. Its statements outlive its versions. Each list is in order of arrival. */
export interface ItemRecord {
  readonly backupId: string;
  /** The owner key in force, which guardians transfer as state (docs/adr/records.md). */
  readonly ownerKey: string;
  readonly versions: readonly VersionRecord[];
  /** The number of its last version under another identity, if it has been renamed to this one. */
  readonly renamedAfter?: number;
  readonly commits: readonly CommitAct[];
  /** From `droppedRenewals`; absent if no guardian has asked to drop one. */
  readonly dropped?: ReadonlyMap<string, number> | undefined;
  readonly policies: readonly PolicyAct[];
  readonly deletions: readonly OwnerAct[];
  readonly takeOvers: readonly TakeOverAct[];
  /** Check-ins, requests to erase, and vetoes of any claim. They count here only as signs of life, which no recovery depends on. */
  readonly otherActs: readonly OwnerAct[];
  /** Guardians' matches of it, under any claim. Read them with `matchesAgainst`. */
  readonly matches?: readonly ItemMatch[];
  /** The reported history of the owner's other items, which this node may never have had. */
  readonly history?: OwnerHistory | undefined;
  /** Manifest ids of its versions, erased or not, that are known to be under another name than the one in question. */
  readonly otherNames?: ReadonlySet<string> | undefined;
  /** Those that list this item: all dated ones, including those that have ended, and the undated ones of this kind of claim. */
  readonly overrides: readonly KeyOverride[];
}

/** An item as one claim sees it; from `asSeenBy`. */
export interface SeenItem extends ItemRecord, Overridden {}

/** A guardian's `release`, or the claimant's `release-request`, which is signed with the claim key. */
export interface ReleaseRecord {
  readonly claimId: string;
  readonly manifestId: string;
  readonly by: 'self' | 'claimant' | { readonly configId: string; readonly index: GuardianIndex };
  readonly notBefore: number;
}

/** A claim's votes, grouped by the config in which they count, oldest first. */
export type ClaimBallots = readonly [Ballot<KnownVote>, ...Ballot<KnownVote>[]];

export interface ClaimRecord {
  readonly claimId: string;
  readonly kind: ClaimKind;
  readonly openedAt: number;
  readonly admittedAt: number | null;
  /** The status and expiry last stored. The end of a claim is transferred as state (docs/adr/records.md). */
  readonly stored: { readonly status: ClaimStatus; readonly expiresAt: number };
  /** All votes, including those that count in no ballot. */
  readonly votes: readonly KnownVote[];
  readonly ballots: ClaimBallots;
  readonly isWithdrawn: boolean;
  /** Set by `deriveClaim`: the expiry that the claim had before an approver rejected it. */
  readonly lastsUntil?: number;
  /** When this node accepted the claim's first pause; absent without one. */
  readonly pausedAt?: number | undefined;
  readonly vetoes: readonly OwnerAct[];
  readonly releases: readonly ReleaseRecord[];
  /** Manifest ids of the versions under the claimed identity. */
  readonly covers: ReadonlySet<string>;
  /** Those that `covers` omits because they are damaged on this node. */
  readonly damaged?: readonly string[];
  /** In order of arrival, including those that count in no ballot. */
  readonly backupMatches?: readonly BackupMatch[] | undefined;
  /** Present for an inheritance claim that covers a version. */
  readonly heirs?: HeirsRecord | undefined;
  /** Present for a recovery that covers a will. */
  readonly wills?: WillsRecord | undefined;
}

/** A guardian's `backup-match`. */
export interface BackupMatch extends KnownMatch {
  readonly backupId: string;
  readonly ground: MatchGround;
  readonly lostAt: number | null;
}

/** A `backup-match` as its item's record keeps it, beyond the end of its claim. */
export interface ItemMatch extends Pick<BackupMatch, 'lostAt' | 'issuedAt'> {
  readonly claimId: string;
  readonly by: { readonly index: number };
}

/** A guardian's `will-match`. */
export interface WillMatch extends KnownMatch {
  readonly backupId: string;
  readonly ownerKey: string;
}

export interface WillsRecord {
  readonly matches: readonly WillMatch[];
  /** By backup id: when this node first tried to warn the owner that the will's wait is running. */
  readonly warnedAt: ReadonlyMap<string, number>;
}

export interface HeirsRecord {
  readonly matches: readonly Match[];
  /** When this node accepted each match, by statement id. */
  readonly matchedAt: ReadonlyMap<string, number>;
  /** By manifest id: when q guardians had confirmed the name that the version is under. */
  readonly namedAt?: ReadonlyMap<string, number>;
  /** From `effectiveLaterChecks`. */
  readonly laterChecks?: readonly LaterCheck[] | undefined;
  readonly certified: readonly Certified[];
  readonly holds: readonly KnownHold[];
  /** By backup id: when one of the owner's channels accepted this node's warning of the certificate. */
  readonly warnedAt: ReadonlyMap<string, number>;
  /** By backup id: when this node's operator recorded that mail to the owner bounced. */
  readonly bouncedAt: ReadonlyMap<string, number>;
  readonly continues: { readonly claim: ClaimRecord; readonly isSamePerson: boolean } | null;
}

/** Whether a permission voids what a key signed and guardians accepted at a time. */
export const isVoid = (item: Overridden, key: string, acceptedAt: number, now: number): boolean =>
  isReached(voidFrom(item, key, acceptedAt), now);

export const commitOf = (
  { commits }: ItemRecord,
  { manifestId }: Pick<VersionRecord, 'manifestId'>,
): CommitAct | undefined => commits.find((commit) => commit.manifestId === manifestId);

/** The receipts give the real time of a commit that reached this node late. */
export const madeAt = (item: ItemRecord, version: VersionRecord): number =>
  earliest(version.committedAt, commitOf(item, version)?.committedAt);
