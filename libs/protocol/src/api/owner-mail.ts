/** Bodies of the routes for mail that only one guardian sends (docs/protocol/claims.md). */
import * as z from 'zod';
import { digestField, statementIdField, timestampField } from '../statements/fields.js';

/** The most digests in one query. */
export const SENT_MAIL_DIGESTS = 64;

/** POST /peer/v1/sent-mail */
export const sentMailBody = z.object({
  subjectId: z.string().regex(/^[\w-]{1,64}$/),
  digests: z.array(digestField).min(1).max(SENT_MAIL_DIGESTS),
});
export type SentMailQuery = z.input<typeof sentMailBody>;
export const sentMailResponse = z.object({
  /** Whether the guardian has a mail server. */
  canSend: z.boolean(),
  /** When a mail with any of the digests was last sent; null if the guardian knows of none. */
  sentAt: timestampField.nullable(),
});
export type SentMailResponse = z.infer<typeof sentMailResponse>;

/** POST /v1/yearly-mail/off. The token is from the link in the mail. */
export const yearlyOffBody = z.object({ token: z.string().max(128) });
/** GET and POST /v1/yearly-mail/unsubscribe, with the same token. Only the POST checks it. */
export const unsubscribeQuery = z.object({ token: z.string().regex(/^[\w.-]{1,128}$/) });
/** POST /peer/v1/yearly-mail/off. The address is the owner's in this policy's plan. */
export const peerYearlyOffBody = z.object({ policyId: statementIdField });
export const yearlyOffResponse = z.object({ isOff: z.boolean() });
