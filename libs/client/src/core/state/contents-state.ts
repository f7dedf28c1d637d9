/** Stored form of what a backup version holds (docs/adr/versions.md). */
import * as z from 'zod';

/** 8 bytes, base64url. */
const checkField = z.string().regex(/^[\w-]{11}$/);

const secretState = z.strictObject({
  label: z.string(),
  kind: z.string(),
  /** Anyone who has the device can test this, so only a valid seed, private key or wallet has one. */
  check: checkField.optional(),
  /** Testing this takes a right rehearsal. Missing if the version has no memorable information. */
  keyedCheck: checkField.optional(),
  /** For a wallet: its federations and guardians, whichever invites name them. */
  inviteSummary: checkField.optional(),
});
export type StoredSecret = z.output<typeof secretState>;

export const contentsState = z.strictObject({
  /** Check value of the owner's lookup id. */
  identity: checkField,
  /** Missing for a will that was taken over unopened. */
  secrets: z.array(secretState).optional(),
});
export type StoredContents = z.output<typeof contentsState>;
