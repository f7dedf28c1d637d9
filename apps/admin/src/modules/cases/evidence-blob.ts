import type { CaseView } from '@wardkeep/operator';
import { findEvidenceType } from '@wardkeep/protocol/internal';

type MediaType = CaseView['evidence'][number]['mediaType'];

/** Checks the magic bytes, which rejects HTML or SVG under a false type. */
export function matchesMediaType(bytes: Uint8Array, mediaType: MediaType): boolean {
  return findEvidenceType(bytes) === mediaType;
}

/** Sets a media type from the allowlist, so that the browser does not sniff another. */
export function evidenceBlob(content: BlobPart, mediaType: MediaType): Blob {
  return new Blob([content], { type: mediaType });
}
