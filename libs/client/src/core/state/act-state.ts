/** Stored form of the signed acts whose outcome is open. */
import { envelopeTextField, perGuardian, sealedField } from '@wardkeep/protocol/internal';
import * as z from 'zod';

/** An act that is stored before it is sent, and stays until it is known to be done or not done. */
export const actState = z.strictObject({
  statement: envelopeTextField,
  /** What the statement seals to each guardian. */
  parcels: perGuardian({ sealed: sealedField }).optional(),
  /** For a change of policy that she can undo: the policy from before it. */
  replaces: envelopeTextField.optional(),
});
export type StoredAct = z.output<typeof actState>;
