// @tier ci
import { beforeAll, describe, expect, it } from '@jest/globals';
import { encodeBase64url } from '@wardkeep/crypto/internal';
import { MAX_EVIDENCE_BYTES, openEvidence } from '@wardkeep/protocol/internal';
import { buildFederation } from '@wardkeep/testing';
import { findStoredBytes, memoryStore, readState, type DeviceStore } from '../core/index.js';
import { CountingStore, PowerCut } from '../core/state/counting-store.fixture.js';
import { markCopying } from '../core/state/release-bytes.js';
import { deviceOf, inviteTo } from '../federation/epoch-transition.fixture.js';
import { join } from '../federation/join.js';
import { exportPlainState, exportState, importState, previewImport } from '../transfer/export-state.js';
import { exportFederation } from '../transfer/leave.js';
import { exportMove, importMove } from '../transfer/move.js';
import { saveDocuments } from './claim/save-documents.js';
import { dropClaim } from './drop-claim.js';
import { openClaim } from './open-claim.js';
import { storeBackup } from './opened-claim.fixture.js';
import { IDENTITY, releasingNodes, type ReleasingNodes } from './recovery/releasing-nodes.fixture.js';

const SIZE = 300_000;
const passphrase = 'a long passphrase';
const pdf = (fill: number, size = SIZE) =>
  ({ mediaType: 'application/pdf', bytes: new Uint8Array(size).fill(fill) }) as const;

let nodes: ReleasingNodes;
let claimId: string;
/** A device with a claim, and the same with two documents. */
let claimed: CountingStore;
let waiting: CountingStore;
const device = (store: DeviceStore) => deviceOf(store, nodes.transport);

beforeAll(async () => {
  const kept = await storeBackup(buildFederation);
  nodes = await releasingNodes(kept.federation, kept.backup);
  claimed = new CountingStore();
  await join(device(claimed), inviteTo(kept.federation));
  ({ claimId } = await openClaim(device(claimed), { identity: IDENTITY }));
  waiting = claimed.restarted();
  await saveDocuments(device(waiting), claimId, [pdf(1), pdf(2)]);
});

/** The last byte of each decrypted document; null for a lost one. */
async function documentsIn(store: DeviceStore): Promise<(number | null | undefined)[]> {
  const documents = (await readState({ store })).claims.flatMap((claim) => claim.documents);
  return Promise.all(
    documents.map(async ({ content, key }) => {
      const bytes = await findStoredBytes({ store }, content!);
      return bytes && openEvidence(bytes, encodeBase64url(key.reveal())).at(-1);
    }),
  );
}

describe('when large documents are stored', () => {
  it('writes each once, and none into the state', async () => {
    expect(await documentsIn(waiting)).toEqual([1, 2]);
    expect(waiting.attachedBytes).toBe(2 * (SIZE + 40));
    expect(waiting.longestText - claimed.text!.length).toBeLessThan(1000);
  });

  it('holds one ciphertext at a time, and leaves the caller’s bytes alone', async () => {
    const given: Uint8Array[] = [];
    const heldAtOnce: number[] = [];
    const { load, save, attachments } = claimed.restarted();
    const saveCopy = async (name: string, bytes: Uint8Array) => {
      given.push(bytes);
      heldAtOnce.push(given.filter(({ length }) => length > 0).length);
      await attachments.save(name, bytes.slice());
    };
    const store = { load, save, attachments: markCopying({ ...attachments, save: saveCopy }) };
    const inputs = [pdf(1), { ...pdf(2), bytes: new Blob([pdf(2).bytes]) }, pdf(3)] as const;
    await saveDocuments(device(store), claimId, inputs);
    expect([heldAtOnce, await documentsIn(store), inputs[0].bytes.at(-1)]).toEqual([[1, 1, 1], [1, 2, 3], 1]);
  });

  it.each([0, 1, 2, 3, 4, 5])('has all or none after a power cut at step %i, and then no leftover', async (steps) => {
    const store = Object.assign(claimed.restarted(), { stepsLeft: steps });
    await expect(saveDocuments(device(store), claimId, [pdf(1), pdf(2)])).rejects.toThrow(PowerCut);
    const restarted = store.restarted();
    const stored = steps === 5 ? [1, 2] : [];
    await saveDocuments(device(restarted), claimId, []);
    expect([await documentsIn(restarted), restarted.files.size]).toEqual([stored, stored.length]);
  });

  it('frees the space at once if a later document cannot be read', async () => {
    const store = claimed.restarted();
    const bytes = Object.assign(new Blob(['x']), { arrayBuffer: () => Promise.reject(new Error('unreadable')) });
    await expect(saveDocuments(device(store), claimId, [pdf(1), { ...pdf(2), bytes }])).rejects.toThrow('unreadable');
    expect([store.text, store.files.size]).toEqual([claimed.text, 0]);
  });

  it('opens no claim with one that is too large', async () => {
    const store = claimed.restarted();
    const opening = openClaim(device(store), { identity: IDENTITY, evidence: [pdf(1, MAX_EVIDENCE_BYTES + 1)] });
    await expect(opening).rejects.toThrowCode('EVIDENCE_TOO_LARGE');
    expect((await readState({ store })).claims).toHaveLength(1);
  });

  it('removes them with their claim', async () => {
    const store = waiting.restarted();
    await dropClaim(device(store), claimId);
    expect(store.files.size).toBe(0);
  });

  it('keeps them in the text of a store without attachments, also if that is reordered or the store gains them', async () => {
    const store = memoryStore(claimed.text);
    await saveDocuments(device(store), claimId, [pdf(1)]);
    const reordered = Object.fromEntries(Object.entries(JSON.parse((await store.load())!) as object).reverse());
    const upgraded = Object.assign(new CountingStore(), { text: JSON.stringify(reordered, null, 1) });
    await saveDocuments(device(upgraded), claimId, [pdf(2)]);
    expect([await documentsIn(store), await documentsIn(upgraded)]).toEqual([[1], [1, 2]]);
    await dropClaim(device(store), claimId);
    expect((await store.load())!.length).toBeLessThan(SIZE);
  });
});

describe('when a device with large documents is exported', () => {
  let sealed: string;
  beforeAll(async () => {
    sealed = await exportState(device(waiting), passphrase);
  });
  const imported = async (text: string, store: DeviceStore = new CountingStore()) => {
    await importState({ store }, text, { passphrase });
    return documentsIn(store);
  };

  it('brings them to any store, also from a wrapped message', async () => {
    expect(await imported(sealed)).toEqual([1, 2]);
    expect(await imported(`Key: ${sealed.replaceAll(/.{76}/g, '$&\n> ')}\nLove, Ada`, memoryStore())).toEqual([1, 2]);
    expect(await imported(await exportPlainState({ store: waiting }))).toEqual([1, 2]);
    const { federationId } = nodes.federation.config;
    const { text } = await exportFederation(device(waiting), { federationId, passphrase, form: 'file' });
    expect(await imported(text)).toEqual([1, 2]);
  });

  it('encodes each once, and not as guardians know it', () => {
    expect(sealed.length).toBeLessThan(1.4 * (2 * SIZE + waiting.text!.length));
    for (const bytes of waiting.files.values()) expect(sealed).not.toContain(encodeBase64url(bytes.subarray(0, 30)));
  });

  it('previews and imports nothing from a text that is cut short or altered', async () => {
    const store = new CountingStore();
    const plain = await exportPlainState({ store: waiting });
    await expect(previewImport({ store }, sealed.slice(0, -4), { passphrase })).rejects.toThrowCode('STATE_MALFORMED');
    for (const text of [sealed.slice(0, -4), `${plain.slice(0, -20)}AAAAAAAA${plain.slice(-12)}`])
      await expect(imported(text, store)).rejects.toThrowCode('STATE_MALFORMED');
    expect([store.text, store.files.size]).toEqual([null, 0]);
  });

  it('still exports the keys if the device has lost a document', async () => {
    const store = waiting.restarted();
    store.files.delete([...store.files.keys()][0]!);
    expect(await imported(await exportPlainState({ store }))).toEqual([null, 2]);
  });

  it('moves them by codes, unless no device would accept so much', async () => {
    const store = new CountingStore();
    await importMove(device(store), await exportMove(device(waiting.restarted()), passphrase), { passphrase });
    expect(await documentsIn(store)).toEqual([1, 2]);
    await saveDocuments(device(store), claimId, [pdf(3, 4_000_000)]);
    await expect(exportMove(device(store), passphrase)).rejects.toThrowCode('PAYLOAD_TOO_LARGE');
  });
});
