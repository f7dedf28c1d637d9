import { withoutMetadata } from '@wardkeep/client/browser';
import { findEvidenceType, LIMITS, type EvidenceInput } from '@wardkeep/protocol/internal';

export type EvidenceFault = 'type' | 'size' | 'count' | 'empty' | 'damaged';

/** Leaves room for the encryption overhead within the guardians' limit. */
export const MAX_EVIDENCE_BYTES = LIMITS.evidenceBytes - 1024;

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
