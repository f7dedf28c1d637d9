import { describe, expect, it } from '@jest/globals';
import { encodeBase64url, signingKeyPairFromSeed } from '@wardkeep/crypto/internal';
import { signStatement, verifyCard } from '@wardkeep/protocol/internal';
import { FakeClock } from '../../testing/fake-clock.js';
import { HelloClient } from './hello.client.js';
import { NodeClient } from './node.client.js';
import { type PeerResponse, PeerTransport } from './transport.js';

const memberOf = (fill: number) => {
  const key = signingKeyPairFromSeed(new Uint8Array(32).fill(fill));
  const publicKey = encodeBase64url(key.publicKey);
  const common = { version: 1, federationId: null, epoch: 1, signer: { role: 'node', key: publicKey }, issuedAt: 1 };
  const keys = { sealingKey: publicKey };
  const fields = { name: 'Ada', contact: 'ada', softwareVersion: '0.1.0', protocolVersion: 1 };
  const card = signStatement({ ...common, ...keys, ...fields, type: 'guardian-card' } as never, key);
  const announcement = signStatement(
    { ...common, type: 'url-announcement', urls: ['https://ada.example'] } as never,
    key,
  );
  return { publicKey, card: verifyCard(card.text), announcement: announcement.text };
};

const ada = memberOf(1);
const eve = memberOf(2);
const clock = new FakeClock();
const hello = {
  card: ada.card.text,
  announcement: ada.announcement,
  protocolVersion: 1,
  softwareVersion: '0.2.0',
  time: clock.time + 700,
  epoch: null,
  configId: null,
};

function probeWith(status: number, body: unknown): Promise<unknown> {
  class Answering extends PeerTransport {
    override async send(): Promise<PeerResponse> {
      return { status, body, elapsedMs: 12 };
    }
  }
  const nodes = new NodeClient(new Answering());
  const announcements = {
    findFirst: async () => ({ text: ada.announcement, body: { urls: ['https://ada.example'] } }),
  };
  return new HelloClient(nodes, announcements as never, {} as never, clock).probe([ada.publicKey], 100);
}

describe('when a peer is probed with hello', () => {
  it('reports the clock difference, the latency and the software version', async () => {
    expect(await probeWith(200, hello)).toMatchObject({
      clockDifferenceMs: 706,
      latencyMs: 12,
      softwareVersion: '0.2.0',
    });
  });

  it('throws NODE_EARLY_FORMAT when a node of the early format answers', async () => {
    const card = JSON.stringify({ body: { ...ada.card.body, instanceKey: eve.publicKey } });
    await expect(probeWith(200, { ...hello, card })).rejects.toMatchObject({ code: 'NODE_EARLY_FORMAT' });
  });

  it('throws CARD_DIFFERS when another guardian answers', async () => {
    await expect(probeWith(200, { ...hello, card: eve.card.text })).rejects.toMatchObject({ code: 'CARD_DIFFERS' });
    await expect(probeWith(200, { ...hello, card: '{}' })).rejects.toMatchObject({ code: 'CARD_DIFFERS' });
  });

  it('throws VERSION_DIFFERS for another version of the protocol', async () => {
    await expect(probeWith(200, { ...hello, protocolVersion: 2 })).rejects.toMatchObject({ code: 'VERSION_DIFFERS' });
    await expect(probeWith(200, { protocolVersion: 2 })).rejects.toMatchObject({ code: 'VERSION_DIFFERS' });
  });

  it('throws SEALED for a sealed peer', async () => {
    await expect(probeWith(200, { ...hello, sealed: true })).rejects.toMatchObject({ code: 'SEALED' });
  });

  it('throws ANSWER_INVALID for a malformed response', async () => {
    await expect(probeWith(200, { ok: true })).rejects.toMatchObject({ code: 'ANSWER_INVALID' });
    const problem = { type: 't', title: 't', status: 500, code: 'INTERNAL' };
    await expect(probeWith(500, problem)).rejects.toMatchObject({ code: 'ANSWER_INVALID' });
  });
});
