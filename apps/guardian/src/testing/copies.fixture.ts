import { readFile } from 'node:fs/promises';
import { ageRecipientOf, systemRng } from '@wardkeep/crypto/internal';
import { createRescueSheet } from '@wardkeep/protocol/internal';
import { MEMORY_STORAGE_FORM, MemoryStorage } from '@wardkeep/testing';
import { CopiesWorker } from '../modules/share-files/copies/copies.worker.js';
import { StorageClient } from '../modules/share-files/copies/storage.client.js';
import type { FederationNode } from './test-federation.js';

/** Gives a node a new rescue sheet and storage in memory, and waits for the first attempt. A restart loses the storage. */
export async function setUpCopies(node: FederationNode, storage = new MemoryStorage(readFile)) {
  node.get(StorageClient).open = () => storage;
  const { fingerprint } = await node.admin('GET', '/copies');
  const sheet = createRescueSheet({ fingerprint, guardian: 'Ada', storage: null, now: 0 }, systemRng);
  const recipient = await ageRecipientOf(sheet.identity);
  await node.admin('PUT', '/copies', { recipient, storage: MEMORY_STORAGE_FORM });
  await node.get(CopiesWorker).work();
  return { sheet, recipient, storage };
}
