import type { EvidenceReport } from '@wardkeep/client/internal';

/**
 * - `waiting`: on this device, because no guardian has admitted the claim.
 * - `sending`: admitted, but some document is with no guardian yet.
 * - `sent`: every document is with at least one guardian.
 */
export type DocumentsStatus = 'none' | 'waiting' | 'sending' | 'sent';

/** Admission only allows uploads. It does not mean that a guardian asked for documents, or has any. */
export function documentsStatus({
  documents,
  admittedBy,
}: Pick<EvidenceReport, 'documents' | 'admittedBy'>): DocumentsStatus {
  if (documents.length === 0) return 'none';
  if (documents.every(({ heldBy }) => heldBy.length > 0)) return 'sent';
  return admittedBy.length === 0 ? 'waiting' : 'sending';
}
