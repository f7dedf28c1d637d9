import { performance } from 'node:perf_hooks';
import { recover, systemClock } from '@wardkeep/client/internal';
import { claimAs, enrolPerson, joinedDevice, untilReleasable } from '../../e2e/support/claims/index.js';
import { FederationUnderAttack, HONEST } from '../../e2e/hostile/federation-under-attack.js';
import { collectGarbage } from '../frame/collect-garbage.js';
import { median } from '../frame/median.js';
import { rowOf, type Row } from '../frame/row.js';
import type { Section } from '../frame/section.js';
import { AttackLoad } from './attack-load.js';

/** What the attackers may cost everybody else. */
const MOST_RATIO = 1.5;
/** Until all attackers are at it, and until what they left is done, milliseconds. */
const SETTLE_MS = 1500;

const WORK = ['enrolment', 'recovery after approval'] as const;
type Times = Record<(typeof WORK)[number], number[]>;

/** How long an enrolment and a recovery take while a federation is attacked, beside those in quiet. */
export const hostile: Section = {
  name: 'hostile',
  measure: async ({ quick, say }) => {
    say('  founding a federation of three');
    const siege = await FederationUnderAttack.found();
    try {
      const storm = await AttackLoad.gather(siege);
      try {
        return await compareWith(storm, siege, quick ? 3 : 9);
      } finally {
        await storm.stop();
      }
    } finally {
      await siege.federation.close();
    }
  },
};

async function compareWith(storm: AttackLoad, siege: FederationUnderAttack, rounds: number): Promise<Row[]> {
  const [quiet, attacked] = [noTimes(), noTimes()];
  await measureOnce(siege, noTimes());
  for (let round = 0; round < rounds; round += 1) {
    // In turns, there and back, so that whatever else the machine does falls on both alike.
    for (const isAttacked of round % 2 === 0 ? [false, true] : [true, false]) {
      if (isAttacked) await storm.begin();
      await systemClock.sleep(SETTLE_MS);
      await measureOnce(siege, isAttacked ? attacked : quiet);
      if (isAttacked) await storm.end();
    }
  }
  return WORK.flatMap((work) => compare(work, quiet[work], attacked[work]));
}

const noTimes = (): Times => ({ enrolment: [], 'recovery after approval': [] });

async function measureOnce({ federation }: FederationUnderAttack, times: Times): Promise<void> {
  const device = await joinedDevice(federation);
  collectGarbage();
  const begun = performance.now();
  const person = await enrolPerson(federation, { device });
  times.enrolment.push(performance.now() - begun);
  const claim = await claimAs(federation, person.identity, { approvedBy: HONEST });
  await untilReleasable(claim);
  collectGarbage();
  const approved = performance.now();
  await recover(claim.device, { ...person, afterwards: 'nothing' });
  times['recovery after approval'].push(performance.now() - approved);
}

function compare(work: string, quiet: readonly number[], attacked: readonly number[]): Row[] {
  const reference = rowOf({ name: `${work}, 2-of-3, in quiet`, value: median(quiet), unit: 'ms' });
  const during = { name: `${work}, 2-of-3, under attack`, value: median(attacked), unit: 'ms' };
  return [reference, rowOf(during, reference, { atMost: MOST_RATIO })];
}
