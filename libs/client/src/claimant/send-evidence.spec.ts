// @tier ci
import { beforeAll, beforeEach, describe, expect, it } from '@jest/globals';
import { openEvidence, parseEnvelopeOf, type NameEvidenceRequest } from '@wardkeep/protocol/internal';
import { buildFederation, problem, signAsGuardian } from '@wardkeep/testing';
import { encodeBase64url } from '@wardkeep/crypto/internal';
import { claimStatus } from './claim-status.js';
import { memoryStore, readState, type DeviceStore } from '../core/index.js';
import { CountingStore } from '../core/state/counting-store.fixture.js';
import { deviceOf, inviteTo } from '../federation/epoch-transition.fixture.js';
import { join } from '../federation/join.js';
import { openClaim } from './open-claim.js';
import { storeBackup, type StoredBackup } from './opened-claim.fixture.js';
import { IDENTITY, releasingNodes, type ReleasingNodes } from './recovery/releasing-nodes.fixture.js';
import { sendEvidence } from './send-evidence.js';
import { addEvidence } from './add-evidence.js';

const pdf = (name: string) => {
  return { mediaType: 'application/pdf', bytes: new Uint8Array(300).fill(name.length), name } as const;
};

/** The evidence that one fake guardian stores for a claim. */
interface EvidenceStore {
  readonly named: Set<string>;
  readonly held: Map<string, Uint8Array>;
  lists: number;
}

describe('when a claimant submits evidence', () => {
  let kept: StoredBackup;
  let nodes: ReleasingNodes;
  let store: DeviceStore;
  let evidenceStores: Map<number, EvidenceStore>;
  /** Guardians that know of the admission. */
  let admitted: Set<number>;
  /** Guardians whose evidence storage is full. */
  let full: Set<number>;
  beforeAll(async () => {
    kept = await storeBackup(buildFederation);
  });
  const device = () => deviceOf(store, nodes.transport);
  const scriptEvidenceRoutes = (): void => {
    for (const { index } of nodes.federation.guardians) {
      const shelf = evidenceStores.get(index) ?? {
        named: new Set<string>(),
        held: new Map<string, Uint8Array>(),
        lists: 0,
      };
      evidenceStores.set(index, shelf);
      nodes.corrupt(index, 'queryClaim', async (honest, { query }: { query: string }) => {
        const { claimId } = parseEnvelopeOf(query, 'claim-query').body;
        const admission = () => signAsGuardian(nodes.federation, 1, 'admission', { claimId }).text;
        return {
          ...((await honest()) as object),
          status: 'open',
          votes: [],
          admissions: admitted.has(index) ? [admission()] : [],
          evidence: [...shelf.named].map((digest) => ({ digest, isHere: shelf.held.has(digest) })),
        };
      });
      nodes.corrupt(index, 'nameEvidence', (_, { evidence }: NameEvidenceRequest) => {
        shelf.lists++;
        for (const { digest } of parseEnvelopeOf(evidence, 'evidence').body.items) shelf.named.add(digest);
        return { named: true };
      });
      nodes.corrupt(index, 'evidence', (_, { digest, payload }: { digest: string; payload: Uint8Array }) => {
        if (!admitted.has(index)) return problem(403, 'ADMISSION_NEEDED');
        if (full.has(index)) return problem(503, 'EVIDENCE_FULL');
        shelf.held.set(digest, payload);
        return { stored: true };
      });
    }
  };
  beforeEach(async () => {
    [evidenceStores, admitted, full] = [new Map(), new Set(), new Set()];
    nodes = await releasingNodes(kept.federation, kept.backup);
    store = memoryStore();
    scriptEvidenceRoutes();
    await join(device(), inviteTo(kept.federation));
  });
  const held = () => [...evidenceStores.values()].map((shelf) => shelf.held.size);
  const contents = async () => (await readState({ store })).claims[0]!.documents.map(({ content }) => content !== null);

  it('lists the documents at once, keeps the files, and uploads them after an admission', async () => {
    await openClaim(device(), { identity: IDENTITY, evidence: [pdf('a')] });
    expect([held(), await contents()]).toEqual([[0, 0, 0, 0, 0], [true]]);
    expect([...evidenceStores.values()].map(({ named }) => named.size)).toEqual([1, 1, 1, 1, 1]);
    expect((await claimStatus(device())).evidence).toMatchObject({ admittedBy: [], canSend: false });
    admitted = new Set([1, 2]);
    expect((await claimStatus(device())).evidence).toMatchObject({ admittedBy: [1], canSend: true });
    const report = await sendEvidence(device());
    expect(report).toMatchObject({ documents: [{ name: 'a', heldBy: [1, 2] }], canSend: false });
    expect(await contents()).toEqual([true]);
    admitted = new Set([1, 2, 3, 4, 5]);
    await sendEvidence(device());
    expect([held(), await contents()]).toEqual([[1, 1, 1, 1, 1], [false]]);
  });

  it('uploads documents that are added later, with a second evidence list', async () => {
    admitted = new Set([1, 2, 3, 4, 5]);
    await openClaim(device(), { identity: IDENTITY, evidence: [pdf('a')] });
    const report = await addEvidence(device(), { evidence: [pdf('bb'), pdf('ccc')] });
    expect(report.documents.map(({ name, heldBy }) => [name, heldBy.length])).toEqual([
      ['a', 5],
      ['bb', 5],
      ['ccc', 5],
    ]);
    expect(evidenceStores.get(3)!.lists).toBe(2);
    const { documents } = (await readState({ store })).claims[0]!;
    const { item, key } = documents[1]!;
    expect(openEvidence(evidenceStores.get(3)!.held.get(item.digest)!, encodeBase64url(key.reveal()))).toEqual(
      pdf('bb').bytes,
    );
  });

  it('retries the upload to a guardian whose storage was full', async () => {
    admitted = new Set([1, 2, 3, 4, 5]);
    full.add(4);
    await openClaim(device(), { identity: IDENTITY, evidence: [pdf('a')] });
    expect((await claimStatus(device())).evidence).toMatchObject({
      documents: [{ heldBy: [1, 2, 3, 5] }],
      canSend: true,
    });
    full.clear();
    expect(await sendEvidence(device())).toMatchObject({ documents: [{ heldBy: [1, 2, 3, 4, 5] }], canSend: false });
  });

  it('seals the document keys again for the guardians of the next epoch', async () => {
    await openClaim(device(), { identity: IDENTITY, evidence: [pdf('a')] });
    await nodes.move();
    const after = nodes.federation.guardians.map(({ index }) => index);
    admitted = new Set(after);
    evidenceStores.clear();
    scriptEvidenceRoutes();
    const report = await sendEvidence(device());
    expect(report.documents[0]!.heldBy).toEqual(after);
    const [list, ...more] = (await readState({ store })).claims[0]!.evidenceLists;
    expect(more).toEqual([]);
    expect(parseEnvelopeOf(list!.evidence, 'evidence').body.configId).toBe(nodes.federation.config.id);
  });

  describe('that is large', () => {
    let files: CountingStore['files'];
    beforeEach(async () => {
      ({ files } = store = Object.assign(new CountingStore(), { text: await store.load() }));
      const large = ['a', 'bb', 'ccc'].map((name) => ({ ...pdf(name), bytes: new Uint8Array(300_000) }));
      await openClaim(device(), { identity: IDENTITY, evidence: large });
      admitted = new Set([1, 2, 3, 4, 5]);
    });

    it('keeps it until the last guardian has it, and frees no bytes that a wallet’s transport was given', async () => {
      full.add(4);
      await sendEvidence(device());
      expect([held(), files.size]).toEqual([[3, 3, 3, 0, 3], 3]);
      full.clear();
      await sendEvidence(device());
      expect([held(), files.size]).toEqual([[3, 3, 3, 3, 3], 0]);
      const copies = [1, 2, 3, 5].flatMap((index) => [...evidenceStores.get(index)!.held.values()]);
      expect(copies.map(({ length }) => length)).toEqual(Array<number>(12).fill(300_040));
    });

    it('sends the intact one, and names a missing and a damaged one once', async () => {
      const [first = '', second = ''] = files.keys();
      files.delete(first);
      files.get(second)!.fill(0, 100, 200);
      await expect(sendEvidence(device())).rejects.toMatchObject({
        code: 'DOCUMENT_LOST',
        message: expect.stringContaining('“a”, “bb”'),
      });
      const { documents, canSend } = await sendEvidence(device());
      expect([documents.map(({ heldBy }) => heldBy.length), canSend, files.size]).toEqual([[0, 0, 5], false, 0]);
    });
  });

  it('rejects an eleventh document with CLAIM_INVALID, and stores none of that batch', async () => {
    const many = Array.from({ length: 11 }, () => pdf('a'));
    await expect(openClaim(device(), { identity: IDENTITY, evidence: many })).rejects.toThrowCode('CLAIM_INVALID');
    expect((await readState({ store })).claims).toEqual([]);
    await openClaim(device(), { identity: IDENTITY, evidence: many.slice(2) });
    await expect(addEvidence(device(), { evidence: many.slice(9) })).rejects.toThrowCode('CLAIM_INVALID');
    expect(await contents()).toHaveLength(9);
  });
});
