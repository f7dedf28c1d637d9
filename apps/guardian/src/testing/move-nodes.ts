// Moves running nodes into their next epoch without a reshare, signing each step with the nodes' own keys.
import { encodeBase64url } from '@wardkeep/crypto/internal';
import {
  type Body,
  Membership,
  signStatement,
  type StatementId,
  verifyCommitCertificate,
  verifySuccessorConfig,
  type SealedConfig,
} from '@wardkeep/protocol/internal';
import { AnnouncementRepository } from '../modules/membership/announcement.repository.js';
import { ConfigRepository } from '../modules/membership/config.repository.js';
import { EpochTransitionService } from '../modules/membership/epoch-transition.service.js';
import { FederationService } from '../modules/membership/federation.service.js';
import { OwnCardService } from '../modules/membership/own-card.service.js';
import { Database } from '../platform/database/index.js';
import { Keystore } from '../platform/keystore/keystore.js';
import { listRows } from './tables.js';
import {
  agreeOnHome,
  eventually,
  isActing,
  startTestFederation,
  startTestNodes,
  type FederationNode,
  type NodeFederation,
} from './test-federation.js';
import { startTestHome } from './test-home.js';

/** Nodes by index. */
type Nodes = ReadonlyMap<number, FederationNode>;

const ROOT = encodeBase64url(new Uint8Array(32)) as StatementId;

/**
 * Creates the next epoch's keys and its config, signed by all new guardians and q old ones.
 *
 * @param before - The guardians of the current config.
 * @param after - The guardians of the next config.
 */
export async function agreeOnNext(before: Nodes, after: Nodes): Promise<SealedConfig> {
  const [proposer] = before.values();
  if (proposer === undefined) throw new RangeError('a federation needs nodes');
  const membership = await proposer.get(FederationService).current();
  const { current, size } = membership;
  const epoch = current.epoch + 1;
  const guardians: { readonly index: number; readonly card: string }[] = [];
  for (const [index, node] of after) guardians.push({ index, card: await cardFor(node, epoch) });
  const old = [...before.values()].slice(0, size.approvalThreshold).map((node) => keyOf(node, current.epoch));
  const own = await proposer.get(FederationService).sign('currency', { nonce: ROOT, configId: current.id });
  const t = Math.floor(after.size / 2) + 1;
  const body = {
    type: 'federation-config',
    version: 1,
    federationId: membership.federationId,
    epoch,
    signer: own.body.signer,
    generation: own.by.generation,
    issuedAt: Date.now(),
    name: membership.name,
    previous: current.id,
    recoverThreshold: t,
    approvalThreshold: t,
    policies: membership.signedPolicies,
    guardians,
  };
  const keys = [...old, ...[...after.values()].map((node) => keyOf(node, epoch))];
  const { text } = signStatement(body as unknown as Body<'federation-config'>, ...keys);
  return verifySuccessorConfig(text, membership);
}

/** Stores the agreed config on a node. A joining node also gets the founding config and all URLs from `teacher`. */
export async function announceAgreed(
  node: FederationNode,
  agreed: SealedConfig,
  teacher: FederationNode,
): Promise<void> {
  const configs = node.get(ConfigRepository);
  const service = node.get(FederationService);
  const isNew = (await service.find()) === null;
  const { chain } = await teacher.get(FederationService).current();
  const urls = await listRows(teacher.get(Database), 'announcements', {});
  const kept = await Promise.all(urls.map((row) => teacher.get(AnnouncementRepository).find(row.signer_key)));
  await node.get(Database).write(async (tx) => {
    if (isNew) await configs.insert(tx, chain[0].config, Date.now());
    if (isNew) await configs.markSealed(tx, chain[0].config, Date.now());
    for (const announcement of kept)
      if (announcement !== null) await node.get(AnnouncementRepository).save(tx, announcement);
    await configs.insertAgreed(tx, agreed, Date.now());
  });
  await service.refresh();
}

/** Collects the commit votes of q guardians, and returns the resulting membership. */
export async function commitTo(before: Nodes, agreed: SealedConfig): Promise<Membership> {
  const [first] = before.values();
  if (first === undefined) throw new RangeError('a federation needs nodes');
  const membership = await first.get(FederationService).current();
  const decided = {
    reshareId: ROOT,
    successorId: agreed.id,
    courseId: ROOT,
    root: ROOT,
    ballot: 0,
    decision: 'commit',
  } as const;
  const voters = [...before.values()].slice(0, membership.size.approvalThreshold);
  const votes = voters.map((node) => node.get(FederationService).sign('reshare-vote', decided));
  const texts = (await Promise.all(votes)).map(({ text }) => text);
  const step = { config: agreed, certificate: verifyCommitCertificate(texts, membership, agreed) };
  return new Membership({ chain: [...membership.chain, step], instances: membership.instances });
}

/** Makes one node enter the next epoch. */
export async function moveNode(node: FederationNode, next: Membership): Promise<void> {
  await node.get(EpochTransitionService).enter(next);
}

/** Starts three nodes in epoch 2: guardians 1 and 2 have stayed, 3 has left and 4 has joined. They have named a home. */
export async function startMovedFederation(): Promise<NodeFederation> {
  const founded = await startTestFederation(3);
  const joined = await startTestNodes(1);
  const [first, second, third] = founded.nodes as [FederationNode, FederationNode, FederationNode];
  const [fourth] = joined.nodes as [FederationNode];
  const before = new Map([first, second, third].map((node, at) => [at + 1, node] as const));
  const after = new Map([
    [1, first],
    [2, second],
    [4, fourth],
  ]);
  const agreed = await agreeOnNext(before, after);
  for (const node of [first, second, third, fourth]) await announceAgreed(node, agreed, first);
  const next = await commitTo(before, agreed);
  await third.stop();
  const nodes = [...after.values()];
  for (const node of nodes) await moveNode(node, next);
  for (const node of nodes) await eventually(() => isActing(node));
  const home = await startTestHome();
  await agreeOnHome(home.choice, nodes);
  const stop = async (): Promise<void> => {
    await Promise.all([founded.stop(), joined.stop(), home.stop()]);
  };
  return { nodes, stop };
}

function keyOf(node: FederationNode, epoch: number) {
  return node.get(Keystore).signingKey(epoch);
}

/** Creates a node's keys and card for an epoch. */
async function cardFor(node: FederationNode, epoch: number): Promise<string> {
  return (await node.get(OwnCardService).prepareNextEpoch(epoch)).card.text;
}
