// Short lives in which a claimant's status has to say what opens now (promise 10).
import * as the from './commands/index.js';
import { fetchForecast } from './invariants/forecast.js';
import type { Script } from './run-life.js';
import { enrolWill, inherit, on, opened, QUORUM, script, type Step, terms, veto, wait } from './script-steps.js';

const RECOVER = { isDefault: true, isAll: true };

const isTold =
  (expected: string): Step =>
  async (life) => {
    const claim = life.owners[0]!.claims.at(-1)!;
    await fetchForecast(life, claim);
    const outlook = claim.forecast?.report.outlook;
    if (outlook !== expected) life.fail('status', `${claim.name} is told "${outlook}", but it is ${expected}`);
  };

export const STATUS_LIVES: Readonly<Record<string, Script>> = {
  'vetoed-after-release': script(
    '3-of-4',
    enrolWill('Ada'),
    inherit('Ada'),
    wait(2),
    isTold('waiting'),
    wait(33),
    isTold('ready'),
    on('Ada', the.recover, RECOVER),
    opened([1]),
    veto('Ada'),
    wait(1),
    isTold('stopped'),
    wait(5),
  ),
  ...Object.fromEntries(
    (['share', 'payload'] as const).map((piece) => [
      `status-of-destroyed-${piece}`,
      script(
        '3-of-4',
        enrolWill('Ada'),
        on('Ada', the.renew, terms()),
        on('Ada', the.claimAsImpostor, QUORUM),
        wait(2),
        isTold('ready'),
        on('Ada', the.destroy, { piece, isDropped: false }),
        isTold('lost'),
      ),
    ]),
  ),
};
