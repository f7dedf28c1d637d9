/** A history of one owner and a claim on her, with what the promises expect of it (docs/promises.md). Times are days. */
import type { ClaimKind } from './votes/claim-rules.js';
import { DAY, QUORUM, START, Story, willFor, type Claim } from './story.fixture.js';

/** The time between two events. A power of two, so that sums are exact. */
const TICK = 1 / 64;
/** The silence that an item requires. The second item's outlasts even a doubled waiting period. */
const silenceOf = (item: string): number => (item === 'b' ? 75 : 30);
const DAYS = {
  recovery: { period: 1, shorter: 0, loosening: 7, wait: 8, override: 7, undecided: 30, ready: 30 },
  inheritance: { period: 30, shorter: 7, loosening: 30, wait: 36, override: 90, undecided: 180, ready: 90 },
};

export type Outlook = ReturnType<Claim['outlook']>;

interface Act {
  readonly key: string;
  readonly at: number;
}

/** The actions in a history. The expectations read only these fields, and never the records. */
export class History {
  readonly story = new Story();
  claim: Claim;
  days;
  readonly isHeirs: boolean;
  key = 'phone';
  approvers: number[] = [];
  approvedAt: number | null = null;
  /** From when the guardians have had time to decide. */
  askedAt = TICK;
  readonly versions: (Act & { item: string; name: string })[] = [];
  readonly vetoes: Act[] = [];
  readonly signs: Act[] = [];
  readonly overridden = new Map<string, number>();
  readonly matchedAt = new Map<string, number>();
  readonly warnedAt = new Map<string, number>();
  openedAt = Infinity;
  /** When any other claim first opened an item. */
  shortenedAt = Infinity;

  constructor(kind: ClaimKind, events: readonly string[] = []) {
    this.days = DAYS[kind];
    this.isHeirs = kind === 'inheritance';
    this.commit('a');
    this.claim = this.story.wait(TICK).claim(kind);
    for (const event of events) this.play(event);
  }

  play(event: string): this {
    this.story.wait(TICK);
    EVENTS[event]!.play(this);
    return this;
  }

  get today(): number {
    return (this.story.now - START) / DAY;
  }

  get items(): string[] {
    return [...new Set(this.versions.map(({ item }) => item))];
  }

  get canSign(): boolean {
    return !this.overridden.has(this.key);
  }

  sign(): Act {
    this.signs.push({ key: this.key, at: this.today });
    return this.signs.at(-1)!;
  }

  commit(item: string): void {
    const number = this.versions.filter((each) => each.item === item).length + 1;
    if (number > 1) this.story.renew(item);
    else this.story.enrol(item, this.key, willFor('notary', { silenceSeconds: silenceOf(item) * 86_400 }));
    this.versions.push({ item, name: `${item}${number}`, ...this.sign() });
  }

  /** For heirs, the owner died when the first claim opened. */
  stands = ({ key, at }: Act): boolean => !this.overridden.has(key) || (this.isHeirs && at <= TICK);

  /** The day on which a version opens, or null if it does not. `isOptional` if guardians may also refuse it. */
  expected(version: History['versions'][number]): { day: number; isOptional: boolean } | null {
    const { period, undecided, ready } = this.days;
    const siblings = this.versions.filter(({ item }) => item === version.item);
    const matchedAt = this.isHeirs ? this.matchedAt.get(version.item) : 0;
    // Promise 1: q guardians approved, and no failed renewal or new terms change a condition.
    if (this.approvedAt === null || matchedAt === undefined) return null;
    // Promise 3
    const enrolledAt = siblings[0]!.at;
    // An override lifts a veto only for the items that it names.
    if (this.vetoes.some((veto) => this.stands(veto) || enrolledAt > this.overridden.get(veto.key)!)) return null;
    // Promise 4
    if (version.at > this.openedAt || siblings.some((each) => each.at > version.at && this.stands(each))) return null;
    if (this.isHeirs && !this.stands(version) && siblings.some(this.stands)) return null;
    const certifiedAt = Math.max(this.approvedAt, matchedAt);
    // Promises 2 and 4
    const start = Math.max(
      certifiedAt,
      enrolledAt,
      ...siblings.filter((each) => each.at <= version.at && this.stands(each)).map(({ at }) => at),
    );
    const warnedAt = this.isHeirs ? (this.warnedAt.get(version.item) ?? Infinity) : start;
    const end = Math.max(start + period, Math.min(start + 2 * period, warnedAt + period));
    // Promise 5
    const silentAt = this.isHeirs ? this.signs.findLast(this.stands)!.at + silenceOf(version.item) : 0;
    const mayHaveExpired = certifiedAt > this.askedAt + undecided || this.today > certifiedAt + period + ready;
    return { day: Math.max(end, silentAt), isOptional: mayHaveExpired };
  }

  /** Describes each version that the derived state treats otherwise than promised. */
  violations(outlook: Outlook): string[] {
    return this.versions.flatMap((version) => {
      const [got, wanted] = [outlook[version.name], this.expected(version)];
      const isKept =
        wanted === null
          ? typeof got === 'string'
          : got === wanted.day || (wanted.isOptional && got === 'CLAIM_EXPIRED');
      return isKept ? [] : `${version.name}: expected ${wanted?.day ?? 'a refusal'}, got ${got}`;
    });
  }

  findReady() {
    return this.versions.findLast((version) => {
      const wanted = this.expected(version);
      return wanted !== null && !wanted.isOptional && wanted.day <= this.today;
    });
  }
}

/** `can` excludes events that guardians refuse, and repetitions that add nothing. */
export const EVENTS: Record<string, { can(h: History): boolean; play(h: History): unknown }> = {
  approve: {
    can: (h) => h.approvedAt === null,
    play(h) {
      h.approvers = h.approvers.length === 0 ? QUORUM : h.approvers;
      h.approvedAt = h.today;
      h.claim.approve(h.approvers);
    },
  },
  'approve by four': {
    can: (h) => h.approvers.length === 0,
    play(h) {
      h.approvers = [...QUORUM, 4];
      EVENTS.approve!.play(h);
    },
  },
  'withdraw one of four': {
    can: (h) => h.approvers.length === 4,
    play(h) {
      h.approvers = h.approvers.slice(1);
      h.claim.reject(1);
    },
  },
  match: {
    can: (h) => h.isHeirs && h.approvedAt !== null && h.matchedAt.size < h.items.length,
    play(h) {
      for (const item of h.items) h.matchedAt.set(item, h.matchedAt.get(item) ?? h.today);
      h.claim.match(h.approvers);
    },
  },
  'match before the approvals arrive': {
    can: (h) => h.isHeirs && h.approvers.length === 0,
    play(h) {
      h.approvers = QUORUM;
      EVENTS.match!.play(h);
    },
  },
  warn: {
    can: (h) => h.warnedAt.size < h.matchedAt.size,
    play(h) {
      const items = [...h.matchedAt.keys()].filter((item) => !h.warnedAt.has(item));
      for (const item of items) h.warnedAt.set(item, h.today);
      h.claim.warn(items);
    },
  },
  veto: {
    can: (h) => h.canSign && h.vetoes.every(({ key }) => key !== h.key),
    play: (h) => [h.vetoes.push(h.sign()), h.claim.veto('a')],
  },
  renew: { can: (h) => h.canSign, play: (h) => h.commit('a') },
  'fail to renew': {
    can: (h) => h.canSign,
    play: (h) => [h.sign(), h.story.stage('a', { recovery: { delaySeconds: 9 * 86_400 } })],
  },
  'add an item': { can: (h) => h.canSign, play: (h) => h.commit('abcdefghijkl'[h.items.length]!) },
  recover: {
    can: () => true,
    play(h) {
      h.key = `after ${h.key}`;
      h.sign();
      h.story.recover('a', h.key);
    },
  },
  open: {
    can: (h) => h.openedAt === Infinity && h.findReady() !== undefined,
    play(h) {
      h.claim.open(h.findReady()!.name);
      h.openedAt = h.today;
    },
  },
  override: {
    can: (h) => h.approvedAt !== null && (h.canSign || h.vetoes.some(h.stands)),
    play(h) {
      const { key } = h.vetoes.find(h.stands) ?? h;
      for (const item of h.items)
        h.story.undatedOverride(item, key, h.isHeirs ? START + TICK * DAY : null, h.days.override);
      h.overridden.set(key, h.today);
      h.story.wait(h.days.override);
    },
  },
  'change terms': {
    can: (h) => h.story.membership.policies.recoveryDelaySeconds > 0,
    play(h) {
      h.shortenedAt = h.today;
      h.story.changeTerms({ recoveryDelaySeconds: 0, inheritanceWaitingSeconds: 7 * 86_400 });
    },
  },
  reshare: { can: () => true, play: (h) => h.story.reshare() },
  'reshare for theft': {
    can: (h) => h.approvedAt !== null,
    play(h) {
      [h.approvedAt, h.askedAt] = [null, h.today];
      // The thief of a guardian's keys may have signed a match too.
      h.matchedAt.clear();
      h.story.reshare({ afterTheft: true });
    },
  },
  'claim again': {
    can: (h) => h.story.claimCount === 1,
    play(h) {
      h.claim = h.story.claim(h.claim.kind);
      Object.assign(h, { approvers: [], vetoes: [], matchedAt: new Map(), warnedAt: new Map() });
      [h.askedAt, h.openedAt] = [h.today, Infinity];
      if (h.today >= h.shortenedAt + h.days.loosening) h.days = { ...h.days, period: h.days.shorter };
      for (const event of h.isHeirs ? ['approve', 'match', 'warn'] : ['approve']) EVENTS[event]!.play(h);
    },
  },
  wait: { can: () => true, play: (h) => h.story.wait(h.days.wait) },
};
