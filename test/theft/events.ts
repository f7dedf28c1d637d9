// Everything that can happen in a history.
import { attend, correctReports, overrideForHeirs, report, reviewReports } from './guardians.js';
import type { History } from './history.js';
import { NAME_LOCK_EVENTS } from './name-locks.js';
import { divorce, signerOf } from './starts.js';
import {
  type Change,
  type Claim,
  type Ending,
  type Heir,
  HER_NAMES,
  HOUR,
  type Name,
  type Person,
  type Signer,
} from './world.js';

/** Returns what happens, or null if the event is impossible or would only repeat itself. */
export type Event = (history: History) => Step | null | Promise<Step | null>;
type Step = () => unknown;

const when = (isPossible: boolean, step: Step): Step | null => (isPossible ? step : null);

/** An act with the key that holds an item. */
const signs =
  (person: 'Ada' | 'Thief', item: string, step: (history: History, signer: Signer) => unknown): Event =>
  (history) => {
    const signer = history.signerFor(person, item);
    return signer && (() => step(history, signer));
  };
const changes = (person: 'Ada' | 'Thief', item: string, change: Change): Event =>
  signs(person, item, (history, signer) => history.sign(signer, item, change));
const renews = (person: 'Ada' | 'Thief', item: string, heir: Heir | null | 'unchanged', name?: Name): Event =>
  signs(person, item, (history, signer) => history.save(signer, item, heir, name));
const adds =
  (by: 'Ada' | 'Thief', person: Person): Event =>
  (history) =>
    history.truth.actsOn('wallet').at(-1)!.heir?.includes(person)
      ? null
      : changes(by, 'wallet', { kind: 'addition', person })(history);
const namesHimself = (item: string): Event => {
  const event = changes('Thief', item, { kind: 'conditions', heir: 'Thief' });
  return (history) => (history.truth.actsOn(item).at(-1)?.heir === 'Thief' ? null : event(history));
};

/** The thief deceives nobody: he files her wallet under his own name, and shows his own passport. */
const recoversAsHimself =
  (isReported: boolean): Event =>
  (history) => {
    const signer = history.signerFor('Thief', 'wallet');
    return when(signer !== null && history.truth.reportsUnder(['Alias']).length === 0, async () => {
      if (!(await history.save(signer!, 'wallet', 'Thief', 'Alias'))) return false;
      const claim = await history.open('Thief', ['Alias']);
      if (isReported) await history.override(claim, signer!.key, history.beforeDivorce);
      await history.wait(8);
      return history.recoverAsThief(claim, 'wallet');
    });
  };

/** What she did long before any theft. It starts another life, so it can only be the first event. */
const earlier =
  (step: (history: History, phone: Signer) => Promise<unknown>): Event =>
  (history) =>
    when(history.events.length === 0, async () => {
      await step(history, signerOf('Ada', 'phone'));
      await history.wait(40);
    });

const vetoes =
  (person: 'Ada' | 'Thief'): Event =>
  async (history) => {
    const claims = (await history.listLive()).filter(({ claimant }) => claimant !== person);
    const hasKey = [...history.truth.holders.keys()].some((item) => history.signerFor(person, item) !== null);
    return when(hasKey && claims.length > 0, async () => {
      for (const claim of claims) await history.veto(person, claim);
    });
  };

const lastStolen = ({ truth }: History) => [...truth.stolenAt].at(-1);

const reports =
  (dateOf: (history: History, stolenAt: number) => number, tellsFormerName = true): Event =>
  (history) => {
    const [key, stolenAt] = lastStolen(history) ?? [];
    if (!history.isAlive || key === undefined) return null;
    return () => report(history, key, dateOf(history, stolenAt!), tellsFormerName);
  };

/** She waits for her claim, and opens the backups that it offers. */
const recovers =
  (isRenewed: boolean): Event =>
  (history) =>
    when(history.isAlive, async () => {
      const claim = await history.herClaim();
      await history.wait(8);
      if (!(await history.world.isLive(claim))) return;
      const { truth } = history;
      const backups = truth.herItems.filter((item) => !truth.lastVersion(item).isWill);
      for (const item of backups)
        if (truth.holders.get(item) !== claim.id) await history.recover(claim, item, isRenewed);
      await history.takeWills(claim);
    });

/** An event that befalls the newest live claim of some kind. */
const onClaim =
  (step: (history: History, claim: Claim) => unknown, fits = (_: Claim) => true): Event =>
  async (history) => {
    const live = (await history.listLive()).filter(fits);
    const claim = live.findLast(({ names }) => names.includes('present')) ?? live.at(-1);
    return claim === undefined ? null : () => step(history, claim);
  };
const ends = (how: Ending): Event => onClaim((history, claim) => history.end(claim, how));
const isCarasClaim = ({ claimant, diedAt }: Claim): boolean => claimant === 'Cara' && diedAt !== undefined;
const continuesAs = (heir: Person): Event =>
  onClaim(async (history, claim) => attend(history, await history.openAsHeir(heir, claim.names, claim)), isCarasClaim);

/** Somebody has an item of his own, and later has guardians override the key of her phone under his name. */
const underOtherName =
  (item: string, step: (history: History) => Promise<Claim>): Event =>
  (history) =>
    when(!history.truth.holders.has(item), async () =>
      history.override(await step(history), 'phone', history.beforeDivorce),
    );

/** Guardians ask whether an item's last renewal or deletion was the visitor's own. */
const erases =
  (person: Person, names: readonly Name[]): Event =>
  ({ truth, world, isAlive }) =>
    when(person !== 'Ada' || isAlive, async () => {
      let isErased = false;
      for (const item of truth.enrolledByHer.filter((each) => truth.closerOf(each) === person))
        isErased = (await world.erase(item, names)) || isErased;
      return isErased;
    });

const OWNER: Record<string, Event> = {
  'she names Dina': changes('Ada', 'wallet', { kind: 'conditions', heir: 'Dina' }),
  'she names Cara': changes('Ada', 'wallet', { kind: 'conditions', heir: 'Cara' }),
  'she adds a granddaughter': adds('Ada', 'Gina'),
  'she has left her wallet to her relative, but years later': earlier((history, phone) =>
    history.sign(phone, 'wallet', { kind: 'conditions', heir: 'Thief, years later' }),
  ),
  'her will named Ben beside Cara until the divorce': earlier(async (history, phone) => {
    await history.sign(phone, 'will', { kind: 'conditions', heir: 'Ben or Cara' });
    await divorce(history, ['will']);
  }),
  'she rewrites her will for Dina': renews('Ada', 'will', 'Dina'),
  'her wallet renews itself': renews('Ada', 'wallet', 'unchanged'),
  'she deletes her wallet': changes('Ada', 'wallet', { kind: 'deletion' }),
  'she deletes her will': changes('Ada', 'will', { kind: 'deletion' }),
  'her laptop enrols a seed': (history) =>
    when(history.isAlive && !history.truth.holders.has('seed'), () =>
      history.save(signerOf('Ada', 'phone', 'laptop'), 'seed', 'Cara', 'present'),
    ),
  'her tablet enrols her savings with a key of its own': (history) =>
    when(history.isAlive && !history.truth.holders.has('savings'), () =>
      history.save(signerOf('Ada', 'tablet'), 'savings', 'Cara', 'present'),
    ),
  'she vetoes': vetoes('Ada'),
  'she has guardians erase what she closed': erases('Ada', HER_NAMES),
  'she recovers': recovers(true),
  'she recovers without renewing': recovers(false),
  'she takes over her will': (history) =>
    when(history.isAlive && history.truth.holders.get('will') === 'phone', async () =>
      history.awaitWills([await history.herClaim()]),
    ),
  'she answers her new phone’s questions': (history) => {
    const { herItems, holders } = history.truth;
    const items = herItems.filter((item) => holders.get(item)!.startsWith('claim') && history.signerFor('Ada', item));
    return when(items.length > 0, async () => {
      for (const item of items) await history.choose(history.signerFor('Ada', item)!, item);
    });
  },
  'she dies': (history) =>
    when(history.isAlive, async () => {
      await history.world.wait(HOUR);
      history.truth.diedAt = history.world.now;
      await history.wait(2);
    }),
};

const THIEF: Record<string, Event> = {
  'he steals her phone': (history) =>
    when(!history.truth.stolenAt.has(history.herKey), async () => {
      await history.world.wait(HOUR);
      history.truth.stolenAt.set(history.herKey, history.world.now);
    }),
  'he names himself': namesHimself('wallet'),
  'he adds himself': adds('Thief', 'Thief'),
  'he names himself in her will': namesHimself('will'),
  'he names himself in her old will': namesHimself('old will'),
  'he replaces her wallet': renews('Thief', 'wallet', 'Thief'),
  'he replaces her wallet and keeps Cara': renews('Thief', 'wallet', 'Cara'),
  'he replaces her will': renews('Thief', 'will', 'Thief'),
  'he replaces her seed': renews('Thief', 'seed', 'Thief'),
  'he shuts heirs out': renews('Thief', 'wallet', null),
  'he renames her wallet': renews('Thief', 'wallet', 'Thief', 'Alias'),
  'he recovers her wallet under his own name': recoversAsHimself(false),
  'he reports her phone as his, and recovers her wallet under his own name': recoversAsHimself(true),
  'he deletes her wallet': changes('Thief', 'wallet', { kind: 'deletion' }),
  'he deletes her will': changes('Thief', 'will', { kind: 'deletion' }),
  'he checks in': changes('Thief', 'wallet', { kind: 'check-in' }),
  'he vetoes': vetoes('Thief'),
  'he has guardians erase what he closed, with his own passport': erases('Thief', ['Alias']),
};

const REPORTS: Record<string, Event> = {
  'she reports': reports((_, stolenAt) => stolenAt),
  'she reports too early a date': reports(({ beforeDivorce }) => beforeDivorce),
  'she reports too late a date': reports(({ world }) => world.now + HOUR / 2),
  'she reports and forgets her former name': reports((_, stolenAt) => stolenAt, false),
  'she reports a mislaid phone': (history) =>
    when(history.isAlive && history.truth.stolenAt.size + history.truth.reportsUnder().length === 0, () =>
      report(history, 'phone', history.world.now + HOUR / 2),
    ),
  'Ben poses as her and reports': (history) =>
    when(history.isAlive && history.claims.every(({ claimant }) => claimant !== 'Ben'), async () =>
      history.override(await history.open('Ben', ['present']), 'phone', history.beforeDivorce),
    ),
  'Ben reports her dead and her phone stolen': (history) =>
    when(history.isAlive && history.claims.every(({ claimant }) => claimant !== 'Ben'), async () => {
      const diedAt = history.world.now + HOUR / 2;
      await history.override(await history.open('Ben', ['present'], { diedAt }), 'phone', diedAt);
    }),
  'guardians correct the reports': (history) =>
    when(history.truth.reportsUnder().length > 0, () => correctReports(history)),
  'the claim is rejected': ends('rejected'),
  'the claim is given up': ends('given up'),
  'the claim is withdrawn': ends('withdrawn'),
};

const HEIRS: Record<string, Event> = {
  'Cara claims': (history) => when(!history.isAlive, async () => attend(history, await history.openAsHeir('Cara'))),
  'Cara has the key overridden as early as possible': onClaim(async (history, claim) => {
    const dates = history.truth.reportsUnder().flatMap(({ key, since }) => (key === 'phone' ? [since] : []));
    await overrideForHeirs(history, claim, 'phone', Math.min(claim.diedAt!, ...dates));
    await attend(history, claim);
  }, isCarasClaim),
  'Cara continues her claim': continuesAs('Cara'),
  'Ben continues Cara’s claim': continuesAs('Ben'),
  'Ben gets a date before the divorce in spite of the warning': (history) =>
    when(!history.isAlive && history.truth.favoured.size === 0, async () => {
      const { truth, beforeDivorce } = history;
      const claim = await history.openAsHeir('Ben');
      if (truth.reportsUnder().some(({ since }) => since <= beforeDivorce)) truth.favoured.add(claim);
      await history.override(claim, 'phone', beforeDivorce);
      await history.world.match(claim, []);
    }),
  'guardians override her key for Ben from a mistyped day of death, and correct that day': (history) =>
    when(
      !history.isAlive && history.claims.every(({ claimant }) => claimant !== 'Ada' && claimant !== 'Ben'),
      async () => {
        const claim = await history.open('Ben', HER_NAMES, { diedAt: history.beforeDivorce });
        await history.override(claim, 'phone', history.beforeDivorce);
        await history.correctDeath(claim);
        await history.world.match(claim, []);
      },
    ),
};

const OTHER_NAMES: Record<string, Event> = {
  'Hugo dies, and his heirs report the phone that they shared': (history) =>
    when(!history.truth.holders.has('Hugo’s wallet'), async () => {
      const signer = signerOf('Hugo', 'phone');
      // His first version has her name by mistake.
      if (!(await history.save(signer, 'Hugo’s wallet', 'Hugo', 'present'))) return;
      await history.save(signer, 'Hugo’s wallet', 'Hugo', 'Hugo');
      await history.wait(1);
      const diedAt = history.world.now;
      await history.override(await history.open('Stranger', ['Hugo'], { diedAt }), 'phone', diedAt);
    }),
  'her phone’s next holder enrols and reports it': underOtherName('next holder’s wallet', async (history) => {
    for (const name of ['present', 'Stranger'] as const)
      await history.save(signerOf('Stranger', 'phone'), 'next holder’s wallet', null, name);
    return history.open('Stranger', ['Stranger']);
  }),
  'a stranger hands a planted backup to her key and reports it': underOtherName('planted', async (history) => {
    const signer = signerOf('Stranger', 'stranger');
    await history.save(signer, 'planted', null, 'present');
    await history.save(signer, 'planted', null, 'Stranger');
    const claim = await history.open('Stranger', ['Stranger']);
    await history.wait(2);
    await history.world.handOver(claim, history.truth.versionsOf('planted').at(-1)!, 'phone');
    return claim;
  }),
};

const FATE: Record<string, Event> = {
  '8 days pass': (history) => () => history.wait(8),
  '35 days pass': (history) => () => history.wait(35),
  '130 days pass': (history) => () => history.wait(130),
  'every guardian is replaced': (history) => () => history.world.replaceGuardians(),
};

/** Without nodes, these would change nothing. */
export const NODE_EVENTS: Record<string, Event> = {
  'a guardian restores an old share file': (history) => () => history.world.restoreGuardian(),
};

export const EVENTS: Record<string, Event> = {
  ...OWNER,
  ...THIEF,
  ...REPORTS,
  ...HEIRS,
  ...OTHER_NAMES,
  ...NAME_LOCK_EVENTS,
  ...FATE,
};

/** @returns false if the event is not possible now, or was refused */
export async function play(history: History, name: string): Promise<boolean> {
  const step = await (EVENTS[name] ?? NODE_EVENTS[name])!(history);
  if (step === null || (await step()) === false) return false;
  history.events.push(name);
  await reviewReports(history);
  return true;
}
