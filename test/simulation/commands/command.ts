import * as fc from 'fast-check';
import { checkAnnouncements } from '../invariants/announcements.js';
import { notePolicies } from '../invariants/personal-data.js';
import { checkReleases } from '../invariants/releases.js';
import { checkDeathNotice } from '../invariants/truth.js';
import type { Life } from '../life.js';
import { actsOf } from '../oracle/keys.js';

interface Named {
  readonly name: string;
}

/** One kind of event. */
export interface Command<Target extends Named = Named, Args = unknown> {
  readonly name: string;
  /** How often it is drawn, relative to the others. A command without a target is skipped, so narrow ones weigh more. */
  readonly weight: number;
  readonly args: fc.Arbitrary<Args>;
  /** Its precondition: to whom it can happen now. The first are chosen most often. */
  targets(life: Life, args: Args): readonly Target[];
  /** Acts on the real system, tells the oracle, and checks the outcome. */
  run(life: Life, target: Target, args: Args): Promise<void>;
}

export const command = <Target extends Named, Args>(definition: Command<Target, Args>) => definition;

export const NO_ARGS = fc.constant({});

/** The target of commands that concern everybody. */
export const EVERYBODY = [{ name: 'everybody' }];

/** Runs a command on the target of that name; "Ada" also names her items and claims. Throws if its precondition does not hold. */
export async function perform<Target extends Named, Args>(
  life: Life,
  each: Command<Target, Args>,
  name: string,
  args: Args,
): Promise<void> {
  const target = each.targets(life, args).find((candidate) => candidate.name.startsWith(name));
  if (target === undefined) throw new Error(`${each.name} is not possible for ${name}`);
  await execute(life, each, target, args);
}

export async function execute<Target extends Named, Args>(
  life: Life,
  each: Command<Target, Args>,
  target: Target,
  args: Args,
): Promise<void> {
  const owner = life.owners.find(({ name }) => target.name.split("'")[0] === name) ?? null;
  const shown = JSON.stringify(args).replaceAll('"', '').replace('{}', '');
  const { happenings } = life;
  life.record(each.name, `${target.name} ${shown}`.trimEnd(), owner);
  const signed = owner === null ? 0 : actsOf(owner).length;
  const at = Date.now();
  await each.run(life, target, args);
  // What a claimant was told in the middle of a command says nothing about its end.
  if (life.happenings > happenings) life.happenings++;
  await notePolicies(life);
  if (owner !== null) await checkAnnouncements(life, owner, at);
  life.noteClosedClaims();
  // Whatever her key signs can change what each of her claims may open.
  if (owner !== null && actsOf(owner).length > signed) {
    for (const claim of owner.claims) if (claim.closedAt === null) await checkReleases(life, claim);
    await checkDeathNotice(life, owner);
  }
  if (life.reshare?.isOver === true) await life.finishReshare();
}

/** Most commands go to the first targets, so that the events of one owner build on each other. */
const PICK = fc.constantFrom<number>(0, 0, 0, 0, 0, 0, 1, 1, 1, 2, 2, 3, 4, 5, 6, 7, 9, 11);

/** A command for fast-check. The life is both its model and its real system. */
export function toArbitrary(each: Command): fc.Arbitrary<fc.AsyncCommand<Life, Life>> {
  return fc.tuple(PICK, each.args).map(([pick, args]) => ({
    check: (life) => each.targets(life as Life, args).length > 0,
    run: (life) => {
      const targets = each.targets(life, args);
      return execute(life, each, targets[pick % targets.length]!, args);
    },
    toString: () => each.name,
  }));
}
