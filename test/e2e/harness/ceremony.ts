import { type FederationPolicies, type HomeChoice, LIMITS, type PreflightFailure } from '@wardkeep/protocol/internal';
import type { GuardianNode } from './guardian-node.js';
import { ignoreCodes, waitFor } from './wait.js';

const HOLDER = 'Valley Software';

/** What a federation is founded with. */
export interface FoundingPlan {
  readonly name?: string;
  readonly recoverThreshold?: number;
  readonly approvalThreshold?: number;
  readonly policies?: Partial<FederationPolicies>;
  /** Where the app is served. Without it, the federation issues no invite. */
  readonly home?: string | undefined;
}

/** A config in the ceremony, as a node shows it. */
export interface ShownProposal {
  readonly configId: string;
  readonly federationId: string;
  readonly fingerprint: readonly string[];
  readonly status: 'proposed' | 'signed' | 'sealed' | 'refused';
  readonly signedBy: readonly number[];
  readonly missing: readonly number[];
  readonly home?: HomeChoice | null;
}

/** @returns every node's card, as its operator would send it to the others */
export async function collectCards(nodes: readonly GuardianNode[]): Promise<string[]> {
  const answers = await Promise.all(nodes.map((node) => node.get('/admin/v1/card')));
  return answers.map(({ card }) => card as string);
}

/** Lets one guardian propose a config of all cards; the order of the cards is that of the indexes. */
export async function propose(
  node: GuardianNode,
  cards: readonly string[],
  plan: FoundingPlan = {},
): Promise<ShownProposal> {
  const { name = 'Valley mint', home: url, ...rest } = plan;
  // No delay unless a test is about it: nobody has a week to wait. Only a trial can wait less.
  const { recoveryDelaySeconds = 0 } = plan.policies ?? {};
  const isTrial = recoveryDelaySeconds < LIMITS.recoveryDelaySeconds;
  const policies = { ...plan.policies, recoveryDelaySeconds, ...(isTrial && { trial: true }) };
  const home = url === undefined ? undefined : { url, holder: HOLDER };
  return node.post('/admin/v1/federation/propose', { ...rest, name, cards, policies, home });
}

/** @returns the configs that a node knows of */
async function listProposals(node: GuardianNode): Promise<ShownProposal[]> {
  return (await node.get('/admin/v1/federation/proposal?preflight=false')).proposals;
}

/** Waits until a node has heard of a config. */
export async function untilProposed(node: GuardianNode, configId: string): Promise<ShownProposal> {
  const find = async (): Promise<ShownProposal | undefined> =>
    (await listProposals(node)).find((proposal) => proposal.configId === configId);
  return waitFor(`${node.name} to hear of the proposal`, find);
}

/** A node gives a peer 5 seconds for a probe and 15 for its report. A node that waits for a processor can miss either. */
const isTimeout = ({ code, detail }: PreflightFailure): boolean =>
  code === 'NO_REPORT' || detail.endsWith('PEER_TIMEOUT');

/**
 * Waits until a node shows that the preflight passes. Every node keeps its successful probes for a minute, so signing
 * repeats none.
 *
 * @param isExpected - failures besides timeouts that end by themselves; any other ends the wait
 */
export async function untilPreflightPasses(
  node: GuardianNode,
  configId: string,
  isExpected: (failure: PreflightFailure) => boolean = () => false,
): Promise<void> {
  await waitFor(`the preflight of ${node.name} to pass`, async () => {
    const { proposals } = await node.get('/admin/v1/federation/proposal');
    const failures: PreflightFailure[] = proposals.find((each: ShownProposal) => each.configId === configId).preflight
      .failures;
    const lasting = failures.filter((failure) => !isTimeout(failure) && !isExpected(failure));
    if (lasting.length > 0) throw new Error(`preflight failed: ${lasting.map(({ detail }) => detail).join('; ')}`);
    return failures.length === 0;
  });
}

/** Lets a guardian compare the words with those of the proposer, and sign. */
export async function compareAndSign(node: GuardianNode, proposal: ShownProposal): Promise<void> {
  const shown = await untilProposed(node, proposal.configId);
  if (shown.fingerprint.join(' ') !== proposal.fingerprint.join(' ')) throw new Error(`${node.name} shows other words`);
  await node.post('/admin/v1/federation/sign', { configId: proposal.configId, home: shown.home });
}

/** Waits until nodes know all signatures. */
export async function untilSealed(nodes: readonly GuardianNode[], configId: string): Promise<void> {
  const isSealed = async (node: GuardianNode): Promise<boolean> =>
    (await listProposals(node)).some((proposal) => proposal.configId === configId && proposal.status === 'sealed');
  // All nodes share this machine, and each sends its signatures to every other.
  const timeoutMs = Math.max(40, nodes.length ** 2) * 1000;
  await Promise.all(
    nodes.map((node) => waitFor(`${node.name} to see the config sealed`, () => isSealed(node), timeoutMs)),
  );
}

/** The whole ceremony: cards, proposal, comparison, signatures, sealing, and the first catching up. */
export async function holdCeremony(nodes: readonly GuardianNode[], plan: FoundingPlan = {}): Promise<ShownProposal> {
  const [first, ...others] = nodes;
  if (first === undefined) throw new Error('a ceremony needs nodes');
  const proposal = await propose(first, await collectCards(nodes), plan);
  await untilPreflightPasses(first, proposal.configId);
  await Promise.all(others.map((node) => compareAndSign(node, proposal)));
  await untilSealed(nodes, proposal.configId);
  await Promise.all(nodes.map((node) => node.untilReady()));
  if (plan.home !== undefined) await untilHomeIs(plan.home, nodes);
  return proposal;
}

/** Waits until nodes know that a home is in force. */
export async function untilHomeIs(url: string, nodes: readonly GuardianNode[]): Promise<void> {
  const isKnown = async (node: GuardianNode): Promise<boolean> =>
    (await node.get('/admin/v1/federation/home')).inForce?.url === url;
  await Promise.all(nodes.map((node) => waitFor(`${node.name} to know the home`, () => isKnown(node))));
}

/** Whether a node's program is of a release in which the app has a home. */
export const knowsHomes = async (node: GuardianNode): Promise<boolean> =>
  (await node.get('/admin/v1/federation/home').catch(ignoreCodes('NOT_FOUND'))) !== undefined;

/** Lets every guardian sign a home, as after an upgrade or for a move, and waits until all know that it is in force. */
export async function agreeOnHome(nodes: readonly GuardianNode[], url: string): Promise<void> {
  for (const node of nodes) await node.post('/admin/v1/federation/home', { url, holder: HOLDER });
  await untilHomeIs(url, nodes);
}
