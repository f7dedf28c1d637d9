import { readDocument, type ReadDocument } from '@wardkeep/client/internal';
import { LIMITS, MAX_EVIDENCE_BYTES } from '@wardkeep/protocol/internal';

export type EvidenceFault = 'type' | 'size' | 'count' | 'empty' | 'damaged';

/** Validates a document and strips image metadata. `already` is the number of documents so far. */
export function readEvidence(bytes: Uint8Array, already: number): ReadDocument | EvidenceFault {
  if (already >= LIMITS.evidenceFiles) return 'count';
  if (bytes.length === 0) return 'empty';
  return bytes.length > MAX_EVIDENCE_BYTES ? 'size' : readDocument(bytes);
}
