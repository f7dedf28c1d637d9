/** Builds the records of one identity as guardian 1 of a 3-of-5 federation stores them, without signatures. */
import { FIRST, foundedFederation, guardianStatement, ISSUED_AT } from '../membership/members.fixture.js';
import { Membership } from '../membership/membership.js';
import type { ClaimedVersion } from './claimed-versions.js';
import { datedOverridesOf } from './theft/dated-overrides.js';
import { deriveClaim, type DerivedClaim } from './derive-claim.js';
import { formerPoliciesOf } from './owner/federation-history.js';
import type { BackupMatch, ClaimRecord, ItemRecord, OwnerAct, ReleaseRecord, SeenItem } from './owner/records.js';
import { releaseDecision } from './release-decision.js';
import { asSeenBy } from './theft/reach.js';
import { claimRules, type ClaimKind } from './votes/claim-rules.js';
import { ballotsOf, type KnownVote } from './votes/vote.js';

export const DAY = 86_400_000;
export const START = ISSUED_AT;
export const QUORUM = [1, 2, 3];

/** A policy's paths, for a backup that is left to one executor. */
export const willFor = (executor = 'notary', more: object = {}) => ({
  recovery: {},
  inheritance: {
    executors: [{ digest: executor }],
    together: 1,
    standIn: false,
    papers: [],
    notBefore: null,
    silenceSeconds: 0,
    ...more,
  },
});

// eslint-disable-next-line @typescript-eslint/no-explicit-any -- signing millions of statements would take hours
export type Unsigned = any;

type Writable<T> = { -readonly [K in keyof T]: T[K] extends readonly (infer E)[] ? E[] : T[K] };

const dated = new Map<number, string>();
/** Any statement with this time, for a commit certificate. */
export function statementAt(issuedAt: number): string {
  if (!dated.has(issuedAt))
    dated.set(
      issuedAt,
      guardianStatement(FIRST.config, 1, 'admission', { claimId: FIRST.config.id }, { issuedAt } as object),
    );
  return dated.get(issuedAt)!;
}

const lockedByName = (paths: object): Unsigned =>
  Object.fromEntries(Object.keys(paths).map((path) => [path, { unlock: path === 'recovery' ? 'name' : 'quorum' }]));

/** A recovery waits one day here, which keeps stories short. Only a trial allows that. */
const TRIAL = foundedFederation(5, { policies: { ...FIRST.config.policies, trial: true } }).membership;

export class Story {
  now = START;
  membership = TRIAL;
  self: number | null = 1;
  /** The death that guardians certify. By default, it is on the day on which a claim opens. */
  diedAt: number | null = null;
  /** False makes guardians sign overrides in the stored form that lacks this field. */
  needsChoice = true;
  readonly items = new Map<string, Writable<ItemRecord>>();
  readonly releases: ReleaseRecord[] = [];
  /** The items whose next versions have no sentence. */
  readonly byName = new Set<string>();
  readonly bouncedAt = new Map<string, number>();
  /** Histories that branch from this story repeat its reshares, whose certificates are slow to parse. */
  readonly #configs = new Map<string, Unsigned>();
  readonly termsVotes: Unsigned[] = [];

  wait(days: number): this {
    this.now += Math.round(days * DAY);
    return this;
  }

  item = (id: string) => this.items.get(id)!;

  act(backupId: string, by = this.item(backupId).ownerKey): OwnerAct {
    return { backupId, by, issuedAt: this.now, notBefore: this.now, receivedAt: this.now };
  }

  /** Versions are named after their item and number, such as `a1`. */
  enrol(backupId: string, ownerKey = 'phone', paths: object = willFor()): this {
    const lists = { versions: [], commits: [], policies: [], deletions: [], takeOvers: [], otherActs: [] };
    this.items.set(backupId, { backupId, ownerKey, ...lists, overrides: [] });
    return this.renew(backupId, paths);
  }

  enrolByName(backupId: string, ownerKey = 'phone', paths: object = { recovery: {} }): this {
    this.byName.add(backupId);
    return this.enrol(backupId, ownerKey, paths);
  }

  /** Signs a policy, by default as part of a renewal that is not committed yet. */
  stage(id: string, paths: object, isChange = false): this {
    const { policies } = this.item(id);
    const body: Unsigned = { number: policies.length + 1, paths, plan: null };
    policies.push({ id: `${id} policy ${body.number}`, body, isChange, ...this.act(id) });
    return this;
  }

  change = (id: string, paths: object) => this.stage(id, paths, true);

  /** Her answer to the question which conditions are hers. */
  choose(id: string, paths: object): this {
    this.change(id, paths).item(id).policies.at(-1)!.body.isChoice = true;
    return this;
  }

  renew = (id: string, paths: object = this.item(id).policies[0]!.body.paths) => this.stage(id, paths).commit(id);

  commit(id: string): this {
    const { commits, versions, policies, ownerKey: madeBy } = this.item(id);
    const { id: policyId, body }: Unsigned = policies.at(-1);
    const backupVersion = commits.length + 1;
    const version = { manifestId: `${id}${backupVersion}`, backupVersion, committedAt: this.now };
    commits.push({ policyId, stagedBy: this.now, deletableFrom: this.now, ...this.act(id), ...version });
    const paths = Object.fromEntries(Object.keys(body.paths).map((path) => [path, { unlock: 'phrase' }]));
    versions.push({
      madeBy,
      paths: this.byName.has(id) ? lockedByName(paths) : paths,
      source: { policyId },
      ...version,
    });
    return this;
  }

  checkIn(id: string): this {
    this.item(id).otherActs.push(this.act(id));
    return this;
  }

  delete(id: string): this {
    this.item(id).deletions.push(this.act(id));
    return this;
  }

  /** Erases a version, or all those of an item. */
  erase(name: string): this {
    for (const item of this.items.values())
      item.versions = item.versions.filter(({ manifestId }) => !manifestId.startsWith(name));
    return this;
  }

  /** A claim opens the newest version and installs a key. */
  recover(id: string, key: string, claimId = `claim of ${key}`): this {
    const item = this.item(id);
    const { manifestId } = item.versions.at(-1)!;
    this.releases.push({ claimId, manifestId, by: 'self', notBefore: this.now });
    item.takeOvers.push({ claimId, manifestId, ...this.act(id, key) });
    item.ownerKey = key;
    return this;
  }

  /** A quorum of `override` statements that takes effect after some days, for whichever kind of claim is derived. */
  undatedOverride(id: string, key: string, since: number | null = null, days = 0): this {
    const item = this.item(id);
    const times = { since, signedAt: this.now, effectiveAt: this.now + days * DAY, endedAt: null };
    const kind = since === null ? 'recovery' : 'inheritance';
    item.overrides = item.overrides.filter(({ ownerKey, claimId }) => ownerKey !== key || claimId !== null);
    item.overrides.push({ ownerKey: key, kind, claimId: null, ...times });
    return this;
  }

  /** The items, as her device or her heirs see them before they claim. */
  seenBy = (kind: ClaimKind = 'recovery'): SeenItem[] => asSeenBy([...this.items.values()], { kind });

  by(index: number) {
    const { id: configId, epoch } = this.membership.current;
    return { configId, epoch, index, generation: 1 };
  }

  changeTerms(changes: object, guardians = QUORUM, number = (this.membership.terms?.number ?? 0) + 1): this {
    const policies = { ...this.membership.signedPolicies, ...changes };
    const body: Unsigned = { configId: this.membership.current.id, number, name: '', policies };
    this.termsVotes.push(...guardians.map((index) => ({ vote: { by: this.by(index), body }, knownAt: this.now })));
    const isAgreed = this.termsVotes.filter(({ vote }) => vote.body.number === number).length >= QUORUM.length;
    return this.#enter(isAgreed ? this.membership.with({ terms: body }) : this.membership);
  }

  /** Guardian 6 replaces guardian 5. One signer's clock is far behind, and another's far ahead. */
  reshare({ afterTheft = false, policies = {}, size = this.membership.size } = {}): this {
    const { current, chain } = this.membership;
    const epoch = current.epoch + 1;
    const config: Unsigned = {
      ...{ ...current, epoch, size, id: `config ${epoch}`, statement: { body: { afterTheft } } },
      guardians: [1, 2, 3, 4, 6].map((index) => ({ index })),
      policies: { ...this.membership.signedPolicies, ...policies },
    };
    const certificate: Unsigned = { proof: [2 * START, 1, this.now].map(statementAt) };
    const key = JSON.stringify([epoch, this.now, afterTheft, size, config.policies]);
    if (!this.#configs.has(key)) this.#configs.set(key, { config, certificate });
    return this.#enter(new Membership({ chain: [...chain, this.#configs.get(key)] }));
  }

  #enter(membership: Membership): this {
    const formerPolicies = formerPoliciesOf(membership, this.termsVotes.toReversed());
    this.membership = membership.with({ own: { ...membership.own, formerPolicies } });
    return this;
  }

  claimCount = 0;
  claim(kind: ClaimKind = 'recovery', continues: Claim | null = null): Claim {
    return new Claim(this, `claim ${++this.claimCount}`, kind, continues);
  }

  /** An inheritance claim with a certificate for every item, of which the owner was warned. */
  heirs = (continues: Claim | null = null) => this.claim('inheritance', continues).approve().match().warn();
}

export class Claim {
  readonly openedAt: number;
  readonly votes: KnownVote[] = [];
  readonly vetoes: OwnerAct[] = [];
  readonly vouches: Unsigned[] = [];
  readonly matches: Unsigned[] = [];
  readonly backupMatches: BackupMatch[] = [];
  readonly certified: Unsigned[] = [];
  readonly holds: Unsigned[] = [];
  readonly overrides: Unsigned[] = [];
  readonly revocations: Unsigned[] = [];
  readonly warnedAt = new Map<string, number>();
  /** Replaces fields of the record. */
  changes: Partial<ClaimRecord> = {};

  constructor(
    readonly story: Story,
    readonly claimId: string,
    readonly kind: ClaimKind,
    readonly continues: Claim | null,
  ) {
    this.openedAt = story.now;
  }

  approve(guardians = QUORUM, decision = 'approve'): this {
    const { story, claimId } = this;
    for (const guardian of guardians) {
      const date = new Date(story.diedAt ?? this.openedAt).toISOString().slice(0, 10);
      const body = { issuedAt: story.now, ...(this.kind === 'inheritance' && { death: { check: 'register', date } }) };
      const statement = { id: `vote ${this.votes.length}`, by: story.by(guardian), body };
      const vote: Unsigned = { decision, guardian, claimId, by: story.by(guardian), statement };
      this.votes.push({ vote, knownAt: story.now });
    }
    return this.#certify();
  }

  reject = (...guardians: number[]) => this.approve(guardians, 'reject');

  match(guardians = QUORUM, ids = [...this.story.items.keys()], executorDigest = 'notary'): this {
    const backups = ids.map((backupId) => ({ backupId, persons: [{ personId: this.claimId, executorDigest }] }));
    const seen = ['death', 'identity', 'appointment'].map((kind) => ({ kind }));
    for (const index of guardians) {
      const body = { number: this.matches.length, issuedAt: this.story.now, seen, backups };
      this.matches.push({ id: `match ${body.number}`, by: this.story.by(index), body });
    }
    return this.#certify();
  }

  matchBackup(
    backupId: string,
    ground: BackupMatch['ground'] = 'kit',
    guardians = QUORUM,
    lostAt: number | null = null,
  ): this {
    const { story, claimId } = this;
    const item = story.items.get(backupId);
    const signed = guardians.map((index) => ({ claimId, lostAt, issuedAt: story.now, by: { index } }));
    if (item !== undefined) item.matches = [...(item.matches ?? []), ...signed];
    for (const index of guardians)
      this.backupMatches.push({
        backupId,
        ground,
        lostAt,
        by: story.by(index),
        issuedAt: story.now,
        knownAt: story.now,
      });
    return this.#certify();
  }

  /** Three nodes sign when they see a certificate of other votes than before. */
  #certify(): this {
    if (this.matches.length === 0) return this;
    for (const { backupId, state } of this.derive().versions) {
      const votes = state.certificate?.approvals.map(({ statement }) => statement.id);
      const isSigned = this.certified.some(({ body }) => body.backupId === backupId && `${body.votes}` === `${votes}`);
      if (votes === undefined || isSigned) continue;
      const body = { backupId, votes, at: this.story.now };
      this.certified.push(...QUORUM.map((index) => ({ by: this.story.by(index), body })));
    }
    return this;
  }

  warn(ids = [...this.story.items.keys()]): this {
    for (const id of ids) this.warnedAt.set(id, this.story.now);
    return this;
  }

  veto(id: string): this {
    this.vetoes.push(this.story.checkIn(id).act(id));
    return this;
  }

  /** Guardians sign that a key has been in the wrong hands since a time. */
  override(ownerKey: string, since: number, ids = [...this.story.items.keys()], guardians = QUORUM): this {
    const { story } = this;
    const statement = { body: { type: 'dated-override', since, issuedAt: story.now, needsChoice: story.needsChoice } };
    for (const backupId of ids)
      for (const guardian of guardians)
        this.overrides.push({ guardian, backupId, ownerKey, statement, by: story.by(guardian), knownAt: story.now });
    return this.settle();
  }

  /** Guardians revoke this claim's override of a key, or move its date later. */
  revoke(ownerKey = 'phone', since?: number, guardians = QUORUM): this {
    const { story } = this;
    const body = { ownerKey, since, issuedAt: story.now };
    for (const index of guardians)
      this.revocations.push({ statement: { by: story.by(index), body }, knownAt: story.now });
    return this.settle();
  }

  /** Derives this claim's overrides again, and certifies what has become possible. */
  settle(): this {
    const { story, claimId } = this;
    const found = datedOverridesOf(this, story.membership);
    for (const item of story.items.values()) {
      const own = found.filter(({ backupId }) => backupId === item.backupId);
      item.overrides = item.overrides.filter((each) => each.claimId !== claimId);
      item.overrides.push(...own);
    }
    return this.#certify();
  }

  /** @param by - guardians' indexes, or who else signs */
  open(manifestId: string, by: readonly (number | 'self' | 'claimant')[] = ['self']): this {
    const { story, claimId } = this;
    for (const each of by) {
      const signer: Unsigned = typeof each === 'number' ? story.by(each) : each;
      story.releases.push({ claimId, manifestId, by: signer, notBefore: story.now });
    }
    return this;
  }

  get record(): ClaimRecord {
    const { story, claimId, kind, openedAt, votes, vetoes, matches, certified, holds, warnedAt } = this;
    const matchedAt = new Map<string, number>(matches.map(({ id, body, knownAt }) => [id, knownAt ?? body.issuedAt]));
    const continues = this.continues && { claim: this.continues.record, isSamePerson: true };
    const heirs = { matches, matchedAt, certified, holds, warnedAt, bouncedAt: story.bouncedAt, continues };
    return {
      claimId,
      kind,
      openedAt,
      votes,
      vetoes,
      backupMatches: this.backupMatches,
      admittedAt: openedAt,
      isWithdrawn: false,
      stored: { status: 'open', expiresAt: 0 },
      ballots: ballotsOf(votes, this.vouches, story.membership),
      releases: story.releases.filter((each) => each.claimId === claimId),
      covers: new Set([...story.items.values()].flatMap(({ versions }) => versions.map((each) => each.manifestId))),
      heirs: claimRules(kind).isForHeirs ? heirs : undefined,
      ...this.changes,
    };
  }

  derive(record = this.record): DerivedClaim {
    const { membership, self, now } = this.story;
    const items = [...this.story.items.values()];
    return deriveClaim(record, { items }, { membership, self: self as Unsigned, now });
  }

  version = (manifestId: string): ClaimedVersion =>
    this.derive().versions.find((each) => each.manifestId === manifestId)!;

  /** For each version, the day on which it opens or has opened to this claim, or else the code of the refusal. */
  outlook(): Record<string, number | string> {
    const { record } = this;
    const { state, versions } = this.derive(record);
    const { claimId, kind, ballots, stored } = record;
    const { status } = stored;
    const outlookOf = ({ state: backup, isClaimable, vetoedBy }: ClaimedVersion) => {
      const isVetoed = vetoedBy.length > 0;
      const facts = { claimId, kind, ballots, isPractice: false, status, state, backup, isClaimable, isVetoed };
      const verdict = releaseDecision(facts, this.story.now);
      if (!verdict.allowed && !['DELAY_NOT_OVER', 'OWNER_NOT_SILENT', 'HELD'].includes(verdict.code))
        return verdict.code;
      if (verdict.allowed !== this.story.now >= backup.releasableAt!) throw new Error('the date shown is not enforced');
      return (backup.releasableAt! - START) / DAY;
    };
    return Object.fromEntries(versions.map((version) => [version.manifestId, outlookOf(version)]));
  }
}
