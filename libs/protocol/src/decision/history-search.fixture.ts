/** Visits every short history depth first, and checks it (docs/development/histories.md). */
import type { ClaimKind } from './votes/claim-rules.js';
import { EVENTS, type History, type Outlook } from './histories.fixture.js';
import { willFor } from './story.fixture.js';

export const ALL_EVENTS = Object.keys(EVENTS);
export const MAIN_EVENTS = [
  ...['approve', 'match', 'warn', 'veto', 'renew', 'add an item'],
  ...['recover', 'override', 'change terms', 'reshare', 'wait'],
];

/** Where histories begin: at a new claim, a waiting one, and one that is ready. */
export const BEGINNINGS: [ClaimKind, string[]][] = [
  ['recovery', []],
  ['inheritance', []],
  ['recovery', ['add an item', 'approve by four', 'wait']],
  ['inheritance', ['approve by four', 'match']],
  ['inheritance', ['add an item', 'approve', 'match', 'warn', 'wait']],
];

/** Returns a function that undoes whatever follows. Statements never change, so copies of their lists suffice. */
function checkpoint(history: History): () => void {
  const copy = (value: unknown) =>
    Array.isArray(value) ? value.slice() : value instanceof Map ? new Map(value) : value;
  const holders: object[] = [history, history.story, history.claim, ...history.story.items.values()];
  const saved = holders.map((holder) => ({
    holder: holder as Record<string, unknown>,
    fields: Object.entries(holder).map(([name, value]) => ({ name, value: copy(value) })),
  }));
  return () => {
    for (const { holder, fields } of saved)
      for (const { name, value } of fields) if (holder[name] !== value) holder[name] = copy(value);
  };
}

interface Visit {
  readonly history: History;
  readonly events: readonly string[];
  readonly outlook: Outlook;
  /** The outlook before the last event. */
  readonly before: Outlook;
}

/** Describes what is wrong after a history, and leaves it unchanged. */
export type Check = (visit: Visit) => string[];

/** Checks every continuation of a history by up to `depth` events. Returns their number, and one of the shortest that fail. */
export function search(history: History, alphabet: readonly string[], depth: number, check: Check) {
  const result = { count: 0, failures: [] as string[] };
  let longest = depth;
  const visit = (events: readonly string[], before?: Outlook): void => {
    const outlook = history.claim.outlook();
    const failures = check({ history, events, outlook, before: before ?? outlook });
    result.count++;
    if (failures.length > 0) {
      result.failures = failures.map((failure) => `${events.join(', ')} → ${failure}`);
      longest = events.length - 1;
    }
    if (events.length >= longest) return;
    const undo = checkpoint(history);
    for (const event of alphabet) {
      if (events.length >= longest || !EVENTS[event]!.can(history)) continue;
      history.play(event);
      visit([...events, event], outlook);
      undo();
    }
  };
  visit([]);
  return result;
}

/** Promises 1 to 5: each version opens on the expected day or not at all, and only time ends a wait. */
export const keepsPromises: Check = ({ history, events, outlook, before }) => {
  const isOpen = (day: Outlook[string] | undefined) => typeof day === 'number' && day <= history.today;
  const wasOpen = (name: string) => Object.keys(before).some((each) => each[0] === name[0] && isOpen(before[each]));
  // An override includes its delay.
  const mayOpen = history.days.period === 0 || events.at(-1) === 'override';
  const sudden = mayOpen ? [] : Object.keys(outlook).filter((name) => isOpen(outlook[name]) && !wasOpen(name));
  return [...history.violations(outlook), ...sudden.map((name) => `${name}: opened at once`)];
};

type Change = (history: History) => unknown;

/** Compares each version's outlook before and after a change. */
const comparing =
  (isKept: (before: Outlook[string], after: Outlook[string] | undefined) => boolean) =>
  (change: Change): Check =>
  ({ history, outlook }) => {
    const undo = checkpoint(history);
    change(history);
    const after = history.claim.outlook();
    undo();
    const changed = Object.keys(outlook).filter((name) => !isKept(outlook[name]!, after[name]));
    return changed.map((name) => `${name}: ${outlook[name]} became ${after[name]}`);
  };
const unchangedBy = comparing((before, after) => before === after);
const noEarlierAfter = comparing((before, after) => typeof after === 'string' || after! >= Number(before));
const refusedAfter = comparing((_, after) => typeof after === 'string');

const reordering =
  (reorder: (list: unknown[]) => unknown): Change =>
  ({ story, claim }) => {
    const items = [...story.items];
    reorder(items);
    story.items.clear();
    for (const [id, item] of items) story.items.set(id, item);
    for (const holder of [story, claim, ...story.items.values()])
      for (const list of Object.values(holder)) if (Array.isArray(list)) reorder(list);
  };

const LOOSER = { ...willFor('notary', { waitingSeconds: 7 * 86_400 }), recovery: { delaySeconds: 0 } };

/** Properties that are checked after each history. They need no expected dates. */
export const PROPERTIES: [string, Check][] = Object.entries({
  'is unchanged by reversing the statements, given their times': unchangedBy(reordering((list) => list.reverse())),
  'is unchanged by rotating the statements, given their times': unchangedBy(
    reordering((list) => list.push(...list.splice(0, 1))),
  ),
  'releases nothing earlier after a veto': noEarlierAfter(({ claim }) => claim.veto('a')),
  'releases nothing earlier after a rejection': noEarlierAfter(({ claim }) => claim.reject(2)),
  'releases nothing earlier after a check-in': noEarlierAfter(({ story }) => story.checkIn('a')),
  'releases nothing earlier after a deletion': noEarlierAfter(({ story }) => story.delete('a')),
  'releases nothing earlier after a hold': noEarlierAfter(({ story, claim }) =>
    claim.holds.push({ hold: { by: story.by(2) }, knownAt: story.now }),
  ),
  'releases nothing earlier after a bounce': noEarlierAfter(({ story }) => story.bouncedAt.set('a', story.now)),
  'releases nothing earlier after a stricter policy': noEarlierAfter(({ story }) =>
    story.change('a', { ...willFor('notary', { approvals: 4 }), recovery: { approvals: 4 } }),
  ),
  'releases nothing earlier after a looser policy and its delay': noEarlierAfter(({ story }) =>
    story.change('a', LOOSER).wait(30),
  ),
  'is unchanged by an approval and a match beyond the quorum': unchangedBy(
    ({ story, claim, approvedAt, matchedAt }) => {
      const last = [story.membership.current.guardians.at(-1)!.index];
      if (approvedAt !== null) claim.approve(last);
      if (matchedAt.size > 0) claim.match(last);
    },
  ),
  'is unchanged by a stranger who plants, vetoes, renews and recovers a backup': unchangedBy(({ story, claim }) => {
    story.enrol('z', 'stranger').recover('z', 'accomplice').renew('z');
    claim.veto('z');
  }),
  'releases nothing to a new claim with one approval too few': refusedAfter((history) => {
    history.claim = history.story.claim(history.claim.kind).approve([1, 2, 2]).match();
  }),
  'releases nothing to an unnamed heir, even if a guardian submits each staged policy as a change': refusedAfter(
    (history) => {
      const item = history.story.item('a');
      item.policies = item.policies.map((policy) => ({ ...policy, isChange: true }));
      history.claim = history.story.claim('inheritance').approve().match(undefined, undefined, 'stranger');
    },
  ),
});
