// @tier full
import { afterEach, describe, expect, it } from '@jest/globals';
import { encodeBase64url, generateKemKeyPair, systemRng } from '@wardkeep/crypto/internal';
import { type Suite, suiteOf } from '@wardkeep/protocol/internal';
import { Database } from '../../platform/database/index.js';
import { listRows } from '../../testing/tables.js';
import { eventually, type NodeFederation, startTestFederation } from '../../testing/test-federation.js';
import { PeerClient } from '../peers/peer.client.js';
import { PartsProgressService } from './consensus/parts-progress.service.js';
import { RecipientService } from './dealing/recipient.service.js';
import { enrolOn } from './enrolled.fixture.js';
import { type Nodes, refresh } from './refresh.fixture.js';
import { ReshareContentService } from './state/reshare-content.service.js';
import { ReshareRecordService } from './state/reshare-record.service.js';
import { ReshareSignerService } from './state/reshare-signer.service.js';

const ANSWER = '/peer/v1/reshare/answer';

describe('answers to false complaints', () => {
  let federation: NodeFederation;
  afterEach(async () => {
    delete process.env.WARDKEEP_SUITE;
    await federation?.stop();
  });

  /** Runs a refresh in which guardian 3 complains of every dealing, until all nodes have accepted all answers. */
  async function refute(suite: Suite, answerPath = ANSWER) {
    process.env.WARDKEEP_SUITE = suite;
    federation = await startTestFederation(3, undefined, { openEnrolment: true });
    const nodes = federation.nodes as Nodes;
    const [first, liar] = [nodes[0], nodes[2]!];
    await enrolOn(nodes);
    const traffic: unknown[] = [];
    for (const peers of nodes.map((node) => node.get(PeerClient))) {
      const post = peers.post.bind(peers);
      peers.post = async (index, path, body, options) => {
        const response = await post(index, path === ANSWER ? answerPath : path, body, options);
        traffic.push(body, response);
        return response;
      };
    }
    first.get(PartsProgressService).isComplete = () => Promise.resolve(false);
    liar.get(RecipientService).work = async ({ id: reshareId, batches }, agreed) => {
      for (const { dealings, manifestIds } of batches.values())
        for (const dealingId of dealings.keys())
          await liar
            .get(ReshareSignerService)
            .sign('reshare-check', { reshareId, dealingId, bad: [...manifestIds] }, agreed);
    };
    const reshareId = await refresh(nodes);
    for (const node of nodes)
      await eventually(async () => {
        const [batch] = (await node.get(ReshareRecordService).get(reshareId)).batches.values();
        return (
          batch?.complaints.size === 3 &&
          [...batch.dealings.values()].every(({ dealer }) => batch.dealt.isUsable(dealer))
        );
      });
    const record = await first.get(ReshareRecordService).get(reshareId);
    expect(suiteOf(record.agreed!)).toBe(suite);
    const [complaint] = [...record.batches.values()][0]!.complaints.values();
    const { digest } = complaint!.answer!;
    const [{ lookupId, paths }] = JSON.parse((await first.get(ReshareContentService).findAnswer(record, digest))!);
    const exposedIn = (data: unknown) =>
      [lookupId, paths.recovery.shard].filter((each) => JSON.stringify(data).includes(each));
    const rows = await Promise.all(nodes.map((node) => listRows(node.get(Database), 'reshare_contents', {})));
    return { sent: exposedIn(traffic), stored: exposedIn(rows), peers: liar.get(PeerClient), reshareId, digest };
  }

  it('put no shard or lookup id in traffic or a database, and are refused in plaintext in suite 2', async () => {
    const { sent, stored, peers, reshareId, digest } = await refute('wardkeep-2');
    expect([sent, stored]).toEqual([[], []]);
    const notFound = { code: 'CONTENT_NOT_FOUND' };
    await expect(peers.post(1, '/peer/v1/reshare/content', { name: digest })).rejects.toMatchObject(notFound);
    const key = encodeBase64url(generateKemKeyPair(systemRng).publicKey);
    await expect(peers.post(1, ANSWER, { reshareId, digest: reshareId, key })).rejects.toMatchObject(notFound);
    const unreduced = { reshareId, digest, key: `____${key.slice(4)}` };
    await expect(peers.post(1, ANSWER, unreduced)).rejects.toMatchObject({ code: 'BYTES_MALFORMED' });
  });

  it('travel in plaintext in suite 1 if peers lack the sealed route, and are still encrypted at rest', async () => {
    const { sent, stored } = await refute('wardkeep-1', '/peer/v1/reshare/unknown');
    expect([sent.length, stored]).toEqual([2, []]);
  });
});
