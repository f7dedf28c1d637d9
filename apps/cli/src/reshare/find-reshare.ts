import type { ConfigView, InvitationView, ReshareView } from '@wardkeep/operator';
import { setTimeout as sleep } from 'node:timers/promises';
import { CliError } from '../command/cli-error.js';
import type { NodeConsole } from '../node/node-console.js';
import { type DealingRate, dealingRateOf } from './reshare.view.js';

export const RESHARE_ARGUMENT = 'reshare id or id prefix; optional if only one reshare is in progress';

const POLL_MS = 1000;
/** A shorter prefix could be a word. */
const MIN_PREFIX_LENGTH = 6;

/** Includes `moving`, because a reshare that continued without a lost guardian never reaches `done`. */
const isDecided = ({ stage }: ReshareView): boolean => ['moving', 'done', 'aborted'].includes(stage);

/** Whether the reshare was aborted, or every prepared guardian has entered the new epoch. */
const isOver = ({ stage, prepared, active }: ReshareView): boolean =>
  stage === 'done' || stage === 'aborted' || (stage === 'moving' && prepared.every((index) => active.includes(index)));

/**
 * Selects a reshare.
 *
 * @param reshares - newest first
 * @param named - id or id prefix; optional if only one is in progress
 * @param orLast - fall back to the newest if none is in progress
 * @throws CliError USAGE, AMBIGUOUS
 */
export function chooseReshare(
  reshares: readonly ReshareView[],
  named: string | undefined,
  orLast = false,
): ReshareView {
  const open = reshares.filter((each) => !isDecided(each));
  const matches =
    named === undefined
      ? open
      : reshares.filter(({ reshareId }) => named.length >= MIN_PREFIX_LENGTH && reshareId.startsWith(named));
  const [one = named === undefined && orLast ? reshares[0] : undefined, ...others] = matches;
  if (one === undefined) {
    const none = 'no reshare is in progress: start one with wardkeep reshare propose';
    throw new CliError('USAGE', named === undefined ? none : 'no such reshare: see wardkeep reshare show');
  }
  if (others.length === 0) return one;
  const ids = matches.map(({ reshareId }) => reshareId).join(', ');
  throw new CliError('AMBIGUOUS', `several reshares are in progress, select one: ${ids}`);
}

/** Newest first. */
export async function listReshares(node: NodeConsole): Promise<readonly ReshareView[]> {
  return (await node.send('reshares')).reshares;
}

/** The invitation of a new node; null on any other node. */
export async function findInvitation(node: NodeConsole): Promise<InvitationView | null> {
  return (await node.send('invitation')).invitation;
}

/** Lists reshares from the one that invited this node, which it learns of last and only after all have agreed. */
async function listSinceInvited(node: NodeConsole) {
  const invitation = await findInvitation(node);
  const all = await listReshares(node);
  if (invitation?.isAccepted !== true) return { all, own: all, isJoining: false };
  const own = all.filter(({ successor }) => successor.epoch >= invitation.successor.epoch);
  return { all, own, isJoining: own.length === 0 };
}

/** Candidates for `reshare show`: all if one is named, else those since this node's invitation (`wait` for it). */
export async function listToShow(
  node: NodeConsole,
  named: string | undefined,
  wait: boolean,
  signal: AbortSignal,
): Promise<readonly ReshareView[]> {
  for (;;) {
    const { all, own, isJoining } = await listSinceInvited(node);
    if (!isJoining || !wait) return named === undefined ? own : all;
    await sleep(POLL_MS, undefined, { signal });
  }
}

/** The current config, and the names of all current and former guardians. */
export async function knownConfigs(
  node: NodeConsole,
): Promise<{ readonly current: ConfigView; readonly names: Map<number, string> }> {
  const { configs } = await node.send('configHistory');
  const [current] = configs;
  if (current === undefined)
    throw new CliError('USAGE', 'this node is not in a federation: see wardkeep federation show');
  return { current, names: new Map(configs.toReversed().flatMap(namesIn)) };
}

export const namesIn = ({ guardians }: ConfigView): (readonly [number, string])[] =>
  guardians.map(({ index, name }) => [index, name] as const);

/** Null outside the dealing stage. */
export async function findDealingRate(node: NodeConsole, view: ReshareView): Promise<DealingRate | null> {
  if (view.stage !== 'dealing') return null;
  const { committedVersions } = await node.send('members');
  return dealingRateOf(view, committedVersions, Date.now());
}

/** Polls a reshare until it ends or needs the operator's decision. */
export async function waitForReshare(
  node: NodeConsole,
  first: ReshareView,
  signal: AbortSignal,
  onPoll: (view: ReshareView) => Promise<void>,
): Promise<ReshareView> {
  for (let view = first; ; view = chooseReshare(await listReshares(node), first.reshareId)) {
    await onPoll(view);
    if (isOver(view) || view.question !== null || view.dispute !== null) return view;
    await sleep(POLL_MS, undefined, { signal });
  }
}

/** Names of all present, former and proposed guardians. */
export async function namesFor(node: NodeConsole, { successor }: ReshareView): Promise<Map<number, string>> {
  return new Map([...(await knownConfigs(node)).names, ...namesIn(successor)]);
}
