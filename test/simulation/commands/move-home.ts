import * as fc from 'fast-check';
import { checkHome } from '../invariants/home.js';
import { command, EVERYBODY } from './command.js';

/** The newest guardians sign another home for the app: q of them, or one too few. */
export const moveHome = command({
  name: 'move-home',
  weight: 2,
  args: fc.record({ by: fc.constantFrom('quorum', 'fewer') }),
  targets: ({ reshare }) => (reshare === null ? EVERYBODY : []),
  async run(life, _, { by }) {
    const { up, size } = life.federation;
    await life.federation.signNewHome(up.slice(-(by === 'quorum' ? size.q : size.q - 1)));
    await checkHome(life);
  },
});
