/** Admin API schemas for the webhook that reports claim events. */
import * as z from 'zod';
import { type ReadonlyView, timestampField, urlField } from '@wardkeep/protocol/internal';

/** PUT /admin/v1/webhook. Null turns it off. Each call generates a new secret. */
export const webhookRequest = z.strictObject({ url: urlField.nullable() });
export type WebhookRequest = z.infer<typeof webhookRequest>;

/** GET /admin/v1/webhook and POST /admin/v1/webhook/resume. */
export const webhookResponse = z.object({
  url: z.string().nullable(),
  /** Number of queued messages. */
  waiting: z.int(),
  /** The last delivery error. */
  lastError: z.string().nullable(),
  /** Number of queued messages that failed permanently, and are not retried until an admin resumes delivery. */
  stopped: z.int(),
  /** When the endpoint responded with 410. It then gets no requests until an admin resumes delivery. */
  disabledAt: timestampField.nullable(),
});
export type WebhookResponse = ReadonlyView<z.infer<typeof webhookResponse>>;

/** The response to PUT, the only one with the signing secret (`whsec_…`, as in Standard Webhooks). */
export const webhookSetResponse = webhookResponse.extend({ secret: z.string().nullable() });
export type WebhookSetResponse = ReadonlyView<z.infer<typeof webhookSetResponse>>;
