// Short lives in which signatures stop counting: q falls (promise 1), or guardians restart all waits (promise 11).
import type { CaseView } from '@wardkeep/operator';
import { passMinutes } from './commands/fire.js';
import { claimWithoutProof, marry, proveName } from './commands/former-name.js';
import * as the from './commands/index.js';
import { burn, claim, isMailed, restartWaits, save } from './fire-steps.js';
import { concludeClaims } from './random-life.js';
import type { Script } from './run-life.js';
import {
  approve,
  enrol,
  enrolWill,
  inherit,
  on,
  opened,
  QUORUM,
  replace,
  script,
  type Step,
  veto,
  wait,
} from './script-steps.js';

const retireOne = on('everybody', the.resize, { n: 3, t: 2, q: 2 });
const guardian = (first: number) => ({ by: 'one', first }) as const;

/** So many guardians have this task for the first owner's newest claim. */
const isAsked =
  (kind: string, count: number): Step =>
  async (life) => {
    const { claimId } = life.owners[0]!.claims.at(-1)!;
    await passMinutes(1);
    let found = 0;
    for (const each of life.federation.up) {
      const { progress }: CaseView = await each.operate('GET', `/cases/${claimId}`);
      if (progress.tasks.some((task) => task.kind === kind)) found++;
    }
    if (found !== count) life.fail('tasks', `${found} guardians are asked to ${kind}, and not ${count}`);
  };

export const QUORUM_LIVES: Readonly<Record<string, Script>> = {
  'lower-q-completes-no-approval': script(
    '3-of-4',
    enrol('Ada'),
    on('Ada', the.claimAsOwner, guardian(1)),
    on('Ada', the.approve, guardian(2)),
    on('Ada', the.reject, { first: 3 }),
    wait(25),
    retireOne,
    wait(10),
    isAsked('vote', 2),
    replace(1),
    approve('Ada'),
    concludeClaims,
    opened([1]),
  ),
  'lower-q-completes-no-name': script(
    '3-of-4',
    enrolWill('Ada'),
    on('Ada', marry),
    on('Ada', the.die),
    on('Ada', claimWithoutProof, { by: 'all', first: 0 }),
    ({ federation }) => federation.takeOffline(federation.guardians[0]!),
    on('Ada', proveName),
    on('Ada', proveName),
    retireOne,
    isAsked('confirm-name', 3),
    on('Ada', proveName),
    on('Ada', proveName),
    on('Ada', the.match),
    concludeClaims,
    opened([1]),
  ),
  'lower-q-keeps-quorums': script(
    '3-of-4',
    enrolWill('Ada'),
    on('Ada', the.die),
    inherit('Ada'),
    wait(20),
    retireOne,
    isAsked('vote', 0),
    replace(2),
    concludeClaims,
    opened([1]),
  ),
  'restart-needs-new-approvals': script(
    '3-of-4',
    enrol('Ada'),
    on('Ada', the.claimAsImpostor, QUORUM),
    save(),
    veto('Ada'),
    burn,
    restartWaits,
    wait(10),
    replace(2),
    isAsked('vote', 4),
  ),
  'claim-outlasts-pause': script(
    '2-of-3',
    enrol('Ada'),
    claim('Ada'),
    save(),
    burn,
    wait(45),
    restartWaits,
    isMailed('', 'approve your claim again'),
    approve('Ada'),
    concludeClaims,
    opened([1]),
  ),
};
