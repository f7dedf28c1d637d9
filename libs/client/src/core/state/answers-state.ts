/** Stored form of what the owner has been told about claims, and of her answers. */
import { backupIdField, federationIdField, statementIdField, timestampField } from '@wardkeep/protocol/internal';
import * as z from 'zod';

/** A release of one of her items to someone else. It is stored because guardians delete claims, while he keeps the secret. */
export const exposureState = z.strictObject({
  federationId: federationIdField,
  backupId: backupIdField,
  /** Null if it was stored without its claim. */
  claimId: statementIdField.nullable(),
  /** Null for an item that this device lacks, of which guardians do not say it. */
  kind: z.enum(['recovery', 'inheritance']).nullable(),
  learnedAt: timestampField,
  /** Set once she has said that it was she, or that she has moved her funds. */
  isAnswered: z.literal(true).optional(),
});
export type StoredExposure = z.output<typeof exposureState>;

/** The claims that were open when an operation last stopped to ask her about some of them. */
export const claimsAskedState = z.strictObject({ at: timestampField, claimIds: z.array(statementIdField) });
