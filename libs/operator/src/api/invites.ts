/** Admin API schemas for invites. */
import * as z from 'zod';
import {
  indexField,
  invite,
  inviteIdField,
  lineField,
  type ReadonlyView,
  timestampField,
} from '@wardkeep/protocol/internal';
import { idText } from './id-text.js';

const DAY = 86_400;

/** POST /admin/v1/invites */
export const newInvite = z.strictObject({
  /** Number of owners who may enrol with it. */
  uses: invite.shape.uses.default(1),
  expiresInSeconds: z
    .int()
    .min(60)
    .max(366 * DAY)
    .default(30 * DAY),
  /** Bytes that each owner may store. */
  quotaBytes: invite.shape.quotaBytes.default(64 * 1024 * 1024),
  /** A private label for the recipient. It stays on this node and is not part of the invite. */
  label: lineField(80).optional(),
});
export type NewInvite = z.infer<typeof newInvite>;

/** GET /admin/v1/invites, newest first. */
export const invitesQuery = z.strictObject({
  /** Only invites created before this time. */
  before: z.coerce.number().int().min(0).optional(),
  /** Pagination tie-breaker: among invites created exactly at `before`, only those with a greater id. */
  beforeId: inviteIdField.optional(),
  limit: z.coerce.number().int().min(1).max(500).default(500),
});
export type InvitesQuery = z.infer<typeof invitesQuery>;

export const inviteView = z.object({
  inviteId: idText,
  issuerIndex: indexField,
  uses: z.int(),
  /** Owners who enrolled with it on this node. */
  used: z.int(),
  quotaBytes: z.int(),
  createdAt: timestampField,
  expiresAt: timestampField,
  revokedAt: timestampField.nullable(),
  /** The private label; null if there is none, and for other guardians' invites. */
  label: z.string().nullable(),
  status: z.enum(['open', 'used-up', 'expired', 'revoked']),
});
export type InviteView = ReadonlyView<z.infer<typeof inviteView>>;
/** GET /admin/v1/invites */
export const invitesResponse = z.object({
  invites: z.array(inviteView),
  /** Why this node creates no invites; null if it does. `not-guardian`: it has left, was replaced or has yet to join. */
  closedBy: z.enum(['not-guardian', 'winding-down', 'no-home']).nullable(),
  /** Null on a node that will never invite, and once the federation admits new owners. Until then an invite serves only those who are enrolled, and their heirs. */
  awaitedCopies: z
    .object({
      /** How many more guardians must have a counted copy. */
      more: z.int(),
      /** The names of those who have never reported one. */
      lacking: z.array(z.string()),
    })
    .nullable(),
});
export type InvitesResponse = z.infer<typeof invitesResponse>;
export type AwaitedCopies = NonNullable<InvitesResponse['awaitedCopies']>;
/** The response to POST /admin/v1/invites. The code is returned only here. */
export const createdInvite = inviteView.extend({
  code: z.string(),
  /** Opens the app at its home, with the invite. */
  link: z.string(),
});
export type CreatedInvite = ReadonlyView<z.infer<typeof createdInvite>>;
