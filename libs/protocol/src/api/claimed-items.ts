/** The items in a claim query's response. */
import * as z from 'zod';
import { SEED_DOUBTS } from '../decision/seed-doubt.js';
import { CLAIMED_BACKUP_STATUSES } from '../decision/status/backup-state.js';
import { base64urlOf, base64urlUpTo, envelopeTextField, timestampField } from '../statements/fields.js';

/**
 * Present if an item is stopped only by a key that is reported stolen, or by a change after the certified death. Its status stays
 * `vetoed`. `endsAt` is when this claim's own override takes effect, or null if guardians have signed none.
 */
export const disputeField = z.object({ endsAt: timestampField.nullable() }).optional();

export const claimedBackup = z.object({
  manifest: envelopeTextField,
  epochPart: envelopeTextField,
  /** The standing policy, which a claimant keeps when taking the backup over. */
  policy: envelopeTextField,
  status: z.enum(CLAIMED_BACKUP_STATUSES),
  /** The code with which this node would refuse a ticket now. Absent if it would issue one, within the guess limit. */
  refusal: z.string().max(64).optional(),
  /** Set if it would issue a ticket, but can neither evaluate nor release. */
  hasDamagedParts: z.boolean().optional(),
  /** Set if it would release its parts, but has no intact payload. */
  lacksPayload: z.boolean().optional(),
  dispute: disputeField,
  /** Approvals that this backup's policy asks for. */
  approvalsNeeded: z.int().min(1),
  releasableAt: timestampField.nullable(),
  committedAt: timestampField,
  /** For a recovery: when the owner key deleted it. A take-over cancels the deletion. */
  deletedAt: timestampField.optional(),
  /** For a recovery: when the owner key deleted it, if an override has voided that. The deletion may still be the owner's own. */
  voidDeletedAt: timestampField.optional(),
  /** Set if guardians lost a newer version, and brought this one back. */
  isOlder: z.boolean().optional(),
  /** Present if the owner has since dropped this version's sentence: a claim opened from then on needs none. */
  claimAgainAt: timestampField.optional(),
  /** Set if an override covers this version, also during its delay. */
  isVoid: z.boolean().optional(),
  /** Present if the claimant must move the funds of this version's seeds to new ones. */
  doubt: z.enum(SEED_DOUBTS).optional(),
  /** Set if this version replaced one from before the owner lost her phone, which an override would bring back. */
  hasEarlier: z.boolean().optional(),
  /** For a recovery: set if the new owner must ask in a check-up whether she has conditions to choose. */
  hasOtherPolicies: z.boolean().optional(),
  /** Highest attempt number counted here and the limit in force (successful attempts already added). */
  lastAttempt: z.int().min(0),
  limit: z.int().min(0),
});

/** A will of the claimed identity, as a recovery's claimant sees it. */
export const claimedWill = z.object({
  backupId: base64urlOf(16),
  manifestId: base64urlOf(32),
  committedAt: timestampField,
  /** Such as `waiting`, `ready` or `taken-over`. */
  status: z.string().max(64),
  dispute: disputeField,
  approvalsNeeded: z.int().min(1),
  readyAt: timestampField.nullable(),
  /** As for a backup. */
  voidDeletedAt: timestampField.optional(),
  /** Present while the key that this claim installed holds the will. */
  owned: z
    .object({
      ownerKey: base64urlOf(32),
      manifest: envelopeTextField,
      epochPart: envelopeTextField,
      policy: envelopeTextField,
      /** The content key of a former owner key's plan, sealed to the session key. */
      sealedKey: base64urlUpTo(4096).nullable(),
    })
    .optional(),
});

export const unavailableBackup = z.object({ backupId: base64urlOf(16), reason: z.string().max(64) });
