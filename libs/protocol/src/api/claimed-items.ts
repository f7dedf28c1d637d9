/** The items in a claim query's response that the claim does not open. */
import * as z from 'zod';
import { base64urlOf, base64urlUpTo, envelopeTextField, timestampField } from '../statements/fields.js';

/** A will of the claimed identity, as a recovery's claimant sees it. */
export const claimedWill = z.object({
  backupId: base64urlOf(16),
  manifestId: base64urlOf(32),
  committedAt: timestampField,
  /** Such as `waiting`, `ready` or `taken-over`. */
  status: z.string().max(64),
  approvalsNeeded: z.int().min(1),
  readyAt: timestampField.nullable(),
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
