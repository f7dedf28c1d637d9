import type { ReshareStage } from '@wardkeep/operator';
import * as fc from 'fast-check';
import type { Life } from '../life.js';
import { HOUR } from '../oracle/history.js';
import type { Thresholds } from '../world/federation.js';
import type { Guardian } from '../world/guardian.js';
import { Reshare, type ResharePlan } from '../world/reshare.js';
import { collectApprovals, VOTERS } from './approve.js';
import { command, EVERYBODY, NO_ARGS } from './command.js';

/** The stage at which the next commands begin to run beside the reshare. It completes before any day passes. */
const UNTIL = fc.constantFrom<ReshareStage>('done', 'proposed', 'dealing', 'dealing', 'stopping', 'stopping', 'moving');

/** Guardians that are offline or stall go first, then the longest-serving. */
export async function beginReshare(
  life: Life,
  count: number,
  until: ReshareStage,
  change: Pick<ResharePlan, 'size' | 'isForTheft'> = {},
): Promise<void> {
  const { federation } = life;
  const faulty = federation.guardians.filter(({ isUp, lie }) => !isUp || lie === 'stalls');
  const growth = (change.size ?? federation.size).n - federation.size.n;
  const leaving = [...new Set([...faulty, ...federation.up])].slice(0, Math.max(count, faulty.length, -growth));
  const joining: Guardian[] = [];
  while (joining.length < leaving.length + growth) joining.push(await federation.recruit());
  const plan = { ...life.planReshare(leaving, joining), ...change };
  life.reshare = new Reshare(federation, await Reshare.propose(federation, plan), plan);
  await life.reshare.runUntil(until);
  if (until === 'done') await life.finishReshare();
}

/** The same guardians get new keys and shares. */
export const refresh = command({
  name: 'refresh',
  weight: 1,
  args: fc.record({ until: UNTIL }),
  targets: ({ reshare, federation }) =>
    reshare === null && federation.up.length === federation.size.n ? EVERYBODY : [],
  run: (life, _, { until }) => beginReshare(life, 0, until),
});

/** Some guardians leave, and as many join. */
export const replace = command({
  name: 'replace',
  weight: 4,
  args: fc.record({ count: fc.constantFrom<number>(1, 1, 2, 2, 2, 3), until: UNTIL }),
  targets: ({ reshare }) => (reshare === null ? EVERYBODY : []),
  run: (life, _, { count, until }) => beginReshare(life, count, until),
});

/** The number of guardians or their thresholds change. */
export const resize = command({
  name: 'resize',
  weight: 2,
  args: fc.constantFrom<Thresholds>(
    { n: 3, t: 2, q: 2 },
    { n: 3, t: 2, q: 2 },
    { n: 3, t: 2, q: 3 },
    { n: 4, t: 3, q: 3 },
  ),
  targets: ({ reshare, federation: { size, guardians } }, { n, q }) =>
    reshare === null && (size.n !== n || size.q !== q) && guardians.every(({ lie }) => lie === null) ? EVERYBODY : [],
  run: (life, _, size) => beginReshare(life, 0, 'done', { size }),
});

const dispensable = (life: Life): Guardian[] =>
  life.reshare === null ? life.federation.up.filter((each) => life.tolerates(each)) : [];

/** A guardian's machine is stolen, and replaced. The guardians then decide the open claims again. */
export const stealNode = command({
  name: 'steal-node',
  weight: 2,
  args: VOTERS,
  targets: dispensable,
  async run(life, guardian, voters) {
    await life.federation.takeOffline(guardian);
    await beginReshare(life, 1, 'done', { isForTheft: true });
    for (const claim of life.openClaims) await collectApprovals(life, claim, voters);
  },
});

/** A guardian responds late to everybody and reports invented claims. It must delay neither claims nor its own replacement. */
export const stall = command({
  name: 'stall',
  weight: 1,
  args: NO_ARGS,
  targets: dispensable,
  async run(life, guardian) {
    guardian.lie = 'stalls';
    await life.passUntil(Date.now() + HOUR);
    await beginReshare(life, 1, 'done');
  },
});

/** The operators abort a reshare before its freeze. */
export const callOff = command({
  name: 'call-off',
  weight: 2,
  args: NO_ARGS,
  targets: ({ reshare }) => (reshare?.canBeCalledOff === true ? EVERYBODY : []),
  run: (life) => life.reshare!.callOff(),
});
