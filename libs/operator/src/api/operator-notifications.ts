/** Admin API schemas for notifications to operators: their language, ntfy, and links to cases. */
import { concatBytes, decodeBase64url, encodeBase64url, sha256, utf8 } from '@wardkeep/crypto/internal';
import * as z from 'zod';
import { isNodeUrl, type ReadonlyView } from '@wardkeep/protocol/internal';

export const operatorLanguage = z.enum(['en', 'es']);
export type OperatorLanguage = z.infer<typeof operatorLanguage>;

/** PUT /admin/v1/me/language: the language of mail to the current operator. */
export const ownLanguageRequest = z.strictObject({ language: operatorLanguage });
export type OwnLanguageRequest = z.infer<typeof ownLanguageRequest>;

/** ntfy's apps show a topic's address without its scheme. */
const completeUrl = (text: string): string => (text.includes('://') ? text : `https://${text}`).replace(/\/$/, '');

const topicUrl = z
  .string()
  .trim()
  .max(300, { abort: true })
  .overwrite(completeUrl)
  .refine((text) => isNodeUrl(text) && /^[^\s?#]+$/.test(text) && /\/[\w-]{1,64}$/.test(new URL(text).pathname), {
    error: 'must be an https URL (http only on loopback) that ends in a topic of up to 64 letters, digits, - and _',
  });

const accessToken = z
  .string()
  .trim()
  .regex(/^[!-~]{0,200}$/, { error: 'must be an access token without spaces' });

/** PUT /admin/v1/ntfy. Null turns ntfy off. An omitted `token` keeps the one stored for the same server; an empty one removes it. */
export const ntfyRequest = z.strictObject({
  settings: z
    .strictObject({ url: topicUrl, language: operatorLanguage.default('en'), token: accessToken.optional() })
    .nullable(),
});
export type NtfyRequest = z.infer<typeof ntfyRequest>;

/** GET and PUT /admin/v1/ntfy. The token is never returned. */
export const ntfyResponse = z.object({
  settings: z.object({ url: z.string(), language: z.string(), hasToken: z.boolean() }).nullable(),
  /** Number of queued messages. */
  waiting: z.int(),
  /** The last delivery error of a queued message. */
  lastError: z.string().nullable(),
});
export type NtfyResponse = ReadonlyView<z.infer<typeof ntfyResponse>>;

/** Stands for a case in a link. The claim id itself would reveal the verification words to whoever carries the message. */
export function caseReference(claimId: string): string {
  // Derives the reference to a case in a notification's link from the claim id (SHA-256, first 12 bytes).
  const digest = sha256(concatBytes(utf8('wardkeep/1/case-reference'), decodeBase64url(claimId)));
  return encodeBase64url(digest.subarray(0, 12));
}
