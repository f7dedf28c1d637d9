import { type FederationStatus, RESHARE_STAGES, type ReshareStage, type ReshareView } from '@wardkeep/operator';
import { findSelf } from '../federation/find-self.js';

export const RESHARE_STEPS = RESHARE_STAGES.filter((stage) => stage !== 'aborted');
export type ReshareStep = (typeof RESHARE_STEPS)[number];
/** A step whose progress can be counted. */
type CountedStep = Exclude<ReshareStep, 'deciding'>;

export interface StepProgress {
  readonly count: number;
  readonly all: number;
  readonly missing: readonly number[];
}

/** Guardian indexes of the outgoing epoch, ascending. */
export const guardiansBefore = ({ successor, joining, leaving }: ReshareView): readonly number[] =>
  [...successor.guardians.map(({ index }) => index).filter((index) => !joining.includes(index)), ...leaving].sort(
    (a, b) => a - b,
  );

export const isUnderWay = ({ stage }: { readonly stage: ReshareStage }): boolean =>
  stage !== 'done' && stage !== 'aborted';

type Membership = Pick<FederationStatus, 'self' | 'config'>;

/** Whether this node is a guardian of the outgoing epoch. Only those vote on a reshare. */
export const hasSay = ({ leaving }: Pick<ReshareView, 'leaving'>, { self, config }: Membership): boolean =>
  findSelf(config) !== undefined || leaving.some((index) => index === self);

export const isJoining = (view: ReshareView, membership: Membership): boolean =>
  isUnderWay(view) && view.joining.some((index) => index === membership.self) && !hasSay(view, membership);

export { isReshareWaitingFor as isWaitingFor } from '@wardkeep/operator';

/** Whether the reshare is complete and every outgoing guardian has destroyed its old keys. */
export const isErased = (view: ReshareView): boolean =>
  view.stage === 'done' && progressOf(view, 'done').missing.length === 0;

/** All next-epoch guardians must agree. Leaving guardians must agree only if those who stay are short of a quorum. */
function agreement(view: ReshareView): StepProgress {
  const next = view.successor.guardians.map(({ index }) => index);
  const before = guardiansBefore(view);
  const isShort = before.length - view.leaving.length < view.needed;
  const asked = isShort ? [...next, ...view.leaving] : next;
  const has = new Set([...view.joined, ...view.agreeing]);
  const missing = asked.filter((index) => !has.has(index));
  return { count: asked.length - missing.length, all: asked.length, missing };
}

/** @param committed - number of backups on this node, some of which may not be in a batch yet */
export function progressOf(view: ReshareView, step: CountedStep, committed = 0): StepProgress {
  const next = view.successor.guardians.map(({ index }) => index);
  const of = (all: readonly number[], done: readonly number[]): StepProgress => {
    const missing = all.filter((index) => !done.includes(index));
    return { count: all.length - missing.length, all: all.length, missing };
  };
  switch (step) {
    case 'proposed':
      return agreement(view);
    case 'dealing':
      return { count: view.dealt, all: Math.max(view.backups, committed), missing: [] };
    case 'stopping':
      return of(guardiansBefore(view), view.stopped);
    case 'preparing':
      return of(next, view.prepared);
    case 'moving':
      return of(next, view.active);
    case 'done':
      return of(guardiansBefore(view), view.erased);
  }
}

/** The dealing rate and the estimated time left. Null if there is no basis for an estimate. */
export function paceOf(
  { agreedAt, dealt }: Pick<ReshareView, 'agreedAt' | 'dealt'>,
  all: number,
  now: number,
): { readonly perMinute: number; readonly leftMs: number } | null {
  const passed = now - (agreedAt ?? now);
  if (passed <= 0 || dealt === 0 || dealt >= all) return null;
  const minutes = Math.ceil(((all - dealt) * passed) / dealt / 60_000);
  return { perMinute: Math.round((dealt * 60_000) / passed), leftMs: minutes * 60_000 };
}
