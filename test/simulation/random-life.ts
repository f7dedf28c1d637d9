// A random life: three owners enrol, six periods of five years pass, and at the end every backup is claimed.
import * as fc from 'fast-check';
import { heirsOf, open } from './commands/claim.js';
import { type Command, execute, perform, toArbitrary } from './commands/command.js';
import * as commands from './commands/index.js';
import { unfinishedClaims } from './commands/recover.js';
import { dueDate } from './commands/wait.js';
import { checkConditions } from './invariants/conditions.js';
import { checkRedundancy } from './invariants/redundancy.js';
import type { Life } from './life.js';
import { DAY } from './oracle/history.js';
import { hasWill, OWNERS, STRANGER } from './people.js';
import type { Script } from './run-life.js';
import type { Size } from './world/federation.js';
import { START } from './world/virtual-time.js';

const PERIODS = 6;
const PERIOD = 5 * 365.25 * DAY;
const FIRST_OWNERS = 3;
const MAX_COMMANDS_PER_PERIOD = 40;

export const COMMANDS = Object.values(commands) as readonly Command[];

const weighted = COMMANDS.flatMap((each) => Array.from({ length: each.weight }, () => toArbitrary(each)));
const period = () =>
  fc.commands(weighted, { maxCommands: MAX_COMMANDS_PER_PERIOD, size: 'max', disableReplayLog: true });

const LONG_LIFE = fc.tuple(
  // Larger federations cost more: every statement is relayed between all pairs of nodes.
  fc.constantFrom<Size>('2-of-3', '2-of-3', '2-of-3', '3-of-4', '3-of-4', '3-of-5'),
  // Every attempt at shrinking replays a life, so all attempts go to making it shorter.
  fc.noShrink(fc.array(commands.enrol.args, { minLength: FIRST_OWNERS, maxLength: FIRST_OWNERS })),
  fc.tuple(...Array.from({ length: PERIODS }, period)),
  // The period before which the guardians upgrade; null founds with suite 2. The founders' retirement switches at the latest.
  fc.noShrink(fc.constantFrom(null, 0, 1, 2, 3)),
);

export const RANDOM_LIFE = LONG_LIFE.map(toScript);

function toScript([size, enrolments, periods, upgradeAt]: typeof LONG_LIFE extends fc.Arbitrary<infer T>
  ? T
  : never): Script {
  return {
    size,
    beginsInSuite1: upgradeAt !== null,
    async play(life) {
      for (const [at, args] of enrolments.entries()) await perform(life, commands.enrol, OWNERS[at]!, args);
      for (const [at, steps] of periods.entries()) {
        if (at === upgradeAt) await life.upgrade();
        await fc.asyncModelRun(() => ({ model: life, real: life }), steps);
        if (at >= PERIODS - 2) await retireFounders(life, PERIODS - at);
        await concludeClaims(life);
        life.record('period-ends', `${at + 1} of ${PERIODS}`);
        await life.passUntil(START + (at + 1) * PERIOD);
        await checkRedundancy(life);
      }
      await claimEverything(life);
      await checkConditions(life);
    },
  };
}

/** Replaces a share of the remaining founders, while the claims of the period are still open. */
async function retireFounders(life: Life, roundsLeft: number): Promise<void> {
  await life.finishReshare();
  const { founders, guardians } = life.federation;
  if (founders.length === 0) return;
  const offline = guardians.filter((each) => !each.isUp && !founders.includes(each));
  const count = offline.length + Math.ceil(founders.length / roundsLeft);
  await perform(life, commands.replace, 'everybody', { count, until: 'done' });
}

/** Each claimant waits for the day that the oracle names, and asks for the secret. */
export async function concludeClaims(life: Life): Promise<void> {
  const dateOf = (claim: Parameters<typeof dueDate>[1]): number => dueDate(life, claim, 'after') ?? 0;
  const args = { isDefault: true, isAll: true };
  const waiting = () => unfinishedClaims(life);
  for (const claim of waiting().toSorted((a, b) => dateOf(a) - dateOf(b)))
    for (let round = 0; round < claim.owner.items.length && waiting().includes(claim); round++) {
      if (dateOf(claim) > 0) await execute(life, commands.awaitDeadline, claim, { side: 'after' });
      else if (round > 0) break;
      if (commands.recover.targets(life, args).includes(claim)) await execute(life, commands.recover, claim, args);
    }
}

/** With no founder left, each living owner recovers, and an executor of each dead one inherits. */
async function claimEverything(life: Life): Promise<void> {
  if (life.federation.founders.length > 0) throw new Error('a founder is still in office');
  for (const owner of life.owners) {
    const items = owner.items.filter(({ versions }) => versions.some(({ isErased }) => !isErased));
    const will = items.find(hasWill)?.policies.at(-1)!.will ?? null;
    const isDead = owner.diedAt !== null;
    if ((isDead && will === null) || items.length === 0) continue;
    const who = isDead
      ? heirsOf(owner, will!.executors[0] ?? STRANGER, true)
      : ({ kind: 'recovery', claimant: owner.name } as const);
    life.record('last-claim', `${owner.name} by ${who.claimant}`, owner);
    await open(life, owner, who, { by: 'all', first: 0 });
  }
  await concludeClaims(life);
}
