// Scripted lives about what guardians keep after a change, and when they erase it.
import assert from 'node:assert/strict';
import * as the from './commands/index.js';
import { concludeClaims } from './random-life.js';
import type { Script } from './run-life.js';
import { enrol, enrolWill, inherit, on, QUORUM, replace, script, type Step, terms, wait } from './script-steps.js';

const steal = on('Ada', the.stealDevice);
const claim = on('Ada', the.claimAsOwner, QUORUM);
const changePlan = on('Ada', the.changePlan, terms());

const addNote: Step = async ({ federation, owners }) => {
  await federation.up[0]!.operate('POST', `/cases/${owners[0]!.claims[0]!.claimId}/notes`, { text: 'She called.' });
};
const isErased: Step = async ({ versions }) => assert.ok(versions[0]!.isErased);

export const RETENTION_LIVES: Readonly<Record<string, Script>> = {
  'contest-outlasts-withdrawal-and-reshare': script(
    '2-of-3',
    enrol('Ada'),
    steal,
    on('Ada', the.renew, terms()),
    wait(113),
    claim,
    wait(9),
    on('Ada', the.withdrawClaim),
    replace(2),
    wait(1),
    replace(2),
    ...[1, 2].map(wait),
    async ({ versions }) => assert.ok(!versions[0]!.isErased),
  ),
  'replaced-plans-erased': script(
    '2-of-3',
    enrolWill('Ada'),
    changePlan,
    on('Ada', the.renew, terms()),
    changePlan,
    changePlan,
    ...[119, 2, 2, 2].map(wait),
    isErased,
  ),
  'renewed-plan-erased': script(
    '2-of-3',
    enrolWill('Ada'),
    on('Ada', the.renew, terms()),
    ...[91, 2, 2, 30, 830, 2].map(wait),
    isErased,
  ),
  'claims-and-notices-erased': script(
    '2-of-3',
    enrolWill('Ada'),
    on('Ada', the.reportDeath),
    inherit('Ada'),
    addNote,
    on('Ada', the.withdrawClaim),
    claim,
    concludeClaims,
    ...[31, 2, 53, 4, 2, 265, 130, 2].map(wait),
  ),
  'loosening-announced': script('2-of-3', enrolWill('Ada'), steal, changePlan),
};
