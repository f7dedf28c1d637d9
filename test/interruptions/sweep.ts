import { ClientError, dropEnrolment, enrol, readState, recover, resumeEnrolment } from '@wardkeep/client/internal';
import { fromUtf8 } from '@wardkeep/crypto/internal';
import type { Federation } from '../simulation/world/federation.js';
import { readPieces } from '../simulation/world/storage.js';
import { skip } from '../simulation/world/virtual-time.js';
import type { Circumstance } from './circumstances.js';
import type { Cut } from './connection.js';
import type { Operation, Prepared } from './operations.js';
import { attempt, Owner, settle } from './owner.js';
import { DUE_DAYS, HEIRS, memorableOf, type Wish } from './wish.js';

/** The person's next step after the interruption: at once, or for `resume-late` after 40 days. */
const SEQUELS = ['resume', 'resume-late', 'drop', 'abandon'] as const;

/** People who act at the same time. Every second that passes costs the nodes' background work. */
const AT_ONCE = 12;

interface Case extends Prepared {
  readonly name: string;
  readonly owner: Owner;
  readonly cut: Cut;
  readonly sequel: (typeof SEQUELS)[number];
  /** The states that agree with what the device has told its user. */
  allowed: readonly ('before' | 'after')[];
  /** The secret that each person got a year later. */
  readonly opened: string[];
  /** The manifests of the versions that they opened. */
  readonly current: Set<string>;
  readonly notes: string[];
}

/** Interrupts one operation in every way, each for another owner, so that the year has to pass only once. */
export class Sweep {
  #owners = 0;

  constructor(
    private readonly federation: Federation,
    private readonly operation: Operation,
  ) {}

  /** @param only - selects cases by their names */
  async run(circumstance: Circumstance, only: RegExp): Promise<{ cases: number; failures: string[] }> {
    const cases = await this.#prepareCases(only);
    await circumstance.during(this.federation, () => inGroups(cases, interrupt));
    const thatWill = (sequel: Case['sequel']): Case[] => cases.filter((each) => each.sequel === sequel);
    await inGroups(thatWill('resume'), resume);
    await inGroups(thatWill('drop'), drop);
    await pass(8, 23, 9);
    for (const guardian of this.federation.guardians.filter(({ isUp }) => !isUp)) {
      await this.federation.bringBack(guardian);
      await this.federation.untilCaughtUp(guardian);
    }
    await inGroups(thatWill('resume-late'), resume);
    await pass(1, 8, 31, 90, 194, 1);
    const held = await Promise.all(this.federation.guardians.map((each) => readPieces(each, 'share', new Set())));
    await claimAll(cases);
    return { cases: cases.length, failures: cases.flatMap((each) => this.#judge(each, held)) };
  }

  async #prepare(): Promise<Prepared & { owner: Owner }> {
    const owner = new Owner(this.federation, ++this.#owners);
    const device = await owner.connection.newDevice();
    const { before } = this.operation;
    if (before !== null)
      owner.backupId = (await enrol(device, { ...(await owner.requestFor(device, before)) })).backupId;
    return { owner, ...(await this.operation.prepare(owner, device)) };
  }

  async #prepareCases(only: RegExp): Promise<Case[]> {
    const trial = await this.#prepare();
    await settle();
    await pass(this.operation.waitDays ?? DUE_DAYS.owner);
    trial.owner.connection.reset();
    await trial.run();
    const rounds = [...trial.owner.connection.rounds];
    // Only an enrolment can be dropped.
    const sequels = SEQUELS.filter((sequel) => sequel !== 'drop' || rounds.some((round) => /enrolments/.test(round)));
    const plans = rounds
      .flatMap((round) => Array.from({ length: this.federation.size.n + 1 }, (_, reached) => ({ round, reached })))
      .flatMap((cut) =>
        sequels.map((sequel) => ({ cut, sequel, name: `${cut.round} reaches ${cut.reached}, ${sequel}` })),
      )
      .filter(({ name }) => only.test(name));
    const cases = await inGroups(plans, async (plan): Promise<Case> => {
      return {
        ...plan,
        ...(await this.#prepare()),
        allowed: ['before', 'after'],
        opened: [],
        current: new Set(),
        notes: [],
      };
    });
    await pass(this.operation.waitDays ?? DUE_DAYS.owner);
    return cases;
  }

  #judge(
    { name, owner, allowed, opened, current, notes }: Case,
    held: readonly ReadonlyMap<string, boolean>[],
  ): string[] {
    const expected = allowed.map((state) => describe(openingsOf(this.operation[state])));
    if (!expected.includes(describe(opened)))
      return [`${name}: ${describe(opened)}; expected: ${expected.join(', or ')} (${notes.join(', ')})`];
    const staged = [...owner.connection.manifestIds];
    const holders = staged.map((id) => held.filter((pieces) => pieces.has(id)).length);
    // Her first version stays even if it is closed, since no guardian has met her. Nothing stays of an abandoned attempt.
    const isKept = (id: string, at: number): boolean => current.has(id) || (at === 0 && this.operation.before !== null);
    const isWhole = staged.every((id, at) => holders[at] === (isKept(id, at) ? held.length : 0));
    return isWhole ? [] : [`${name}: its versions are held by ${holders.join(', ')} guardians (${notes.join(', ')})`];
  }
}

const describe = (openings: readonly string[]): string => openings.toSorted().join(' and ') || 'nobody gets anything';

function openingsOf(wish: Wish | null): string[] {
  if (wish === null) return [];
  return ['the owner', ...(wish.heir === null ? [] : [wish.heir])].map(
    (who) => `${who} gets the ${wish.secret} secret`,
  );
}

async function inGroups<T, R>(items: readonly T[], work: (item: T) => Promise<R>): Promise<R[]> {
  const results: R[] = [];
  for (let from = 0; from < items.length; from += AT_ONCE) {
    // Nodes limit new claims per minute.
    if (from > 0) skip(61_000);
    results.push(...(await Promise.all(items.slice(from, from + AT_ONCE).map(work))));
    await settle();
  }
  return results;
}

/** Every background job runs once after each span of days. */
async function pass(...spans: readonly number[]): Promise<void> {
  for (const days of spans) {
    skip(days * 86_400_000);
    await settle();
  }
}

/** If the device reports success, only the given state is allowed from then on. */
async function perform(each: Case, step: string, work: Promise<unknown>, state: 'before' | 'after'): Promise<void> {
  const outcome = await attempt(work);
  each.notes.push(`${step}: ${outcome instanceof ClientError ? outcome.code : 'done'}`);
  if (!(outcome instanceof ClientError)) each.allowed = [state];
  const { backups, enrolments } = await readState(each.device);
  each.owner.backupId ??= [...backups, ...enrolments][0]?.backupId;
}

async function interrupt(each: Case): Promise<void> {
  each.owner.connection.reset(each.cut);
  await perform(each, 'cut', each.run(), 'after');
  each.owner.connection.reset();
}

async function resume(each: Case): Promise<void> {
  const { enrolments } = await readState(each.device);
  if (enrolments.length > 0) await perform(each, 'resume', resumeEnrolment(each.device), 'after');
  else if (each.allowed.includes('before')) await perform(each, 'repeat', each.run(), 'after');
}

const drop = (each: Case): Promise<void> => perform(each, 'drop', dropEnrolment(each.device), 'before');

/** Both heirs claim, named or not, and then the owner, who tries the old memorable information and then the new. */
async function claimAll(cases: readonly Case[]): Promise<void> {
  for (const people of [HEIRS, [null]]) {
    const claims = await inGroups(cases, (each) =>
      Promise.all(people.map(async (heir) => ({ each, who: heir ?? 'the owner', ...(await each.owner.claim(heir)) }))),
    );
    let waiting = claims.flat();
    await pass(people === HEIRS ? DUE_DAYS.heir : DUE_DAYS.owner);
    for (const words of people === HEIRS
      ? [{}]
      : [{ memorable: memorableOf('old') }, { memorable: memorableOf('new') }]) {
      const refused = await inGroups(waiting, async (claim) => {
        const outcome = await attempt(recover(claim.device, { ...words, afterwards: 'install' }));
        if (outcome instanceof ClientError) {
          claim.each.notes.push(`${claim.who}: ${outcome.code}`);
          return [claim];
        }
        claim.each.opened.push(`${claim.who} gets the ${fromUtf8(outcome.secrets[0]!.bytes.reveal())} secret`);
        claim.each.current.add(outcome.manifestId);
        return [];
      });
      waiting = refused.flat();
    }
  }
}
