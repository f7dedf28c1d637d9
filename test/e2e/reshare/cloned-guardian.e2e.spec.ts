// @tier full
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { setTimeout as sleep } from 'node:timers/promises';
import {
  claimAs,
  enrolPerson,
  failureOf,
  RawClaimant,
  untilApproved,
  untilReleasable,
} from '../support/claims/index.js';
import { ignoreCodes, RunningFederation } from '../harness/index.js';
import { restoreElsewhere } from '../support/wardkeep.js';

const SIZES = process.env.WARDKEEP_KILLS === 'all' ? [3, 4, 5] : [3];
/** A node that has not caught up is busy. The others reject too few tickets, and an empty list as malformed. */
const ifRefused = ignoreCodes('GUARDIAN_BUSY', 'TICKETS_TOO_FEW', 'BODY_INVALID');

/**
 * The original and the restored instance run at the same time, in separate partitions. No message crosses the
 * partition, so running the two sides one after the other is equivalent.
 */
describe.each(SIZES)('when guardian 1 of %d runs as two instances, with the others split between them', (guardians) => {
  const others = Array.from({ length: guardians - 1 }, (_, at) => at + 2);
  const all = [1, ...others];
  let federation: RunningFederation;
  let claimant: RawClaimant;
  let manifestId: string;
  let needed: number;
  const kept = (index: number): string => federation.world.path(`kept-${String(index)}`);

  beforeAll(async () => {
    federation = await RunningFederation.found({ inProcess: true, guardians, policies: { recoveryDelaySeconds: 0 } });
    needed = Math.floor(guardians / 2) + 1;
    const person = await enrolPerson(federation);
    ({ manifestId } = person);
    const claim = await claimAs(federation, person.identity, { approvedBy: all.slice(0, needed) });
    await untilApproved(federation, claim, all, needed);
    await untilReleasable(claim);
    claimant = await RawClaimant.of(claim.device, claim.claimId);
    await federation.stopAll(all);
    const node = federation.at(1);
    for (const index of all) await federation.at(index).copyData(kept(index));
    await restoreElsewhere(node, kept(0));
  }, 240_000);
  afterAll(() => federation?.close());

  /** What one side evaluates under the first number, if anything. */
  async function evaluatedBy(side: readonly number[], machine: string): Promise<boolean> {
    await federation.at(1).restoreData(machine);
    const up = [1, ...side];
    await Promise.all(up.map((index) => federation.at(index).start()));
    const guess = RawClaimant.guess(machine);
    const attempt = claimant.attempt(manifestId, 1, guess.alpha);
    // A node that was just started refuses until it has caught up with as many as it needs; of too few nothing can be waited for.
    const isEnough = machine === kept(0) ? side.length >= needed : up.length >= needed;
    if (isEnough) await Promise.all(up.map((index) => federation.at(index).untilReady()));
    else await sleep(2000);
    const asked = up.map((index) => claimant.ticketsOf([index], attempt).catch(ifRefused));
    const tickets = (await Promise.all(asked)).flatMap((each) => each ?? []);
    const answers = await Promise.all(
      up.map((index) => claimant.evaluate(index, attempt, guess.alpha, tickets).catch(ifRefused)),
    );
    await federation.stopAll(up);
    return answers.some((evaluation) => evaluation !== undefined);
  }

  it('evaluates a guess ticketed before the restore, and rejects another under its number', async () => {
    for (const index of all) await federation.at(index).restoreData(kept(index));
    await federation.startAll(all);
    const guess = RawClaimant.guess('under way');
    const attempt = claimant.attempt(manifestId, 1, guess.alpha);
    const tickets = await claimant.ticketsOf(all, attempt);
    await federation.stopAll(all);
    await federation.at(1).restoreData(kept(0));
    await federation.startAll(all);
    const other = claimant.attempt(manifestId, 1, RawClaimant.guess('another').alpha);
    expect(await failureOf(claimant.ticket(1, other))).toBe('RefusedError ATTEMPT_TAKEN');
    expect(await failureOf(claimant.evaluate(1, attempt, guess.alpha, tickets))).toBe('ok');
    await federation.stopAll(all);
  });

  it.each(all.map((_, size) => [size, guardians - 1 - size]))(
    'never evaluates two guesses under one number: %d peers with the original, %d with the restored',
    async (size) => {
      for (const index of others) await federation.at(index).restoreData(kept(index));
      const former = await evaluatedBy(others.slice(0, size), kept(1));
      const restored = await evaluatedBy(others.slice(size), kept(0));
      expect([former, restored]).toEqual([size + 1 >= needed, guardians - 1 - size >= needed]);
      expect(former && restored).toBe(false);
    },
  );
});
