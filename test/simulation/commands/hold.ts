import * as fc from 'fast-check';
import { command } from './command.js';
import { decide, hasSigned, onlineGuardiansFrom } from './decision.js';

/** A guardian asks for two more weeks before heirs get anything. */
export const hold = command({
  name: 'hold',
  weight: 4,
  args: fc.record({ first: fc.nat(4) }),
  targets: (life, { first }) =>
    life.openClaims.filter(
      ({ kind, holds }) => kind === 'inheritance' && !hasSigned(holds, onlineGuardiansFrom(life, first)[0]!),
    ),
  async run(life, claim, { first }) {
    const held = await decide(life, { guardian: onlineGuardiansFrom(life, first)[0]!, claim }, 'hold', {
      reason: 'A doubt',
    });
    if (held !== null) claim.holds.push(held);
    await life.settle();
  },
});
