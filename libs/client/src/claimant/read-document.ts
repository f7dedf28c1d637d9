/** Reads a file that a claimant wants to show the guardians. */
import { type EvidenceInput, type PdfDoubt, findEvidenceType, findPdfDoubts } from '@wardkeep/protocol/internal';
import { withoutMetadata } from './image-metadata.js';

export interface ReadDocument {
  /** An image has lost its metadata, and a PDF is unchanged. */
  readonly input: EvidenceInput;
  /** Why guardians may be unable to open it. Show these, but let the claimant send it. */
  readonly doubts: readonly PdfDoubt[];
}

/** @returns `type` unless it is a PDF, PNG or JPEG; `damaged` for an image whose metadata cannot be removed */
export function readDocument(bytes: Uint8Array): ReadDocument | 'type' | 'damaged' {
  const mediaType = findEvidenceType(bytes);
  if (mediaType === null) return 'type';
  const shown = withoutMetadata(mediaType, bytes);
  if (shown === null) return 'damaged';
  return { input: { mediaType, bytes: shown }, doubts: mediaType === 'application/pdf' ? findPdfDoubts(bytes) : [] };
}
