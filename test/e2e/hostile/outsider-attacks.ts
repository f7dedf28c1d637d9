// Unauthenticated floods from the internet.
import { afterAll, expect, it } from '@jest/globals';
import { encodeBase64url, systemRng, utf8 } from '@wardkeep/crypto/internal';
import { buildClaim, buildEvidenceList, PUBLIC_API, sealEvidence, signInviteUse } from '@wardkeep/protocol/internal';
import type { Socket } from 'node:net';
import { joinedDevice, newIdentity } from '../support/claims/index.js';
import { contentOf, sendRaw } from '../support/enrolling/index.js';
import { CONNECTION_LOST, ignoreCodes } from '../harness/index.js';
import { EVERYBODY, type FederationUnderAttack } from './federation-under-attack.js';
import { fakeClaim } from './fake-statements.js';
import { holdOpen, Outsider } from './outsider.js';
import { sealAs, stageRequestOf } from './planted-backup.js';

const KIB = 1024;
const MIB = 1024 * KIB;
const JSON_ROUTES = [PUBLIC_API.carry.path, PUBLIC_API.openClaim.path, '/peer/v1/push'];

/** @param siege - the federation, once it is there */
export function outsiderAttacks(siege: () => FederationUnderAttack): void {
  const sockets: Socket[] = [];
  afterAll(() => sockets.forEach((socket) => socket.destroy()));

  it('rejects oversized, deeply nested and invalid bodies, with short error responses', async () => {
    const large = `{"a":"${'x'.repeat(22 * MIB)}"}`;
    const deep = `${'['.repeat(50_000)}${']'.repeat(50_000)}`;
    const wrong = JSON.stringify({ statements: Array(9000).fill(7), more: 'x'.repeat(100 * KIB) });
    await siege().during(async () => {
      for (const path of JSON_ROUTES) {
        const url = siege().urlOf(1, path);
        const isPeers = path.startsWith('/peer');
        // A connection that is closed while the rest is still on its way is a refusal too.
        const refusal = await sendRaw(url, { content: large }).catch(ignoreCodes(...CONNECTION_LOST));
        if (refusal !== undefined) expect([path, refusal.status]).toEqual([path, isPeers ? 401 : 413]);
        for (const content of [deep, wrong]) {
          const answer = await sendRaw(url, { content });
          expect([path, answer.status]).toEqual([path, isPeers ? 401 : 400]);
          expect(JSON.stringify(answer.body).length).toBeLessThan(4 * KIB);
        }
      }
    });
  });

  it('keeps serving while connections with unfinished bodies are held open', async () => {
    await siege().during(async () => {
      for (const index of EVERYBODY) {
        for (let many = 0; many < 40; many += 1) sockets.push(holdOpen(siege().federation.at(index).url));
      }
      await expect(siege().use()).resolves.toBeUndefined();
    });
  });

  it('accepts two evidence lists but no upload for a claim without admission', async () => {
    const { config } = siege();
    const bytes = new Uint8Array(3 * MIB);
    bytes.set(utf8('%PDF-1.7 '));
    const document = sealEvidence({ mediaType: 'application/pdf', bytes }, systemRng);
    const built = await buildClaim({ config, identity: newIdentity(), contact: '', now: Date.now() }, systemRng);
    const stranger = new Outsider('203.0.113.30');
    const named = async (issuedAt: number): Promise<unknown> => {
      const input = { config, claimId: built.claim.id, sessionKey: built.session.signing, documents: [document] };
      const { evidence, parcels } = await buildEvidenceList({ ...input, now: issuedAt });
      const list = { evidence: evidence.text, parcels };
      return (await stranger.post(siege().urlOf(1, PUBLIC_API.nameEvidence.path), list)).code ?? 'ok';
    };
    await siege().during(async () => {
      const request = { claim: built.claim.text, parcels: built.parcels };
      await stranger.post(siege().urlOf(1, PUBLIC_API.openClaim.path), request);
      const now = Date.now();
      expect([await named(now), await named(now + 1), await named(now + 2)]).toEqual(['ok', 'ok', 'ADMISSION_NEEDED']);
      const { item, ciphertext } = document;
      const content = contentOf({ claimId: built.claim.id, digest: item.digest, payload: ciphertext });
      const sent = await stranger.send(siege().urlOf(1, PUBLIC_API.evidence.path), content);
      expect(sent.code).toBe('ADMISSION_NEEDED');
    });
  });

  it('rejects an unknown invite before receiving the payload', async () => {
    const { federation, config } = siege();
    const sealed = await sealAs(await joinedDevice(federation));
    const invite = signInviteUse(systemRng.bytes(16), config.federationId, sealed.manifest.body.header.ownerKey);
    const parcel = encodeBase64url(systemRng.bytes(1000));
    const { content, contentType } = contentOf({ ...stageRequestOf(sealed, 1), parcel, invite });
    const head = (content as Uint8Array).subarray(0, (content as Uint8Array).indexOf(0x0a) + 1);
    const url = siege().urlOf(1, PUBLIC_API.stage.path);
    await siege().during(async () => {
      for (let many = 1; many <= 20; many += 1) {
        const stranger = new Outsider(`203.0.113.${String(100 + many)}`);
        expect(await stranger.begin(url, contentType ?? '', head, (content as Uint8Array).length)).toBe(
          'INVITE_UNKNOWN',
        );
      }
    });
  });

  it('rate-limits all spellings of one IP address together, and no other address', async () => {
    const url = siege().urlOf(2, '/health/ready');
    const ask = async (address: string): Promise<number> =>
      (await new Outsider(address).send(url, { method: 'GET', contentType: null })).status;
    await siege().during(async () => {
      const spellings = Array.from({ length: 50 }, (_, port) => [
        `192.0.2.8:${String(4000 + port)}`,
        `[::ffff:192.0.2.8]:${String(4000 + port)}`,
        '::ffff:192.0.2.8',
      ]).flat();
      const statuses: number[] = [];
      for (const address of spellings) statuses.push(await ask(address));
      expect(new Set(statuses)).toEqual(new Set([200, 429]));
      expect([await ask('192.0.2.9'), await ask('::ffff:192.0.2.10')]).toEqual([200, 200]);
    });
  });
}

/**
 * Last of all: for a minute afterwards this guardian takes claims of nobody without a code, and learns of others' from its peers.
 *
 * @param siege - the federation, once it is there
 */
export function floodOfClaims(siege: () => FederationUnderAttack): void {
  it('accepts a claim with an admission code while strangers exhaust the claim limit', async () => {
    const { config, federation } = siege();
    const url = siege().urlOf(1, PUBLIC_API.openClaim.path);
    const open = async (address: string, code?: string): Promise<unknown> => {
      const { text: claim, parcels } = fakeClaim(config);
      const body = { claim, parcels, ...(code === undefined ? {} : { admissionCode: code }) };
      return (await new Outsider(address).post(url, body)).code ?? 'ok';
    };
    const codes: unknown[] = [];
    const flood = async (address: string): Promise<void> => {
      for (let many = 0; many < 11; many += 1) codes.push(await open(address));
    };
    await siege().during(async () => {
      // Sixty a minute for all of them: these are more than two minutes' worth, should one end meanwhile.
      await Promise.all(Array.from({ length: 14 }, (_, at) => flood(`198.51.${String(at + 1)}.1`)));
      expect(codes).toEqual(expect.arrayContaining(['ok', 'CLAIMS_FULL']));
      const { code } = await federation.at(1).post('/admin/v1/admission-codes');
      expect(await open('203.0.113.1', code as string)).toBe('ok');
    });
  });
}
