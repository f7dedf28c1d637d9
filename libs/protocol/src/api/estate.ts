/** POST /v1/claims/estate-record: body is a `claim-query`, with the key that the record is sealed to. */
import * as z from 'zod';
import { kemOffer } from '../claims/session-kem.js';
import { envelopeTextField, epochField } from '../statements/fields.js';

export const estateRecordBody = z.object({ query: envelopeTextField, kem: kemOffer });
export const estateRecordResponse = z.object({
  /** The epoch in force on this node, as a hint to fetch the chain. */
  epoch: epochField,
  /** The sealed JSON of an `estateRecord`, base64url. */
  sealed: z.string(),
});
