/** The request for a claim's status. */
import * as z from 'zod';
import { kemOffer } from '../claims/session-kem.js';
import { base64urlOf, envelopeTextField } from '../statements/fields.js';
import { knownPartsField } from './known-parts.js';

/** A place in one node's list for a claim: the rank of an owner key, and the entries to skip from there. */
export const claimPage = z.object({
  from: z
    .int()
    .min(0)
    .max(2 ** 30),
  skip: z.int().min(0),
});
export type ClaimPage = z.infer<typeof claimPage>;

export const onlyBackupsField = z.array(z.union([base64urlOf(16), base64urlOf(32)])).max(64);

/** POST /v1/claims/query: body is a `claim-query`. Backups are listed only after certificate and delay. */
export const claimQueryBody = z.object({
  query: envelopeTextField,
  kem: kemOffer.optional(),
  /** The `nextPage` of this node's last response. */
  page: claimPage.optional(),
  /** Digests of the parts that the response may replace by references. */
  known: knownPartsField,
  /** Limits the response's lists of items to these backups, named by backup id or manifest id, and omits those that are lost. */
  only: onlyBackupsField.optional(),
});
export type ClaimQueryBody = z.infer<typeof claimQueryBody>;
