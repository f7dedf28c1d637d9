/** What a device asks about its invite before it stages (docs/protocol/membership.md#uses). */
import * as z from 'zod';
import { inviteUse } from '../invite/invite-use.js';
import { signingKeyField } from '../statements/fields.js';

/** POST /v1/enrolments/invite: whether an invite admits a new owner. If not, the response is the problem that staging would give. */
export const checkInviteRequest = z.object({
  tokenKey: inviteUse.shape.tokenKey,
  /** Asks for a turn to stage with this owner key, so that devices do not split the last uses between them. */
  turn: z
    .object({
      ownerKey: signingKeyField,
      tokenSignature: inviteUse.shape.tokenSignature,
      /** Gives the turn back. */
      isLeaving: z.boolean().optional(),
    })
    .optional(),
});
export type CheckInviteRequest = z.infer<typeof checkInviteRequest>;
export const checkInviteResponse = z.object({
  /** `wait` answers only a request for a turn: other devices have the turns that are left. */
  status: z.enum(['open', 'wait']),
});
export type CheckInviteResponse = z.infer<typeof checkInviteResponse>;
