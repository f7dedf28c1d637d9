/** Bodies of the rehearsal routes, which otherwise use those of attempts. */
import * as z from 'zod';
import { attemptField, digestField, envelopeTextField, MAX_ATTEMPTS } from '../statements/fields.js';

/** POST /v1/rehearsals/query */
export const rehearsalQueryResponse = z.object({
  last: z.int().min(0).max(MAX_ATTEMPTS),
  limit: attemptField,
  epochPart: envelopeTextField,
});

/** POST /peer/v1/rehearsal-mail */
export const rehearsalMailBody = z.object({ digest: digestField });
export const rehearsalMailResponse = z.object({ isSent: z.boolean() });
