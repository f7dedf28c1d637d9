// One guardian's records, without signatures, and how a node loads them for the rules.
import {
  type BackupMatch,
  ballotsOf,
  type ClaimRecord,
  type ItemRecord,
  type OwnerAct,
  type ReleaseRecord,
} from '@wardkeep/protocol/internal';
import {
  type Claim,
  DAY,
  HER_DELAY_DAYS,
  type Heir,
  heirWith,
  type Match,
  type Name,
  type Person,
  POSTPONEMENT,
  termsOf,
  type Version,
} from '../world.js';
import { FOUNDED_AT, MEMBERSHIP } from './federation.js';

// eslint-disable-next-line @typescript-eslint/no-explicit-any -- signing millions of statements would take hours
export type Unsigned = any;
type Writable<T> = { -readonly [K in keyof T]: T[K] extends readonly (infer E)[] ? E[] : T[K] };

const QUORUM = [1, 2];
const signedBy = (index: number) => ({ configId: MEMBERSHIP.current.id, epoch: 1, index, generation: 1 });

export function pathsFor(heir: Heir | null, by: Person, isWill: boolean): Unsigned {
  const { people, isPostponed } = termsOf(heir ?? by);
  const notBefore = isPostponed ? FOUNDED_AT + POSTPONEMENT : null;
  const terms = { together: 1, standIn: true, papers: [], notBefore, silenceSeconds: 0 };
  return {
    ...(!isWill && { recovery: { delaySeconds: by === 'Ada' ? HER_DELAY_DAYS * 86_400 : 0, heirs: false } }),
    ...(heir !== null && { inheritance: { executors: people.map((digest) => ({ digest })), ...terms } }),
  };
}

export const peopleIn = ({ body }: Unsigned): Person[] =>
  body.paths.inheritance?.executors.map(({ digest }: Unsigned) => digest) ?? [];

export function heirOf(policy: Unsigned): Heir | null {
  const { inheritance } = policy.body.paths;
  return inheritance === undefined
    ? null
    : heirWith({ people: peopleIn(policy), isPostponed: inheritance.notBefore !== null });
}

export class StoredItem {
  readonly record: Writable<ItemRecord>;
  /** By manifest id, the name of each version that this guardian ever held. */
  readonly names = new Map<string, Name>();

  constructor(backupId: string, ownerKey: string) {
    const lists = { versions: [], commits: [], policies: [], deletions: [], takeOvers: [], otherActs: [] };
    this.record = { backupId, ownerKey, overrides: [], ...lists };
  }

  act(now: number): OwnerAct {
    return { backupId: this.record.backupId, by: this.record.ownerKey, issuedAt: now, notBefore: now, receivedAt: now };
  }

  addPolicy(paths: Unsigned, isChange: boolean, now: number): string {
    const { policies, backupId } = this.record;
    const body: Unsigned = { number: policies.length + 1, issuedAt: now, paths, plan: null };
    policies.push({ id: `${backupId} policy ${body.number}`, body, isChange, ...this.act(now) });
    return policies.at(-1)!.id;
  }

  commit({ id: manifestId, name, isByName, isUnattended }: Version, conditions: Unsigned, now: number): void {
    const { commits, versions, ownerKey: madeBy } = this.record;
    const policyId: Unsigned = this.addPolicy(conditions, false, now);
    const version = { manifestId, backupVersion: commits.length + 1, committedAt: now };
    const unlocks: Unsigned = isByName
      ? { recovery: 'name', inheritance: 'quorum' }
      : { recovery: 'memorable', inheritance: 'phrase' };
    const paths: Unsigned = Object.fromEntries(
      Object.keys(conditions).map((path) => [path, { unlock: unlocks[path] }]),
    );
    const flag = isUnattended === true && { isUnattended };
    Object.assign(this.record.policies.at(-1)!.body, flag);
    commits.push({ policyId, stagedBy: now, deletableFrom: now, ...this.act(now), ...version, ...flag });
    versions.push({ madeBy, paths, source: { policyId }, ...version });
    this.names.set(manifestId, name);
  }

  takeOver(claimId: string, manifestId: string, key: string, isUnopened: boolean, now: number): void {
    this.record.ownerKey = key;
    this.record.takeOvers.push({ claimId, manifestId, isUnopened, ...this.act(now) });
  }

  wasUnder = (names: readonly Name[]): boolean => [...this.names.values()].some((name) => names.includes(name));

  /** The manifest ids of the retained versions under some names. */
  listUnder = (names: readonly Name[]): string[] =>
    this.record.versions.map(({ manifestId }) => manifestId).filter((id) => names.includes(this.names.get(id)!));

  /** The item as a newcomer gets it: not at all if it is erased, and otherwise without the names of erased versions. */
  copyForNewcomer(): StoredItem | null {
    if (this.record.versions.length === 0) return null;
    const copy = new StoredItem(this.record.backupId, this.record.ownerKey);
    Object.assign(copy.record, this.record);
    for (const { manifestId } of this.record.versions) copy.names.set(manifestId, this.names.get(manifestId)!);
    return copy;
  }
}

export class StoredClaim {
  readonly kind: ClaimRecord['kind'];
  readonly votes: Unsigned[] = [];
  readonly vetoes: OwnerAct[] = [];
  readonly releases: ReleaseRecord[] = [];
  readonly overrides: Unsigned[] = [];
  readonly revocations: Unsigned[] = [];
  readonly matches: Unsigned[] = [];
  readonly willMatches: Unsigned[] = [];
  readonly backupMatches: BackupMatch[] = [];
  readonly certified: Unsigned[] = [];
  readonly warnedAt = new Map<string, number>();
  stored: ClaimRecord['stored'];
  isWithdrawn = false;
  hasExpired = false;
  #ballots!: ClaimRecord['ballots'];

  constructor(
    readonly claim: Claim,
    readonly openedAt: number,
    readonly continues: StoredClaim | null,
  ) {
    this.kind = claim.diedAt === undefined ? 'recovery' : 'inheritance';
    // No claim expires sooner, so the first derivation can wait until somebody asks.
    this.stored = { status: 'open', expiresAt: openedAt + 30 * DAY };
    this.vote('approve', openedAt);
  }

  get death() {
    const { diedAt } = this.claim;
    return diedAt === undefined ? undefined : { check: 'register', date: new Date(diedAt).toISOString().slice(0, 10) };
  }

  vote(decision: 'approve' | 'reject', now: number, reason?: object): void {
    for (const guardian of QUORUM) {
      const earlier = this.votes.findLast(({ vote }) => vote.guardian === guardian);
      const replaces = decision === 'approve' ? earlier?.vote.statement.id : undefined;
      const body = { issuedAt: now, death: this.death, reason, replaces };
      const statement = { id: `vote ${this.votes.length}`, by: signedBy(guardian), body };
      const vote = { decision, guardian, claimId: this.claim.id, by: signedBy(guardian), statement };
      this.votes.push({ vote, knownAt: now });
    }
    this.#ballots = ballotsOf(this.votes, [], MEMBERSHIP);
  }

  override(backupId: string, ownerKey: string, since: number, now: number): void {
    const statement = { body: { type: 'dated-override', since, issuedAt: now, needsChoice: true } };
    for (const guardian of QUORUM)
      this.overrides.push({ guardian, backupId, ownerKey, statement, by: signedBy(guardian), knownAt: now });
  }

  revoke(ownerKey: string, since: number | undefined, now: number): void {
    const body = { ownerKey, since, issuedAt: now };
    for (const index of QUORUM) this.revocations.push({ statement: { by: signedBy(index), body }, knownAt: now });
  }

  /** Guardians identify the claimant as himself, and see no appointment. */
  match(backupIds: readonly string[], now: number): void {
    if (
      this.matches
        .at(-1)
        ?.body.backups.map((each: Unsigned) => each.backupId)
        .join() === backupIds.join()
    )
      return;
    const persons = [{ personId: this.claim.id, executorDigest: this.claim.claimant }];
    const backups = backupIds.map((backupId) => ({ backupId, persons }));
    for (const index of QUORUM) {
      const body = {
        number: this.matches.length,
        issuedAt: now,
        seen: [{ kind: 'death' }, { kind: 'identity' }],
        backups,
      };
      this.matches.push({ id: `match ${body.number}`, by: signedBy(index), body });
    }
  }

  matchBackup(backupId: string, { ground, lostAt }: Match, now: number): void {
    if (this.backupMatches.some((each) => each.backupId === backupId && each.ground === ground)) return;
    for (const index of QUORUM)
      this.backupMatches.push({ backupId, ground, lostAt, by: signedBy(index), issuedAt: now, knownAt: now });
  }

  matchWill(backupId: string, ownerKey: string, now: number): void {
    for (const index of QUORUM)
      this.willMatches.push({ backupId, ownerKey, by: signedBy(index), issuedAt: now, knownAt: now });
    if (!this.warnedAt.has(backupId)) this.warnedAt.set(backupId, now);
  }

  /** Nodes sign that they have seen a certificate, and warn the owner. @returns false if they had already */
  certify(backupId: string, now: number): boolean {
    if (this.warnedAt.has(backupId)) return false;
    const body = { backupId, votes: QUORUM.map((_, at) => `vote ${at}`), at: now };
    this.certified.push(...QUORUM.map((index) => ({ by: signedBy(index), body })));
    this.warnedAt.set(backupId, now);
    return true;
  }

  recordOn(items: readonly StoredItem[]): ClaimRecord {
    const { claim, kind, openedAt, votes, vetoes, stored, isWithdrawn, matches, certified, warnedAt, continues } = this;
    const heirs = claim.diedAt !== undefined && {
      matches,
      certified,
      warnedAt,
      holds: [],
      bouncedAt: new Map(),
      matchedAt: new Map<string, number>(matches.map(({ id, body }) => [id, body.issuedAt])),
      continues: continues && {
        claim: continues.recordOn(items),
        isSamePerson: continues.claim.claimant === claim.claimant,
      },
    };
    return {
      claimId: claim.id,
      kind,
      openedAt,
      admittedAt: openedAt,
      stored,
      votes,
      vetoes,
      isWithdrawn,
      ballots: this.#ballots,
      releases: this.releases,
      backupMatches: this.backupMatches,
      covers: new Set(items.flatMap((item) => item.listUnder(claim.names))),
      ...(heirs === false ? { wills: { matches: this.willMatches, warnedAt } } : { heirs }),
    };
  }
}
