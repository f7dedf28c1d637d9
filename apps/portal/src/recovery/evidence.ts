import { readDocument, type ReadDocument } from '@wardkeep/client/internal';
import { discardBytes } from '@wardkeep/crypto/internal';
import { LIMITS, MAX_EVIDENCE_BYTES } from '@wardkeep/protocol/internal';

export type EvidenceFault = 'type' | 'size' | 'count' | 'empty' | 'damaged';

/** Validates a document and strips image metadata. `already` is the number of documents so far. */
export function readEvidence(bytes: Uint8Array, already: number): ReadDocument | EvidenceFault {
  if (already >= LIMITS.evidenceFiles) return 'count';
  if (bytes.length === 0) return 'empty';
  return bytes.length > MAX_EVIDENCE_BYTES ? 'size' : readDocument(bytes);
}

/** As {@link readEvidence}, but keeps no bytes in the page. The result is a copy, because a phone can withdraw a chosen file. */
export async function readEvidenceFile(file: Blob, already: number) {
  // One byte too many shows that a file is too large, and a video is not read whole.
  const bytes = new Uint8Array(await file.slice(0, MAX_EVIDENCE_BYTES + 1).arrayBuffer());
  const read = readEvidence(bytes, already);
  const kept =
    typeof read === 'string'
      ? read
      : { ...read, input: { ...read.input, bytes: new Blob([read.input.bytes as BlobPart]) } };
  for (const copy of typeof read === 'string' ? [bytes] : [bytes, read.input.bytes]) discardBytes(copy);
  return kept;
}
