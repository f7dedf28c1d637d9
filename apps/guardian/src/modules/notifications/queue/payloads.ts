// Parsers for the outbox payloads of notifications.
import { fromUtf8 } from '@wardkeep/crypto/internal';
import { z } from 'zod';
import { NOTIFICATION_EVENTS } from './notification.repository.js';
import { ROLES } from './recipients.service.js';

/** Longer than any mail outage. Obsolete notifications are dropped earlier, at delivery. */
export const NOTIFICATION_LIFETIME_MS = 60 * 86_400_000;

const parserOf =
  <Message>(schema: z.ZodType<Message>) =>
  (payload: Uint8Array): Message =>
    schema.parse(JSON.parse(fromUtf8(payload)));

const notificationSchema = z.object({
  subjectId: z.string(),
  event: z.enum(NOTIFICATION_EVENTS),
  backupIds: z.array(z.string()).readonly(),
  reminder: z.object({ number: z.int(), dueAt: z.number() }).nullable(),
  restartedAt: z.number().optional(),
});
const addressedSchema = notificationSchema.extend({ recipient: z.string() });
export const parseNotification = parserOf(notificationSchema);
/** Refers to the recipient's position in a plan, so that the outbox holds no address. */
export const parseMailMessage = parserOf(
  addressedSchema.extend({
    place: z.object({ policyId: z.string(), role: z.enum(ROLES), at: z.int() }),
    /** Set once the guardians before this one have had their turns to send it. */
    hasWaited: z.boolean().optional(),
  }),
);
export type MailMessage = ReturnType<typeof parseMailMessage>;
export const parsePushMessage = parserOf(addressedSchema.extend({ ownerKey: z.string() }));
/** `at` is the time of the event, in milliseconds since 1970. */
export const parseWebhookMessage = parserOf(addressedSchema.extend({ at: z.number() }));

/** Names only the claim, so that the outbox holds no address. `since` is when the step was first due here. */
export const parseClaimantMessage = parserOf(
  z.object({ claimId: z.string(), since: z.number(), key: z.string().optional() }),
);
export type ClaimantMessage = ReturnType<typeof parseClaimantMessage>;

/** Prefix that distinguishes a push recipient from the digest of a mail address. */
export const PUSH_PREFIX = 'push/';
