/** What a check-up says about an item that the owner key has taken over and not yet renewed. */
import * as z from 'zod';
import { kemOffer } from '../claims/session-kem.js';
import { LIMITS } from '../limits.js';
import { base64urlOf, base64urlUpTo, envelopeTextField, timestampField } from '../statements/fields.js';

/** Asks for the policies on offer for one item. The request's nonce binds `kem`. */
export const policiesRequest = z.object({ backupId: base64urlOf(16), kem: kemOffer });
export type PoliciesRequest = z.infer<typeof policiesRequest>;

const offeredPolicy = z.object({
  policy: envelopeTextField,
  acceptedAt: timestampField,
  isVoid: z.boolean(),
  /** Whether it was enrolled with the version that was taken over. */
  isOfVersion: z.boolean(),
  /** The content key of its plan, sealed to `kem`. */
  sealedKey: base64urlUpTo(4096).nullable(),
});

export const recoveredItem = z.object({
  backupId: base64urlOf(16),
  /** Why the owner must choose the conditions, such as `void` or `changed`; null if she need not. */
  choice: z.string().max(64).nullable(),
  areHeirsBlocked: z.boolean(),
  /** Present if the request asked for them. */
  policies: z.array(offeredPolicy).max(LIMITS.offeredPolicies).optional(),
});
export type RecoveredItem = z.infer<typeof recoveredItem>;
