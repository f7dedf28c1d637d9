/** Admin API schema for a claimant's document. */
import * as z from 'zod';
import { evidenceItem } from '@wardkeep/protocol/internal';

/** GET /admin/v1/cases/:claimId/evidence/:digest; the content is base64url. */
export const openedEvidence = z.object({ mediaType: evidenceItem.shape.mediaType, content: z.string() });
