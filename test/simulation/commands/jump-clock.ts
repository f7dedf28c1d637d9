import * as fc from 'fast-check';
import { DAY } from '../oracle/history.js';
import { skip } from '../world/virtual-time.js';
import { command } from './command.js';

const OVER_A_MINUTE = 65_000;

/**
 * One guardian's clock is wrong for two minutes. The oracle is not told, so nothing may remain of it (promise 7). That includes mail,
 * which cannot be taken back (promise 10).
 */
export const jumpClock = command({
  name: 'jump-clock',
  weight: 4,
  args: fc.record({ days: fc.constantFrom<number>(40, 40, 400, -40) }),
  targets: (life) => (life.reshare === null ? life.federation.up.filter((each) => life.tolerates(each)) : []),
  async run(life, guardian, { days }) {
    for (const offset of [days * DAY, days * DAY, 0]) {
      guardian.clockOffset = offset;
      skip(OVER_A_MINUTE);
      await life.settle();
    }
    await life.passUntil(Date.now() + OVER_A_MINUTE);
  },
});
