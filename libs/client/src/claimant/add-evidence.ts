/** Adds documents to an open claim. */
import type { ClientContext } from '../core/index.js';
import { beginOperation } from '../core/spare-time.js';
import { loadClaim } from './claim/claim-session.js';
import type { EvidenceReport } from './claim/documents.js';
import { type DocumentInput, saveDocuments } from './claim/save-documents.js';
import { sendEvidence } from './send-evidence.js';

/** Input to {@link addEvidence}. */
export interface AddEvidenceInput {
  /** PDF, PNG or JPEG. Images lose their metadata, unless they are damaged. */
  readonly evidence: readonly DocumentInput[];
  /** Defaults to the newest claim of this device. */
  readonly claimId?: string;
}

/**
 * Adds documents to a claim. They stay on the device until every guardian has them. They are uploaded now if a guardian
 * has admitted the claim, and otherwise by a later {@link sendEvidence}.
 *
 * @example
 * ```ts
 * await addEvidence(context, { evidence: [{ name: 'passport', mediaType: 'image/jpeg', bytes: photo }] });
 * ```
 * @throws InputError NOT_CLAIMED
 * @throws ProtocolError EVIDENCE_TOO_LARGE; CLAIM_INVALID for too many documents, in which case none is stored
 */
export async function addEvidence(context: ClientContext, input: AddEvidenceInput): Promise<EvidenceReport> {
  context = await beginOperation(context);
  const { claimId } = await loadClaim(context, input.claimId);
  await saveDocuments(context, claimId, input.evidence);
  return sendEvidence(context, claimId);
}
