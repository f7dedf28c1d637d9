/**
 * Histories that begin when a phone is stolen, with what the promises expect of them (docs/development/histories.md). The
 * owner has replaced Ben with Cara as the heir of item `a`, and her laptop holds item `b`. Times are days.
 */
import { findCarriedPolicy } from './conditions/carried-policy.js';
import { findSeenAlive, isRefuted } from './heirs/meetings.js';
import { versionsOf } from './owner/versions.js';
import { DAY, QUORUM, START, Story, willFor, type Claim, type Unsigned } from './story.fixture.js';
import type { ClaimKind } from './votes/claim-rules.js';

const TICK = 1 / 64;
const STOLEN_AT = 64;
const HERS = { ...willFor('cara'), recovery: { delaySeconds: 3 * 86_400 } };
const HIS = { ...willFor('thief'), recovery: { delaySeconds: 0 } };
const DAYS = {
  recovery: { period: 3, loosening: 7, override: 7, ready: 30 },
  inheritance: { period: 30, loosening: 30, override: 90, ready: 90 },
};

export const CLAIMANTS = ['owner', 'cara', 'ben', 'thief'] as const;

/** The actions in a history. The expectations read only these fields, and never the records. */
export class Theft {
  readonly story = new Story().enrol('a', 'phone', willFor('ben')).enrol('b', 'laptop', HERS);
  readonly kind: ClaimKind;
  claim!: Claim;
  openedAt = 0;
  pausedAt: number | null = null;
  isRefuted = false;
  readonly vetoed = new Set<string>();
  readonly makers = ['owner'];
  readonly overrides = new Map<ClaimKind, { claim: Claim; at: number }>();
  namedAt = Infinity;
  recoveredAt = Infinity;
  unblockedAt = 0;

  /** @param isDated - false if guardians sign `override` statements, which do not keep these promises */
  constructor(
    readonly claimant: (typeof CLAIMANTS)[number],
    events: readonly string[],
    readonly isDated = true,
  ) {
    this.kind = claimant === 'owner' ? 'recovery' : 'inheritance';
    this.story
      .wait(1)
      .change('a', HERS)
      .wait(STOLEN_AT - 1);
    this.openClaim();
    for (const event of events) {
      this.story.wait(TICK);
      THEFT_EVENTS[event]!.play(this);
      this.claim.settle();
    }
  }

  get today(): number {
    return (this.story.now - START) / DAY;
  }

  get canThiefSign(): boolean {
    return this.recoveredAt === Infinity && !this.isVoidFor('recovery') && !this.isVoidFor('inheritance');
  }

  isVoidFor = (kind: ClaimKind): boolean =>
    (this.overrides.get(kind)?.at ?? Infinity) + DAYS[kind].override <= this.today;

  openClaim(): void {
    this.claim = this.story.claim(this.kind).approve();
    if (this.kind === 'inheritance') this.claim.match(QUORUM, ['a', 'b'], this.claimant).warn();
    [this.openedAt, this.pausedAt, this.isRefuted] = [this.today, null, false];
    this.vetoed.clear();
  }

  override(kind: ClaimKind): void {
    const claim = this.story.claim(kind).approve();
    const since = START + STOLEN_AT * DAY;
    if (this.isDated) claim.override('phone', since, ['a']);
    else if (kind === this.kind)
      this.story.undatedOverride('a', 'phone', kind === 'recovery' ? null : since, DAYS[kind].override);
    this.overrides.set(kind, { claim, at: this.today });
  }

  end(kind: ClaimKind): void {
    if (
      this.overrides.delete(kind) &&
      this.overrides.size === 0 &&
      (this.namedAt < Infinity || this.makers.includes('thief'))
    )
      this.unblockedAt = this.today;
  }

  /** The first day on which a version may open, without a pause; null if it must not. */
  firstDay(name: string): number | null {
    const { claimant, kind, openedAt } = this;
    const { period, loosening, override } = DAYS[kind];
    if (this.isRefuted || claimant === 'ben') return null;
    if (name === 'b1') return this.vetoed.has('b') || claimant === 'thief' ? null : openedAt + period;
    const isVoid = this.isVoidFor(kind);
    // Promise 3
    if (this.vetoed.has('a') && !isVoid) return null;
    // Promises 4 and 6
    const [maker, ...later] = this.makers.slice(Number(name.slice(1)) - 1);
    if (later.some((each) => each === 'owner' || !isVoid)) return null;
    if (maker === 'thief' && this.overrides.size > 0 && claimant !== 'owner') return null;
    // Promise 1
    const bindsHis = this.namedAt < Infinity && !isVoid && this.recoveredAt + loosening > openedAt;
    const bindsHers = this.overrides.size > 0 || this.recoveredAt < Infinity || this.namedAt + loosening > openedAt;
    if ((claimant === 'cara' && bindsHis) || (claimant === 'thief' && bindsHers)) return null;
    // Promise 2
    const end = Math.max(openedAt, this.unblockedAt) + (claimant === 'owner' && !bindsHers ? 0 : period);
    const choiceAt = maker === 'thief' && claimant === 'owner' ? this.overrides.get(kind)?.at : undefined;
    return choiceAt === undefined ? end : Math.max(end, choiceAt + override);
  }

  violations(): string[] {
    const outlook = this.claim.outlook();
    const { period, ready } = DAYS[this.kind];
    const paused = (day: number) => (this.pausedAt === null ? day : Math.max(day, this.pausedAt) + 7);
    return ['b1', ...this.makers.map((_, at) => `a${at + 1}`)].flatMap((name) => {
      const [got, first] = [outlook[name], this.firstDay(name)];
      if (first === null) return typeof got === 'number' ? `${name}: expected a refusal, got ${got}` : [];
      if (got === 'CLAIM_EXPIRED' && this.today > this.openedAt + ready) return [];
      // Promise 7
      const last = paused(Math.max(first, this.today + period));
      return typeof got === 'number' && got >= paused(first) && got <= last
        ? []
        : `${name}: expected ${paused(first)}, got ${got}`;
    });
  }
}

const veto = (item: string) => (h: Theft) => [h.vetoed.add(item), h.claim.veto(item)];

const THEFT_EVENTS: Record<string, { can(h: Theft): boolean; play(h: Theft): unknown }> = {
  'he names himself': {
    can: (h) => h.canThiefSign && h.namedAt === Infinity,
    play: (h) => [(h.namedAt = h.today), h.story.change('a', HIS)],
  },
  'he renews': {
    can: (h) => h.canThiefSign,
    play: (h) => [(h.namedAt = Math.min(h.namedAt, h.today)), h.makers.push('thief'), h.story.renew('a', HIS)],
  },
  'he renews for her heir': {
    can: (h) => h.canThiefSign && h.namedAt === Infinity && h.makers.length === 1,
    play: (h) => [h.makers.push('thief'), h.story.renew('a', HERS)],
  },
  'he vetoes': { can: (h) => h.canThiefSign && !h.vetoed.has('a'), play: veto('a') },
  'her laptop vetoes': { can: (h) => !h.vetoed.has('b'), play: veto('b') },
  'override for her': { can: (h) => !h.overrides.has('recovery'), play: (h) => h.override('recovery') },
  'override for heirs': { can: (h) => !h.overrides.has('inheritance'), play: (h) => h.override('inheritance') },
  revoke: {
    can: (h) => h.overrides.size > 0,
    play(h) {
      const [kind, { claim }] = [...h.overrides][0]!;
      claim.revoke();
      h.end(kind);
    },
  },
  'she recovers': {
    can: (h) => h.overrides.has('recovery') && h.recoveredAt === Infinity,
    play(h) {
      const { policies, paths } = versionsOf(h.story.recordsFor('recovery')[0]!, h.story.now).at(-1)!;
      h.story.recover('a', 'new phone').renew('a', findCarriedPolicy(policies, paths)!.body.paths);
      h.makers.push('owner');
      h.recoveredAt = h.today;
    },
  },
  'meet her alive': {
    can: (h) => h.kind === 'inheritance' && !h.isRefuted,
    play(h) {
      const seen = findSeenAlive(h.story.claim().approve().record, [])!;
      const { size } = h.story.membership.current;
      for (const claim of [h.claim, h.overrides.get('inheritance')?.claim ?? []].flat()) {
        const { openedAt } = claim;
        claim
          .reject(...QUORUM.filter((self: Unsigned) => isRefuted({ openedAt, self, size, otherPersonBy: [] }, seen)))
          .settle();
      }
      h.isRefuted = true;
      h.end('inheritance');
    },
  },
  'pause without a key': {
    can: (h) => h.pausedAt === null,
    play: (h) => [(h.pausedAt = h.today), (h.claim.changes = { pausedAt: h.story.now })],
  },
  'claim from a new browser': { can: () => true, play: (h) => h.openClaim() },
  wait: { can: () => true, play: (h) => h.story.wait(h.kind === 'recovery' ? 8 : 46) },
};

/** Right after the theft, once his conditions have replaced hers, and once both overrides are in effect. */
export const THEFT_BEGINNINGS = [
  [],
  ['he names himself', 'wait', 'claim from a new browser'],
  ['he renews', 'he vetoes', 'override for her', 'override for heirs', 'wait', 'wait'],
];

/** Checks every continuation by up to `depth` events. Returns their number, and the shortest that fail. */
export function searchThefts(claimant: Theft['claimant'], beginning: readonly string[], depth: number, isDated = true) {
  const failures: string[] = [];
  let count = 0;
  let level = [beginning];
  for (let length = 0; length <= depth && failures.length === 0; length++) {
    count += level.length;
    level = level.flatMap((events) => {
      const history = new Theft(claimant, events, isDated);
      failures.push(...history.violations().map((failure) => `${events.join(', ')} → ${failure}`));
      return Object.entries(THEFT_EVENTS).flatMap(([event, { can }]) => (can(history) ? [[...events, event]] : []));
    });
  }
  return { count, failures };
}
