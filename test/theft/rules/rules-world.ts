// The world of the pure rules: one guardian's unsigned records, and a device that behaves as the client does.
import * as rules from '@wardkeep/protocol/internal';
import type { InWorld } from '../search.js';
import type { Change, Claim, Ending, Heir, Match, Name, Recovery, Signer, Version, World } from '../world.js';
import './cheaper-arrays.js';
import { formOf, listTasks, override } from './cases.js';
import { editedPaths } from './edits.js';
import { MEMBERSHIP } from './federation.js';
import { Node } from './node.js';
import { heirOf, pathsFor, type StoredClaim, StoredItem, type Unsigned } from './records.js';

const STEP_MS = 1000;

class RulesWorld implements World {
  readonly #node = new Node();

  get now(): number {
    return this.#node.now;
  }

  wait = (ms: number) => this.#node.wait(ms);
  copyDevice(): void {}
  restoreGuardian(): void {}

  #stored = (claim: Claim): StoredClaim => this.#node.claims.get(claim)!;

  /** No two statements have the same time. */
  #step(): number {
    this.#node.touch();
    return (this.#node.now += STEP_MS);
  }

  sign({ person, key }: Signer, id: string, change: Change) {
    const node = this.#node;
    const known = node.findItem(id);
    const version = change.kind === 'version' ? change.version : null;
    const isFirst = version?.id === `${id} 1`;
    if (!isFirst && (known?.record.versions.length ?? 0) === 0) return null;
    if (node.locksOut(key, id) || (change.kind !== 'check-in' && node.refusesChange(key, id, version?.name)))
      return null;
    const item = known ?? new StoredItem(id, key);
    const { record } = item;
    if (change.kind === 'deletion') record.deletions.push(item.act(this.#step()));
    if (change.kind === 'check-in') record.otherActs.push(item.act(this.#step()));
    if (change.kind === 'conditions' || change.kind === 'addition' || change.kind === 'version') {
      const isWill = version?.isWill ?? this.#ownVersion(item).paths.recovery === undefined;
      if (version === null && this.#ownVersion(item).paths.inheritance === undefined) return null;
      const stored: Unsigned = record.policies.at(-1);
      const paths = editedPaths(stored, change, person, isWill);
      // As the client's `requireChosen`. The thief needs no client.
      if (paths === null || (person === 'Ada' && !isFirst && this.#findChoice(item) !== null)) return null;
      if (version === null) item.addPolicy(paths, true, this.#step());
      else item.commit(version, paths, this.#step());
      Object.assign(record.policies.at(-1)!.body, { contact: version?.number ?? person });
      if (isFirst) node.items.push(item);
    }
    return { heir: heirOf(record.policies.at(-1)) };
  }

  /** The version that the key in force made last, or else took over. */
  #ownVersion({ record }: StoredItem) {
    const taken = record.takeOvers.at(-1)?.manifestId;
    const made = record.versions.findLast(({ madeBy }) => madeBy === record.ownerKey);
    return made ?? record.versions.find(({ manifestId }) => manifestId === taken) ?? record.versions.at(-1)!;
  }

  #ownState(item: StoredItem) {
    const { manifestId } = this.#ownVersion(item);
    const state = this.#node.stateOf(item, 'recovery', item.names.get(manifestId));
    return { state, version: state.versions.find((each) => each.manifestId === manifestId)! };
  }

  #findChoice(item: StoredItem) {
    const claimId = item.record.takeOvers.at(-1)?.claimId;
    const claim = [...this.#node.claims.values()].find((each) => each.claim.id === claimId);
    if (claim === undefined) return null;
    const { state, version } = this.#ownState(item);
    const candidates = rules.candidatePolicies(state, version, claim.openedAt);
    return rules.findPolicyChoice(
      candidates.map((each) => ({ ...each, content: JSON.stringify(each.body.paths) })),
      version,
    );
  }

  choose({ key, person }: Signer, id: string, heir: Heir | null): boolean {
    const item = this.#node.findItem(id);
    if (item === undefined || item.record.versions.length === 0 || this.#node.refusesChange(key, id)) return false;
    if (this.#findChoice(item) === null) return false;
    item.addPolicy(pathsFor(heir, 'Ada', this.#ownVersion(item).paths.recovery === undefined), true, this.#step());
    Object.assign(item.record.policies.at(-1)!.body, { isChoice: true, contact: person });
    return true;
  }

  veto(_: Signer, id: string, claim: Claim): boolean {
    const item = this.#node.findItem(id)!;
    const act = item.act(this.#step());
    item.record.otherActs.push(act);
    this.#stored(claim).vetoes.push(act);
    return true;
  }

  open(claim: Claim, match: Match | null): void {
    this.#step();
    this.#node.open(claim);
    if (match !== null) this.matchBackups(claim, match);
  }

  matchBackups(claim: Claim, match: Match): void {
    const [node, stored] = [this.#node, this.#stored(claim)];
    const before = stored.backupMatches.length;
    for (const { record } of node.items.filter((item) => item.listUnder(claim.names).length > 0))
      if (record.versions.some(rules.isLockedByName) && this.#fits(record.backupId, stored, match)) {
        const known = stored.backupMatches.length;
        stored.matchBackup(record.backupId, match, this.now);
        const claimId = claim.id;
        record.matches = [
          ...(record.matches ?? []),
          ...stored.backupMatches.slice(known).map((each) => ({ ...each, claimId })),
        ];
      }
    if (stored.backupMatches.length > before) node.touch(stored);
  }

  #fits(id: string, { kind, claim }: StoredClaim, match: Match): boolean {
    if (match.ground === 'member') return match.items.includes(id);
    const state = this.#node.stateOf(this.#node.findItem(id)!, kind, claim.names[0]);
    const losses = rules.agreedLosses(
      this.#node.items.map(({ record }) => record),
      MEMBERSHIP,
    );
    return rules
      .policiesWithHerContact(state, match.lostAt, losses)
      .some(({ body }: Unsigned) => body.contact === match.number);
  }

  trusted = (claim: Claim): string[] =>
    this.#node
      .settle(this.#stored(claim))
      .versions.flatMap(({ byName, manifestId }) => (byName?.doubt === null ? manifestId : []));

  openDoubted(claim: Claim, version: Version): void {
    this.#takeOver(claim, version, claim.id);
  }

  match(claim: Claim, except: readonly string[]): void {
    const [node, stored] = [this.#node, this.#stored(claim)];
    const { versions, wills } = node.settle(stored);
    const shown = [...new Set((stored.kind === 'recovery' ? wills : versions).map(({ backupId }) => backupId))];
    const ids = shown.filter((id) => !except.includes(id));
    const before = stored.matches.length + stored.willMatches.length;
    if (stored.kind === 'inheritance') stored.match(ids, this.now);
    else for (const id of ids) stored.matchWill(id, node.findItem(id)!.record.ownerKey, this.now);
    if (stored.matches.length + stored.willMatches.length > before) node.touch(stored);
    node.settle(stored);
  }

  end(claim: Claim, how: Ending): void {
    const [stored, now] = [this.#stored(claim), this.#step()];
    if (how === 'withdrawn') stored.isWithdrawn = true;
    else stored.vote('reject', now, how === 'given up' ? rules.FIXED_REASONS['given-up'] : undefined);
    this.#node.settle(stored);
  }

  isLive = (claim: Claim): boolean => this.#node.isLive(this.#stored(claim));

  #takeOver(claim: Claim, { id, item }: Pick<Version, 'id' | 'item'>, key: string, isUnopened = false): StoredItem {
    const stored = this.#node.findItem(item)!;
    stored.takeOver(claim.id, id, key, isUnopened, this.#step());
    if (!isUnopened)
      this.#stored(claim).releases.push({ claimId: claim.id, manifestId: id, by: 'self', notBefore: this.now });
    return stored;
  }

  recover(claim: Claim, { version, heir, renewal }: Recovery) {
    if (!this.releasable(claim)[0]!.includes(version.id)) return null;
    const item = this.#takeOver(claim, version, claim.id);
    const wasAsked = this.choose({ person: 'Ada', device: claim.id, key: claim.id }, version.item, heir);
    const own = this.#ownState(item).version;
    const policy = wasAsked ? item.record.policies.at(-1)! : rules.findCarriedPolicy(own.policies, own.paths)!;
    if (renewal === null) item.addPolicy(policy.body.paths, true, this.#step());
    else item.commit(renewal, policy.body.paths, this.#step());
    return { heir: heirOf(policy), wasAsked };
  }

  handOver(claim: Claim, version: Version, key: string): void {
    this.#takeOver(claim, version, key);
  }

  takeWills(claim: Claim, wanted: readonly string[]): string[] {
    const { state, wills } = this.#node.settle(this.#stored(claim));
    const ready = wills
      .filter((will) => rules.willStatusOf(state, will, this.now) === 'ready')
      .filter(({ voidDeletedAt, backupId }) => voidDeletedAt === null || wanted.includes(backupId));
    for (const { manifestId: id, backupId: item } of ready) this.#takeOver(claim, { id, item }, claim.id, true);
    return ready.map(({ backupId }) => backupId);
  }

  tasks = (claim: Claim) => listTasks(this.#node, this.#stored(claim));
  isStopped(claim: Claim): boolean {
    const { versions, wills } = this.#node.settle(this.#stored(claim));
    return [...versions, ...wills].some(({ vetoedBy }) => vetoedBy.length > 0);
  }

  form = (claim: Claim, key: string, since: number) => formOf(this.#node, this.#stored(claim), key, since);
  override = (claim: Claim, key: string, since: number) => override(this.#node, this.#stored(claim), key, since);

  revoke(claim: Claim, key: string, since?: number): void {
    this.#stored(claim).revoke(key, since, this.#step());
    this.#node.deriveOverrides();
  }

  correctDeath(claim: Claim): void {
    this.#stored(claim).vote('approve', this.#step());
    this.#node.deriveOverrides();
  }

  erase(id: string, names: readonly Name[]): boolean {
    const item = this.#node.findItem(id);
    return item !== undefined && this.#node.erase(item, names);
  }

  #newcomersItems = (): StoredItem[] => this.#node.items.flatMap((item) => item.copyForNewcomer() ?? []);

  replaceGuardians(): void {
    this.#node.items = this.#newcomersItems();
    this.#step();
  }

  /** The second guardian has only just joined. It is asked only if it lacks something that an override names. */
  releasable(claim: Claim): string[][] {
    const [node, stored] = [this.#node, this.#stored(claim)];
    const listed = [...node.claims.values()].flatMap(({ overrides }) => overrides.map(({ backupId }) => backupId));
    const differs = node.items.some(({ record, names }) => {
      const retained = record.versions.map(({ manifestId }) => names.get(manifestId));
      return (
        listed.includes(record.backupId) &&
        [...names.values()].some((name) => name !== 'former' && !retained.includes(name))
      );
    });
    if (stored.hasExpired) return [[]];
    const views = [node.settle(stored), ...(differs ? [node.deriveOn(stored, this.#newcomersItems())] : [])];
    const { ballots } = stored.recordOn([]);
    const facts = { claimId: claim.id, kind: stored.kind, ballots, isPractice: false, status: stored.stored.status };
    return views.map(({ state, versions }) =>
      versions
        .filter(({ state: backup, isClaimable, vetoedBy }) => {
          const asked = { ...facts, state, backup, isClaimable, isVetoed: vetoedBy.length > 0 };
          return rules.releaseDecision(asked, this.now).allowed;
        })
        .map(({ manifestId }) => manifestId)
        .sort(),
    );
  }

  holds = ({ id, item }: Version): boolean =>
    this.#node.findItem(item)?.record.versions.some(({ manifestId }) => manifestId === id) === true;
}

export const inWorld: InWorld = (run) => run(new RulesWorld());
