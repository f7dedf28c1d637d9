// Scripted lives about what guardians keep after a change, and when they erase it.
import assert from 'node:assert/strict';
import * as the from './commands/index.js';
import { burn, drop, restartWaits, save } from './fire-steps.js';
import { concludeClaims } from './random-life.js';
import type { Script } from './run-life.js';
import {
  enrol,
  enrolWill,
  inherit,
  on,
  opened,
  QUORUM,
  replace,
  script,
  type Step,
  terms,
  wait,
} from './script-steps.js';
import { Copies } from './world/copies.js';

const steal = on('Ada', the.stealDevice);
const claim = on('Ada', the.claimAsOwner, QUORUM);
const erase = on('Ada', the.erase);
const changePlan = on('Ada', the.changePlan, terms());

const addNote: Step = async ({ federation, owners }) => {
  await federation.up[0]!.operate('POST', `/cases/${owners[0]!.claims[0]!.claimId}/notes`, { text: 'She called.' });
};
const sendCopies: Step = ({ federation }) => new Copies(federation).setUp();
const isErased: Step = async ({ versions }) => assert.ok(versions[0]!.isErased);

export const RETENTION_LIVES: Readonly<Record<string, Script>> = {
  'closed-versions-reach-newcomers': script(
    '2-of-3',
    enrolWill('Ada'),
    steal,
    on('Ada', the.renew, terms()),
    on('Ada', the.remove),
    ...[125, 2].map(wait),
    replace(2),
    wait(400),
    replace(2),
    wait(2),
  ),
  // Two files are older than the renewal and two are 130 days younger, so only the first version is in three of them.
  'fire-with-old-downloads': script(
    '3-of-4',
    enrol('Ada'),
    save(),
    on('Ada', the.renew, terms()),
    ...[130, 1].map(wait),
    save(2),
    burn,
    restartWaits,
    drop,
    claim,
    concludeClaims,
    opened([1]),
  ),
  'replaced-plans-erased': script(
    '2-of-3',
    enrolWill('Ada'),
    changePlan,
    on('Ada', the.renew, terms()),
    changePlan,
    changePlan,
    ...[119, 2, 2, 2].map(wait),
    on('Ada', the.remove),
    erase,
    ...[2, 2].map(wait),
    isErased,
  ),
  'replaced-version-awaits-copies': script(
    '2-of-3',
    enrolWill('Ada'),
    on('Ada', the.renew, terms()),
    erase,
    ...[130, 2].map(wait),
    async ({ versions }) => assert.ok(!versions[0]!.isErased),
    sendCopies,
    ...[1, 1].map(wait),
    isErased,
    replace(2),
    ...[130, 2].map(wait),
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
  'notice-from-before-a-newcomer': script(
    '2-of-3',
    enrolWill('Ada'),
    on('Ada', the.reportDeath),
    replace(1),
    replace(1),
    ...[410, 2].map(wait),
  ),
  'loosening-announced': script('2-of-3', enrolWill('Ada'), steal, changePlan),
};
