import type { ReshareStage } from '@wardkeep/protocol/internal';
import fc from 'fast-check';
import type { Life } from '../life.js';
import type { Guardian } from '../world/guardian.js';
import { Reshare } from '../world/reshare.js';
import { command, EVERYBODY, NO_ARGS } from './command.js';

/** The stage at which the next commands begin to run beside the reshare. It completes before any day passes. */
const UNTIL = fc.constantFrom<ReshareStage>('done', 'proposed', 'dealing', 'dealing', 'stopping', 'stopping', 'moving');

/** Guardians that are offline are declared lost and go first, then the longest-serving. */
export async function beginReshare(life: Life, count: number, until: ReshareStage): Promise<void> {
  const { federation } = life;
  const offline = federation.guardians.filter(({ isUp }) => !isUp);
  const leaving = [...offline, ...federation.up].slice(0, Math.max(count, offline.length));
  const joining: Guardian[] = [];
  while (joining.length < leaving.length) joining.push(await federation.recruit());
  const plan = life.planReshare(leaving, joining);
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
    reshare === null && federation.up.length === federation.history.n ? EVERYBODY : [],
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

/** The operators abort a reshare before its freeze. */
export const callOff = command({
  name: 'call-off',
  weight: 2,
  args: NO_ARGS,
  targets: ({ reshare }) => (reshare?.canBeCalledOff === true ? EVERYBODY : []),
  run: (life) => life.reshare!.callOff(),
});
