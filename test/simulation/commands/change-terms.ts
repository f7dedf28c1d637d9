import * as fc from 'fast-check';
import { audit } from '../invariants/audit.js';
import { command, EVERYBODY } from './command.js';

/** A quorum changes the default waiting periods, in days. */
export const changeTerms = command({
  name: 'change-terms',
  weight: 6,
  args: fc.record({ recovery: fc.constantFrom<number>(7, 12, 25), inheritance: fc.constantFrom<number>(7, 30, 90) }),
  targets({ reshare, federation }, { recovery, inheritance }) {
    const old = federation.history.terms.at(-1)!;
    return reshare === null && (old.recovery !== recovery || old.inheritance !== inheritance) ? EVERYBODY : [];
  },
  async run(life, _, days) {
    const { up, history, size } = life.federation;
    const { config } = await up[0]!.operate('GET', '/federation');
    const policies = {
      ...config.policies,
      recoveryDelaySeconds: days.recovery * 86_400,
      inheritanceWaitingSeconds: days.inheritance * 86_400,
    };
    history.terms.push({ ...days, at: Date.now() });
    let number: number | undefined;
    for (const guardian of up.slice(0, size.q)) {
      const { proposals } = await guardian.operate('POST', '/federation/terms', {
        number,
        name: config.name,
        policies,
      });
      number ??= proposals.at(-1).number;
      await life.settle();
    }
    await audit(life);
  },
});
