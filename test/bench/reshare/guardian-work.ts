/** What one guardian does for a batch, as its node does: it deals it, checks what all have dealt, and makes its new parts. */
import { encodeBase64url, SecretBytes, sealAead, systemRng, utf8 } from '@wardkeep/crypto/internal';
import {
  atRestAad,
  dealBatch,
  encodeHeldParts,
  openDealing,
  partsContext,
  prepareBackup,
  verifyDealing,
  type Dealing,
} from '@wardkeep/protocol/internal';
import type { HeldBatch } from './held-batch.js';

const STORAGE_KEY = systemRng.bytes(32);
const seedOf = (): SecretBytes => SecretBytes.random(systemRng, 32);

/** What the others have dealt, made beforehand. */
export async function dealAll({ batch, dealers, heldBy }: HeldBatch): Promise<ReadonlyMap<number, Dealing>> {
  const dealings = new Map<number, Dealing>();
  for (const { index } of dealers)
    dealings.set(index, await dealBatch(batch, { index, seed: seedOf(), held: heldBy(index) }));
  return dealings;
}

/**
 * Does the work of `self`, but for reading and writing.
 *
 * @param dealings - of all old guardians
 */
export async function workAsGuardian(made: HeldBatch, dealings: ReadonlyMap<number, Dealing>): Promise<void> {
  const { membership, self, heldBy } = made;
  // Copied, or a later round would find the old commitments already decoded.
  const backups = made.batch.backups.map(({ manifest, epochPart }) => ({
    manifest,
    epochPart: { ...epochPart, paths: structuredClone(epochPart.paths) },
  }));
  const batch = { ...made.batch, backups };
  const { index, signing, sealing } = self;
  const own = await dealBatch(batch, { index, seed: seedOf(), held: heldBy(index) });
  signing.sign(own.root);
  const checked = [];
  for (const [dealer, { content, root, parcels }] of dealings) {
    const dealing = await verifyDealing(batch, dealer, root, JSON.parse(JSON.stringify(content)));
    const opened = await openDealing(batch, dealing, index, sealing, parcels.get(index) ?? '');
    if (opened.bad.length > 0)
      throw new Error(`guardian ${String(dealer)} has dealt ${String(opened.bad.length)} wrong`);
    signing.sign(utf8(encodeBase64url(root)));
    checked.push({ dealing, opened });
  }
  const selected = checked.slice(0, membership.size.recoverThreshold);
  for (const known of batch.backups) {
    const prepared = await prepareBackup(batch, known, selected, index);
    for (const [path, held] of prepared?.parcel.paths ?? []) {
      const aad = atRestAad(batch.successor.epoch, partsContext(known.manifest.id, path));
      sealAead(STORAGE_KEY, encodeHeldParts(held), aad, systemRng);
    }
  }
}
