// A dead guardian raises a condition on every other one, and a healed federation ends with none.
import { CONDITIONS, type ConditionsResponse } from '@wardkeep/operator';
import type { Life } from '../life.js';
import { skip, sleep } from '../world/virtual-time.js';

const MINUTE = 60_000;
/** Damage that a life leaves unrepaired rightly raises the other federation conditions. */
const CHECKED = [
  'quorum-lost',
  'quorum-at-risk',
  'peer-down',
  'home-down',
  'stalled-reshare',
  'clock-skew',
  'version-skew',
] as const;
/** After a jump in time every overdue probe and check runs once, in any order. The second round's check follows the probes, and the third ends the hold-down. */
const ROUNDS = [MINUTE, MINUTE, (CONDITIONS['peer-down'].raiseAfterMinutes + 1) * MINUTE];

export async function checkConditions(life: Life): Promise<void> {
  await life.finishReshare();
  for (const ms of ROUNDS) {
    skip(ms);
    await sleep(1000);
  }
  const { up, size } = life.federation;
  const offline = size.n - up.length;
  const expected = [
    ...(up.length < size.q ? ['quorum-lost'] : []),
    ...(offline > 0 && up.length <= size.q ? ['quorum-at-risk'] : []),
    ...(offline > 0 ? ['peer-down'] : []),
  ];
  for (const guardian of up) {
    const { raised }: ConditionsResponse = await guardian.operate('GET', '/conditions');
    const found = CHECKED.filter((id) => raised.some((each) => each.id === id));
    const named = raised.find(({ id }) => id === 'peer-down')?.guardians.length ?? 0;
    if (found.join() !== expected.join() || named !== offline)
      life.fail(
        'conditions',
        `${guardian.name} raises [${found.join()}] about ${named} guardians, but ${offline} are offline`,
      );
  }
}
