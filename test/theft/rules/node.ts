// What a node does around the rules: it loads records, stores how claims end, and erases.
import * as rules from '@wardkeep/protocol/internal';
import type { Claim, Name } from '../world.js';
import { FOUNDED_AT, MEMBERSHIP as membership } from './federation.js';
import { StoredClaim, type StoredItem, type Unsigned } from './records.js';

export class Node {
  now = FOUNDED_AT;
  items: StoredItem[] = [];
  readonly claims = new Map<Claim, StoredClaim>();
  readonly #derived = new Map<StoredClaim, rules.DerivedClaim>();
  /** What the claims of one kind and some names have in common, as nodes share it between them. */
  readonly #identities = new Map<string, rules.IdentityRecord>();
  dated: rules.ClaimOverride[] = [];

  findItem = (id: string): StoredItem | undefined => this.items.find(({ record }) => record.backupId === id);

  /** Call it after each change of the records. */
  touch(claim?: StoredClaim): void {
    if (claim !== undefined) return void this.#derived.delete(claim);
    this.#derived.clear();
    this.#identities.clear();
  }

  /** Call it after an override or a revocation. */
  deriveOverrides(): void {
    this.dated = [...this.claims.values()]
      .filter(({ overrides }) => overrides.length > 0)
      .flatMap((each) => rules.datedOverridesOf({ ...each, claimId: each.claim.id }, membership));
    this.touch();
  }

  /** The items that are or were under some names. */
  load(names: readonly Name[], items = this.items): rules.ItemRecord[] {
    const isElsewhere = ({ claimId }: rules.KeyOverride): boolean =>
      [...this.claims.keys()].some((claim) => claim.id === claimId && !names.includes(claim.names[0]!));
    return items
      .filter((item) => item.wasUnder(names))
      .map((item) => ({
        otherNames: new Set([...item.names].flatMap(([id, name]) => (names.includes(name) ? [] : id))),
        ...item.record,
        overrides: rules.markOtherNames(
          this.dated.filter(({ backupId }) => backupId === item.record.backupId),
          isElsewhere,
        ),
      }));
  }

  stateOf(item: StoredItem, kind: rules.ClaimKind, name = [...item.names.values()].at(-1)!): rules.ItemState {
    const states = rules.deriveOwners(this.load([name]), { kind }, this.now).flatMap(({ items }) => items);
    return states.find(({ record }) => record.backupId === item.record.backupId)!;
  }

  #identityFor({ kind, claim: { names } }: StoredClaim): rules.IdentityRecord {
    const id = [this.now, kind, ...names].join();
    if (!this.#identities.has(id)) {
      const items = this.load(names);
      const owners = rules.deriveOwners(items, { kind, claimIds: [] }, this.now);
      this.#identities.set(id, { items, owners });
    }
    return this.#identities.get(id)!;
  }

  deriveOn(claim: StoredClaim, items: StoredItem[]): rules.DerivedClaim {
    const identity = items === this.items ? this.#identityFor(claim) : { items: this.load(claim.claim.names, items) };
    return rules.deriveClaim(claim.recordOn(items), identity, { membership, self: 1 as Unsigned, now: this.now });
  }

  /** Derives a claim, certifies what has become possible, and stores its status. */
  settle(claim: StoredClaim): rules.DerivedClaim {
    const known = this.#derived.get(claim);
    if (known !== undefined) return known;
    const derived = this.deriveOn(claim, this.items);
    const certified = derived.versions.filter(({ state }) => state.heirs !== undefined && state.certificate !== null);
    const isOutdated = certified.filter(({ backupId }) => claim.certify(backupId, this.now)).length > 0;
    const { status, expiresAt } = derived.state;
    if (!rules.isFinalClaimStatus(claim.stored.status) || (status === 'released' && claim.stored.status === status))
      claim.stored = { status, expiresAt };
    if (!isOutdated) this.#derived.set(claim, derived);
    return derived;
  }

  isLive(claim: StoredClaim): boolean {
    if (claim.isWithdrawn || claim.votes.at(-1).vote.decision === 'reject') return false;
    return this.now <= claim.stored.expiresAt || (!claim.hasExpired && this.now <= this.settle(claim).state.expiresAt);
  }

  wait(ms: number): void {
    this.now += ms;
    this.touch();
    for (const claim of this.claims.values()) {
      if (claim.hasExpired || this.now <= claim.stored.expiresAt) continue;
      // The stored expiry may be out of date, so it is derived for the last moment that it allowed.
      const [now, then] = [this.now, Math.max(claim.stored.expiresAt, this.now - ms)];
      this.now = then;
      this.settle(claim);
      this.now = now;
      this.touch(claim);
      claim.hasExpired = claim.stored.expiresAt < now;
      if (claim.hasExpired && !rules.isFinalClaimStatus(claim.stored.status))
        claim.stored = { ...claim.stored, status: 'expired' };
    }
  }

  /** Guardians sign for an item's closed versions under some names, and every successor is in their copies. */
  erase(item: StoredItem, names: readonly Name[]): boolean {
    const { record } = item;
    const nameOf = ({ manifestId }: rules.VersionRecord): Name => item.names.get(manifestId)!;
    const retained = [...new Set(record.versions.map(nameOf))];
    const views = retained.map((name) => this.stateOf(item, 'recovery', name).record);
    const claims = [...this.claims.values()].filter(({ claim }) => claim.names.some((name) => retained.includes(name)));
    if (views.some(rules.isInDoubt) || claims.some((claim) => this.isLive(claim))) return false;
    const whole = { ...record, overrides: views.flatMap(({ overrides }) => overrides) };
    const staying: rules.VersionRecord[] = [];
    for (const version of record.versions) {
      const isWanted = names.includes(nameOf(version)) && rules.closedAt(record, version) !== null;
      if (!isWanted || rules.isEvidence(whole, version, staying)) staying.push(version);
    }
    record.versions = staying;
    this.touch();
    return staying.length < whole.versions.length;
  }

  /** Whether the node refuses a key's change of an item, which may give it a name. */
  refusesChange(key: string, backupId: string, name?: Name): boolean {
    const item = this.findItem(backupId);
    const retained = item?.record.versions.map(({ manifestId }) => item.names.get(manifestId)!) ?? [];
    const names = new Set([...retained, ...(name === undefined ? [] : [name])]);
    return this.dated.length > 0 && [...names].some((each) => rules.isKeyReported(this.load([each]), key, backupId));
  }

  /** Whether the node refuses all that a key signs for an item, except vetoes. */
  locksOut(key: string, id: string): boolean {
    return [...this.claims.values()].some(
      ({ claim, stored, votes }) =>
        rules.locksKeyOut({ status: stored.status, votes }) &&
        this.dated
          .filter(({ claimId, backupId, ownerKey }) => claimId === claim.id && backupId === id && ownerKey === key)
          .some((each) => rules.isStanding(each) && each.effectiveAt <= this.now),
    );
  }

  open(claim: Claim): void {
    const earlier = claim.continues === undefined ? null : this.claims.get(claim.continues)!;
    const stored = new StoredClaim(claim, this.now, earlier);
    this.claims.set(claim, stored);
    if (claim.diedAt !== undefined) return;
    // Nodes reject the claims of her death once they have met her, and revoke their overrides.
    for (const death of this.claims.values()) {
      if (death.kind === 'recovery' || !death.claim.names.includes(claim.names[0]!)) continue;
      if (death.stored.expiresAt >= this.now) death.vote('reject', this.now);
      for (const key of new Set(death.overrides.map(({ ownerKey }) => ownerKey)))
        death.revoke(key, undefined, this.now);
      this.deriveOverrides();
      this.settle(death);
    }
  }
}
