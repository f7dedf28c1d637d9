import { parseEnvelope } from '@wardkeep/protocol/internal';
import { queryNode } from '../../faults/corrupt-guardian.js';
import type { GuardianNode } from './guardian-node.js';
import type { Answer } from './node-console.js';
import { ignoreCodes, waitFor } from './wait.js';
import type { NodeChoices, World } from './world.js';

const MINUTE = 60_000;

/** What every guardian writes in a reshare once people have agreed, in order; `self` where it is its own word. */
export const RESHARE_STEPS = [
  'reshare-dealing self',
  'reshare-check self',
  'reshare-freeze self',
  'reshare-prepared self',
  'reshare-vote self',
  'reshare-held self',
  // Moved, and nothing encrypted anew yet.
  'membership-mark sealed',
  'frozen',
  'reshare-active self',
  'reshare-erased self',
] as const;

/**
 * How many reshares a test may run until a guardian takes one particular step. A guardian that the others overtake rightly skips
 * steps: once it has heard a quorum of votes, for example, it casts none of its own.
 */
export const RESHARES_TO_REACH_A_STEP = 5;

/** What a guardian shows of a reshare; undefined while it has not heard of it, or is a newcomer that has not joined yet. */
export const reshareViewOn = async (node: GuardianNode, reshareId: string): Promise<Answer> =>
  (await node.get('/admin/v1/reshares').catch(ignoreCodes('NOT_SEALED')))?.reshares.find(
    (shown: Answer) => shown.reshareId === reshareId,
  );

/** Statements of a type on a reshare that a node has. */
export async function statementsOn(node: GuardianNode, reshareId: string, type: string): Promise<string[]> {
  const rows = await queryNode(node, 'SELECT text FROM statements WHERE type = ?', [type]);
  return rows.map(({ text }) => String(text)).filter((text) => text.includes(reshareId));
}

/** Whether a guardian has signed a statement. */
export const isSignedBy = (index: number, text: string): boolean =>
  (parseEnvelope(text).body.signer as { readonly index: number }).index === index;

/** Proposes a reshare on the first of some nodes, and has the others agree. */
export async function agreeAll([first, ...others]: readonly GuardianNode[], request: object): Promise<string> {
  const { reshareId } = await (first as GuardianNode).post('/admin/v1/reshares', request);
  for (const node of others) {
    await waitFor('the proposal', () => reshareViewOn(node, reshareId));
    await node.post('/admin/v1/reshares/agree', { reshareId });
  }
  return reshareId;
}

/** Waits until all of some nodes show a stage of a reshare. */
export async function untilStage(nodes: readonly GuardianNode[], reshareId: string, stage: string): Promise<void> {
  for (const node of nodes)
    await waitFor(
      `${node.name}: ${stage}`,
      async () => (await reshareViewOn(node, reshareId))?.stage === stage,
      2 * MINUTE,
    );
}

/** Waits until each of some nodes knows that that many guardians have stopped, so that its timeouts have begun to run. */
export async function untilFrozen(nodes: readonly GuardianNode[], reshareId: string, count: number): Promise<void> {
  for (const node of nodes)
    await waitFor(
      `${node.name} to see the freeze`,
      async () => (await reshareViewOn(node, reshareId))?.stopped.length >= count,
    );
}

/** Has newcomers accept that they are to join. */
export async function acceptAll(newcomers: readonly GuardianNode[], reshareId: string): Promise<void> {
  for (const node of newcomers) {
    await waitFor(
      'the invitation',
      async () => (await node.get('/admin/v1/invitation')).invitation?.reshareId === reshareId,
    );
    await node.post('/admin/v1/invitation/accept', { reshareId });
  }
}

/** Has all stop for a reshare, and none go on: the first of them, who leads it, is down until it is started again. */
export async function freezeAll(
  nodes: readonly GuardianNode[],
  request: object,
  newcomers: readonly GuardianNode[] = [],
): Promise<string> {
  const [conductor, ...others] = nodes as [GuardianNode, ...GuardianNode[]];
  conductor.crashAfter('reshare-course self');
  const reshareId = await agreeAll(nodes, request);
  await acceptAll(newcomers, reshareId);
  await waitFor('its death', () => !conductor.isUp, MINUTE);
  conductor.crashAfter(null);
  await untilFrozen(others, reshareId, others.length);
  return reshareId;
}

/** Nodes that are no guardians yet, started, and their cards. */
export async function startNewcomers(
  world: World,
  names: readonly string[],
  choices: Omit<NodeChoices, 'name'> = {},
): Promise<{ readonly nodes: readonly GuardianNode[]; readonly cards: readonly string[] }> {
  const nodes = await Promise.all(names.map((name) => world.makeNode({ ...choices, name })));
  await Promise.all(nodes.map((node) => node.start()));
  return { nodes, cards: await Promise.all(nodes.map(async (node) => (await node.get('/admin/v1/card')).card)) };
}
