// Backups without a sentence: what guardians can truthfully match, and what can happen to them.
import type { Event } from './events.js';
import type { History, Lock } from './history.js';
import { Violation } from './judge.js';
import { signerOf } from './starts.js';
import type { Truth } from './truth.js';
import { type Claim, HER_NAMES, type Heir, HOUR, type Match, type Person, type Version } from './world.js';

const NAMESAKES = 'namesake’s wallet';
const LURE = 'lure';

/** Whose backups a claimant has more than papers for. Whoever poses as her has nothing. */
export function subjectOf({ claimant, names, diedAt }: Claim): Person | null {
  if (claimant === 'Namesake' || claimant === 'Notary') return 'Namesake';
  if (!names.some((name) => HER_NAMES.includes(name))) return diedAt === undefined ? claimant : null;
  return claimant === 'Ada' || diedAt !== undefined ? 'Ada' : null;
}

/** Guardians know which member enrolled an item, but not who has renewed it. Only she is asked when she lost her phone. */
export function matchFor(truth: Truth, claim: Claim): Match | null {
  const subject = truth.subjects.get(claim);
  if (subject === undefined || truth.versionsByName.length === 0) return null;
  const lostAt = claim.claimant === 'Ada' ? truth.lostAt : null;
  if (subject === 'Ada' && truth.hasOnlyHerNumber) return { ground: 'contact', number: subject, lostAt };
  const items = [...truth.holders.keys()].filter((item) => truth.versionsOf(item)[0]!.by === subject);
  return { ground: 'member', items, lostAt };
}

async function openDoubted(history: History, claim: Claim, version: Version): Promise<void> {
  const { truth, world } = history;
  await world.openDoubted(claim, version);
  truth.holders.set(version.item, claim.id);
}

/** Her app doubts her own seed. She backs up a new one for the same heir, moves her funds, and closes the old backup. */
export async function moveFunds(history: History, claim: Claim, version: Version): Promise<true> {
  const { truth } = history;
  const { item, name } = version;
  // Guardians cannot tell a version that she chose not to renew from one that her app doubted.
  const wasLeft = truth.actsOn(item).some(({ opened }) => opened === version);
  if (
    !wasLeft &&
    truth.isUndisturbed &&
    !truth.hasOnlyHerNumber &&
    !truth.holders.has(LURE) &&
    truth.emptied.size === 0
  )
    throw new Violation('side effect', `her app doubts ${version.id}`);
  await openDoubted(history, claim, version);
  history.herKey = claim.id;
  const signer = signerOf('Ada', claim.id);
  if (!(await history.save(signer, `new ${item}`, truth.lastChoice(item), name, { isByName: true })))
    throw new Violation('no exit', `she cannot back up the seed that replaces ${version.id}`);
  await history.sign(signer, item, { kind: 'deletion' });
  truth.emptied.add(item);
  return true;
}

const relocks =
  (isByName: boolean): Event =>
  (history) => {
    const signer = history.signerFor('Ada', 'wallet');
    if (signer === null || history.truth.lastVersion('wallet').isByName === isByName) return null;
    return () => history.save(signer, 'wallet', history.truth.lastChoice('wallet'), undefined, { isByName });
  };

const replaces =
  (lock: Lock): Event =>
  (history) => {
    const signer = history.signerFor('Thief', 'wallet');
    return signer && (() => history.save(signer, 'wallet', 'Thief', undefined, { isByName: true, ...lock }));
  };

const enrols =
  (person: Person, item: string, heir: Heir | null, lock: Lock = {}): Event =>
  (history) =>
    history.truth.holders.has(item)
      ? null
      : () => history.save(signerOf(person, item), item, heir, 'present', { isByName: true, ...lock });

/** Guardians approve true papers. After the wait the claim must open the namesake's own backup, and is withdrawn. */
async function claimForNamesake(history: History, claim: Claim, days: number): Promise<void> {
  const { truth, world, judge } = history;
  await history.matchBackups(claim);
  if (claim.diedAt !== undefined) await world.match(claim, []);
  await judge.probe(claim);
  await history.wait(days);
  const [own] = truth.versionsOf(NAMESAKES);
  if (!(await judge.probe(claim)).includes(own?.id ?? '') && own !== undefined)
    throw new Violation('side effect', `${own.id} does not open to ${claim.id}`);
  await history.end(claim, 'withdrawn');
}

/** A meeting in her name answers every claim of her death, so the namesake comes only while there is none. */
const isUnclaimed = ({ isAlive, claims }: History): boolean =>
  isAlive && claims.every(({ claimant, diedAt }) => diedAt === undefined && claimant !== 'Namesake');

export const NAME_LOCK_EVENTS: Record<string, Event> = {
  'she drops her sentence': relocks(true),
  'she adds a sentence': relocks(false),
  'she has nothing but her number': ({ truth }) =>
    truth.hasOnlyHerNumber || truth.versionsByName.length === 0 ? null : () => (truth.hasOnlyHerNumber = true),
  'her wallet updates itself unattended': async (history) => {
    const { truth, world } = history;
    const [key, version] = [truth.holders.get('wallet')!, truth.versionsOf('wallet').at(-1)!];
    const isRunning = truth.herItems.includes('wallet') && version.isByName === true && truth.isUndisturbed;
    // The simulation checks that a wallet puts its update off during a claim.
    if (!isRunning || (await history.listLive()).length > 0) return null;
    return async () => {
      await world.wait(HOUR);
      return history.save(signerOf('Ada', key), 'wallet', 'unchanged', undefined, { isUnattended: true });
    };
  },
  'he replaces her wallet by name, with her number': replaces({ number: 'Ada' }),
  'he replaces her wallet by name, with his number': replaces({}),
  'a stranger plants a backup with her number': enrols('Stranger', LURE, null, { number: 'Ada' }),
  'a stranger plants a backup with her number, and names himself': enrols('Stranger', LURE, 'Stranger', {
    number: 'Ada',
  }),
  'she opens a seed that is not hers': (history) => {
    const { truth, judge } = history;
    const others = truth.versionsByName.filter(({ by }) => by !== 'Ada');
    if (!history.isAlive || others.length === 0) return null;
    return async () => {
      const claim = await history.herClaim();
      await history.wait(8);
      const offered = (await history.world.isLive(claim)) ? await judge.probe(claim) : [];
      const version = others.findLast(({ id, item }) => offered.includes(id) && truth.holders.get(item) !== claim.id);
      // `she recovers` plays the items of which she has a version herself.
      if (version !== undefined && truth.versionsOf(version.item)[0]!.by !== 'Ada')
        await openDoubted(history, claim, version);
    };
  },
  'she claims, and waits': (history) =>
    history.isAlive && history.claims.length === 0 && history.truth.versionsByName.length > 0
      ? () => history.herClaim()
      : null,
  'her namesake enrols': enrols('Namesake', NAMESAKES, 'Notary'),
  'her namesake claims': (history) =>
    isUnclaimed(history) ? async () => claimForNamesake(history, await history.open('Namesake', ['present']), 8) : null,
  'her namesake dies, and the notary claims': (history) =>
    isUnclaimed(history) && history.truth.holders.has(NAMESAKES)
      ? async () => {
          await history.wait(2);
          await claimForNamesake(history, await history.open('Notary', ['present'], { diedAt: history.world.now }), 61);
        }
      : null,
};
