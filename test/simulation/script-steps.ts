// The steps from which scripted lives are made.
import type { ReshareStage } from '@wardkeep/operator';
import { open } from './commands/claim.js';
import { type Command, perform } from './commands/command.js';
import * as the from './commands/index.js';
import type { Terms } from './commands/owner-key.js';
import type { Life } from './life.js';
import type { Script } from './run-life.js';
import type { Size } from './world/federation.js';

export type Step = (life: Life) => Promise<void>;

export const script = (size: Size, ...steps: Step[]): Script => ({
  size,
  async play(life) {
    for (const step of steps) await step(life);
  },
});

export const inSuite1 = (life: Script): Script => ({ ...life, beginsInSuite1: true });
export const upgrade: Step = (life) => life.upgrade();

export const on =
  <Target extends { name: string }, Args>(name: string, command: Command<Target, Args>, args = {} as Args): Step =>
  (life) =>
    perform(life, command, name, args);

export const terms = (changes: Partial<Terms> = {}): Terms => ({
  ...{ delayDays: 1, executors: ['Eva'], waitingDays: 30, silenceDays: 0, lockYears: 0, clause: 'none' },
  ...changes,
});
export const QUORUM = { by: 'quorum', first: 0 } as const;

export const enrol = (name: string) => on(name, the.enrol, { terms: terms(), withWill: false });
export const enrolWill = (name: string, changes?: Partial<Terms>) =>
  on(name, the.enrol, { terms: terms(changes), withWill: true });
export const inherit = (name: string, claimant = 'Eva') => on(name, the.claimAsHeir, { claimant, voters: QUORUM });
const EVA = { kind: 'inheritance', claimant: 'Eva' } as const;
export const inheritWithMail = (name: string, address: string) =>
  on(
    name,
    { ...the.claimAsHeir, run: (life, owner) => open(life, owner, EVA, QUORUM, address) },
    { claimant: EVA.claimant, voters: QUORUM },
  );
export const approve = (name: string) => on(name, the.approve, QUORUM);
export const veto = (name: string) => on(name, the.veto, { pick: 0, isCut: false });
export const addWill = (name: string, changes?: Partial<Terms>) =>
  on(name, the.addItem, { terms: terms(changes), withWill: true });
export const wait = (days: number) => on('everybody', the.wait, { days });
export const replace = (count: number, until: ReshareStage = 'done') => on('everybody', the.replace, { count, until });

/** The numbers of the items that each claim has opened. The oracle alone would accept a life in which nothing was due. */
export const opened =
  (...expected: number[][]) =>
  async (life: Life) => {
    const { claims, items } = life.owners[0]!;
    const found = claims.map(({ releases }) =>
      items.flatMap((item, at) => (releases.some((each) => each.item === item) ? at + 1 : [])),
    );
    if (JSON.stringify(found) !== JSON.stringify(expected))
      life.fail('status', `the claims opened items ${JSON.stringify(found)}`);
  };
