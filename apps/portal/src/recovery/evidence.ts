import { withoutMetadata } from '@wardkeep/client/browser';
import { findEvidenceType, LIMITS, MAX_EVIDENCE_BYTES, type EvidenceInput } from '@wardkeep/protocol/internal';

export type EvidenceFault = 'type' | 'size' | 'count' | 'empty' | 'damaged';

/** Validates a document and strips image metadata. `already` is the number of documents so far. */
export function readEvidence(bytes: Uint8Array, already: number): EvidenceInput | EvidenceFault {
  if (already >= LIMITS.evidenceFiles) return 'count';
  if (bytes.length === 0) return 'empty';
  if (bytes.length > MAX_EVIDENCE_BYTES) return 'size';
  const mediaType = findEvidenceType(bytes);
  if (mediaType === null) return 'type';
  const shown = withoutMetadata(mediaType, bytes);
  return shown === null ? 'damaged' : { mediaType, bytes: shown };
}
