// The lives that the adversary records. The simulation's oracle checks each of them as it runs.
import * as the from '../simulation/commands/index.js';
import type { Life } from '../simulation/life.js';
import { concludeClaims } from '../simulation/random-life.js';
import type { Script } from '../simulation/run-life.js';
import {
  addWill,
  enrolWill,
  inherit,
  inSuite1,
  on,
  QUORUM,
  replace,
  script,
  terms,
  upgrade,
  veto,
  wait,
} from '../simulation/script-steps.js';
import { active, type Defect } from './defects.js';

export interface RecordedLife {
  readonly script: Script;
  /** The numbers of the corrupt guardians: t − 1 in each epoch. */
  readonly corrupt: readonly number[];
  readonly defect?: Defect;
}

const refresh = on('everybody', the.refresh, { until: 'done' } as const);

async function disputedRefresh(life: Life): Promise<void> {
  active.add('false-complaint');
  await refresh(life);
  active.delete('false-complaint');
}

const short = script('2-of-3', enrolWill('Ada'), on('Ada', the.checkUp), refresh);

const renewal = inSuite1(
  script(
    '2-of-3',
    enrolWill('Ada'),
    upgrade,
    disputedRefresh,
    wait(1),
    addWill('Ada'),
    on("Ada's item 1", the.renew, terms()),
    on("Ada's item 1", the.changePlan, terms()),
    inherit('Ada'),
    replace(1),
    concludeClaims,
  ),
);

const everyEvent = script(
  '2-of-3',
  enrolWill('Ada'),
  on('Ada', the.addItem, { terms: terms(), withWill: true, form: 'will' } as const),
  on('Ada', the.checkUp),
  disputedRefresh,
  on('everybody', the.refresh, { until: 'dealing' } as const),
  on('everybody', the.callOff),
  wait(1),
  on('G2', the.saveShareFile),
  on("Ada's item 1", the.changePlan, terms()),
  on('Ada', the.reportDeath),
  inherit('Ada'),
  on('G2', the.restore),
  veto('Ada'),
  on('Ada', the.claimAsOwner, QUORUM),
  wait(2),
  on("Ada's claim 2", the.recover, { isDefault: true, isAll: true }),
  wait(31),
  on('Ada', the.takeOverWills, { when: 'now' } as const),
  on("Ada's item 1", the.renew, terms()),
  on('G3', the.goOffline),
  on("Ada's item 1", the.changePlan, terms({ executors: ['Eva', 'Finn'], clause: 'together' })),
  on('Ada', the.die),
  on('Ada', the.claimAsHeir, { claimant: 'Eva', isPrepared: true, voters: QUORUM }),
  on('G3', the.comeBack),
  replace(1),
  concludeClaims,
);

const defective = (defect: Defect, played = short) => ({ [defect]: { script: played, corrupt: [1], defect } });

export const LIVES: Readonly<Record<string, RecordedLife>> = {
  'suite-1': { script: inSuite1(script('2-of-3', enrolWill('Ada'), inherit('Ada'))), corrupt: [1] },
  short: { script: short, corrupt: [1] },
  // G4 replaces G1.
  'every-event': { script: everyEvent, corrupt: [1, 4] },
  renewal: { script: renewal, corrupt: [1, 4] },
  'just-switched': {
    script: inSuite1(script('2-of-3', enrolWill('Ada'), upgrade, refresh, addWill('Ada'))),
    corrupt: [1],
  },
  '3-of-4': {
    script: script('3-of-4', enrolWill('Ada'), disputedRefresh, replace(2), on('Ada', the.checkUp)),
    corrupt: [1, 2, 5, 6],
  },
  ...defective('feldman-commitments'),
  ...defective('same-blinding-coefficients'),
  ...defective('one-proof-nonce'),
  ...defective('repeated-dealer-randomness'),
  ...defective('old-plan-key-label', renewal),
};
