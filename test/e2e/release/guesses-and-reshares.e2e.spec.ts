// @tier ci
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { claimStatus } from '@wardkeep/client/internal';
import { encodeBase64url } from '@wardkeep/crypto/internal';
import { CorruptGuardian } from '../../faults/corrupt-guardian.js';
import {
  claimAs,
  enrolPerson,
  failureOf,
  RawClaimant,
  untilReleasable,
  type Person,
  type TestClaim,
} from '../support/claims/index.js';
import { RunningFederation, freezeAll, untilStage } from '../harness/index.js';

const MINUTE = 60_000;
const ALL = [1, 2, 3, 4];

type Guess = ReturnType<typeof RawClaimant.guess>;

describe('when guesses are in flight during each of several reshares', () => {
  let federation: RunningFederation;
  let person: Person;
  let claims: [TestClaim, TestClaim];
  /** Guesses that t guardians of one epoch have evaluated. */
  const evaluated = new Set<string>();
  beforeAll(async () => {
    federation = await RunningFederation.found({
      inProcess: true,
      processes: [1],
      guardians: 4,
      policies: { recoveryDelaySeconds: 0 },
    });
    person = await enrolPerson(federation);
    const claim = () => claimAs(federation, person.identity, { approvedBy: [2, 3, 4] });
    claims = [await claim(), await claim()];
    for (const each of claims) await untilReleasable(each);
  }, 2 * MINUTE);
  afterAll(() => federation?.close(), MINUTE);

  /** The claimant with the config that is in force by now. */
  const claimant = async (at: 0 | 1): Promise<RawClaimant> => {
    await claimStatus(claims[at].device);
    return RawClaimant.of(claims[at].device);
  };
  const fieldsOf = (raw: RawClaimant, number: number, { alpha }: Guess) =>
    raw.attempt(person.manifestId, number, alpha);

  /** Has guardians evaluate, and counts the guess once t of them have. */
  async function evaluate(
    raw: RawClaimant,
    number: number,
    guess: Guess,
    tickets: string[],
    by = ALL,
  ): Promise<string[]> {
    const fields = fieldsOf(raw, number, guess);
    const done: string[] = [];
    for (const index of by) done.push(await failureOf(raw.evaluate(index, fields, guess.alpha, tickets)));
    if (done.filter((each) => each === 'ok').length >= 3) evaluated.add(fields.alphaDigest);
    return done;
  }

  /** Tickets and evaluations of as many guardians as give one. */
  async function guessAt(raw: RawClaimant, number: number, guess = RawClaimant.guess()): Promise<string[]> {
    const tickets: string[] = [];
    const refusals: string[] = [];
    for (const index of ALL) {
      const failure = await failureOf(
        raw.ticket(index, fieldsOf(raw, number, guess)).then((ticket) => tickets.push(ticket)),
      );
      if (failure !== 'ok') refusals.push(failure);
    }
    return tickets.length < 3 ? refusals : evaluate(raw, number, guess, tickets);
  }

  const everybody = (said: string): string[] => ALL.map(() => said);
  /** Leads all into the next epoch; something is tried while they have stopped. */
  async function reshare(meanwhile: () => Promise<void>): Promise<void> {
    const reshareId = await freezeAll(federation.nodes, { reason: 'routine' });
    await meanwhile();
    await federation.at(1).start();
    await untilStage(federation.nodes, reshareId, 'done');
  }

  it(
    'evaluates a guess ticketed in the old epoch under the same number, and no other guess',
    async () => {
      const [one, other] = [await claimant(0), await claimant(1)];
      const [alone, few, counted] = [RawClaimant.guess(), RawClaimant.guess(), RawClaimant.guess()];
      await one.ticket(1, fieldsOf(one, 1, alone));
      await other.ticketsOf([1, 2], fieldsOf(other, 2, few));
      const tickets = await one.ticketsOf([2, 3, 4], fieldsOf(one, 3, counted));
      await reshare(async () => {
        const frozen = 'UnreachableError GUARDIAN_BUSY';
        expect(await evaluate(one, 3, counted, tickets, [2, 3, 4])).toEqual([frozen, frozen, frozen]);
        expect(await failureOf(other.ticket(2, fieldsOf(other, 4, few)))).toBe(frozen);
      });
      const [next, rival] = [await claimant(0), await claimant(1)];
      // The old request goes through the new clients, which know the keys that sign the rejection.
      const old = { request: one.request(fieldsOf(one, 3, counted)), alpha: encodeBase64url(counted.alpha), tickets };
      for (const index of ALL) expect(await failureOf(next.api(index).evaluate(old))).toBe('RefusedError EPOCH_OVER');
      expect(await guessAt(rival, 3)).toEqual(expect.arrayContaining(['RefusedError ATTEMPT_TAKEN']));
      expect(evaluated.size).toBe(0);
      expect(await guessAt(next, 3, counted)).toEqual(everybody('ok'));
    },
    3 * MINUTE,
  );

  it(
    'keeps the attempt number of a partly evaluated guess bound to that guess',
    async () => {
      const one = await claimant(1);
      const guess = RawClaimant.guess();
      const tickets = await one.ticketsOf([1, 2, 3], fieldsOf(one, 4, guess));
      expect(await evaluate(one, 4, guess, tickets, [1, 2])).toEqual(['ok', 'ok']);
      await reshare(async () => undefined);
      expect(await guessAt(await claimant(0), 4)).toEqual(everybody('RefusedError ATTEMPT_TAKEN'));
      expect(await guessAt(await claimant(1), 4, guess)).toEqual(everybody('ok'));
    },
    3 * MINUTE,
  );

  it(
    "does not let one guardian's forged ticket use up attempt numbers, in either epoch",
    async () => {
      const one = await claimant(0);
      const { config } = one.federation;
      const liar = await CorruptGuardian.of(federation.at(4), 4, config.epoch);
      const lie = liar.sign(config, 'ticket', fieldsOf(one, 30, RawClaimant.guess()));
      for (const index of [1, 2, 3]) expect(await one.carry(index, lie)).toEqual(['ok']);
      await reshare(async () => undefined);
      const next = await claimant(0);
      for (const index of [1, 2, 3]) await next.carry(index, lie);
      expect(await guessAt(next, 5)).toEqual(everybody('ok'));
    },
    3 * MINUTE,
  );

  it(
    'enforces the guess limit across all claims and epochs',
    async () => {
      for (let number = 6; number <= 10; number += 1)
        expect(await guessAt(await claimant(number % 2 === 0 ? 0 : 1), number)).toEqual(everybody('ok'));
      for (const at of [0, 1] as const)
        expect(await guessAt(await claimant(at), 11)).toEqual(everybody('RefusedError PATH_LOCKED'));
      // Numbers 1 and 2 were spent on guesses that nobody went on with.
      expect(evaluated.size).toBe(8);
    },
    MINUTE,
  );
});
