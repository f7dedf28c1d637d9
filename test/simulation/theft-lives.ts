// Short lives in which a guardian's machine is stolen after heirs have opened one of two wills.
import assert from 'node:assert/strict';
import { collectApprovals } from './commands/approve.js';
import * as the from './commands/index.js';
import { checkReleases } from './invariants/releases.js';
import type { Life } from './life.js';
import type { Script } from './run-life.js';
import { addWill, enrolWill, inherit, on, QUORUM, script, veto, wait } from './script-steps.js';

const claimOf = ({ owners }: Life) => owners[0]!.claims[0]!;
const recover = on('Ada', the.recover, { isDefault: true, isAll: true });
const firstWillOpened = [enrolWill('Ada'), addWill('Ada', { waitingDays: 60 }), inherit('Ada'), wait(35), recover];

const theftAndNewApprovals = [
  on('G3', the.stealNode, QUORUM),
  on("Ada's item 1", the.checkUp),
  (life: Life) => collectApprovals(life, claimOf(life), QUORUM),
  wait(65),
  (life: Life) => checkReleases(life, claimOf(life)),
];

const expectOpened = (count: number) => async (life: Life) =>
  assert.equal(new Set(claimOf(life).releases.map(({ item }) => item)).size, count);

export const THEFT_LIVES: Readonly<Record<string, Script>> = {
  'theft-between-two-wills': script('2-of-3', ...firstWillOpened, ...theftAndNewApprovals, recover, expectOpened(2)),
  'theft-after-late-veto': script('2-of-3', ...firstWillOpened, veto('Ada'), ...theftAndNewApprovals, expectOpened(1)),
};
