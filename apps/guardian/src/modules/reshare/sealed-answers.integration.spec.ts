// @tier full
import { afterEach, describe, expect, it, jest } from '@jest/globals';
import { encodeBase64url, generateKemKeyPair, systemRng } from '@wardkeep/crypto/internal';
import { type Suite, suiteOf } from '@wardkeep/protocol/internal';
import { Database } from '../../platform/database/index.js';
import { listRows } from '../../testing/tables.js';
import { eventually, type NodeFederation, startTestFederation } from '../../testing/test-federation.js';
import { signSuite1Cards } from '../../testing/versions.fixture.js';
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
    jest.restoreAllMocks();
    await federation?.stop();
  });

  /** Runs a refresh in which guardian 3 complains of every dealing, until all nodes have accepted all answers. */
  async function refute(suite: Suite) {
    if (suite === 'wardkeep-1') signSuite1Cards();
    federation = await startTestFederation(3, undefined, { openEnrolment: true });
    const nodes = federation.nodes as Nodes;
    const [first, liar] = [nodes[0], nodes[2]!];
    await enrolOn(nodes);
    const traffic: unknown[] = [];
    for (const peers of nodes.map((node) => node.get(PeerClient))) {
      const post = peers.post.bind(peers);
      peers.post = async (index, path, body, options) => {
        const response = await post(index, path, body, options);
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

  it.each(['wardkeep-1', 'wardkeep-2'] as const)(
    'put no shard or lookup id in traffic or a database in %s',
    async (suite) => {
      const { sent, stored, peers, reshareId, digest } = await refute(suite);
      expect([sent, stored]).toEqual([[], []]);
      const notFound = { code: 'CONTENT_NOT_FOUND' };
      await expect(peers.post(1, '/peer/v1/reshare/content', { name: digest })).rejects.toMatchObject(notFound);
      const key = encodeBase64url(generateKemKeyPair(systemRng).publicKey);
      await expect(peers.post(1, ANSWER, { reshareId, digest: reshareId, key })).rejects.toMatchObject(notFound);
      const unreduced = { reshareId, digest, key: `____${key.slice(4)}` };
      await expect(peers.post(1, ANSWER, unreduced)).rejects.toMatchObject({ code: 'BYTES_MALFORMED' });
    },
  );
});
