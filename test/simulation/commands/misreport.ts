import * as fc from 'fast-check';
import { LIES } from '../world/misreport.js';
import { command } from './command.js';

/** In 3-of-4, one guardian omits or misdates what it reports until it leaves. It is the one fault that the federation tolerates. */
export const misreport = command({
  name: 'misreport',
  weight: 2,
  args: fc.record({ lie: fc.constantFrom(...LIES) }),
  targets: (life) => (life.federation.size.n === 4 ? life.federation.up.filter((each) => life.tolerates(each)) : []),
  async run(_, guardian, { lie }) {
    guardian.lie = lie;
  },
});
