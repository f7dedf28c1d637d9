import * as fc from 'fast-check';
import { command, EVERYBODY } from './command.js';

/** From now on, every device's clock is wrong by this much. The oracle is not told, so it may change nothing (promise 7). */
export const jumpPhoneClocks = command({
  name: 'jump-phone-clocks',
  weight: 2,
  args: fc.record({ minutes: fc.constantFrom<number>(2, -20, 60_000, -60_000) }),
  targets: () => EVERYBODY,
  async run(life, _, { minutes }) {
    life.federation.site.network.deviceClockOffset = minutes * 60_000;
  },
});
