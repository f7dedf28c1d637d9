/** Peer API schemas for transferring the records of backups and claims (docs/protocol/replication.md). */
import { canonicalize } from '@wardkeep/crypto/internal';
import { ownerHistory } from '../decision/owner/owner-history.js';
import { reportedInvites } from '../invite/reported-invites.js';
import {
  backupIdField,
  digestField,
  envelopeTextField,
  epochField,
  nonceField,
  perGuardian,
  signatureField,
  signingKeyField,
  statementIdField,
  timestampField,
} from '../statements/fields.js';
import { sealedField } from './public.js';
import * as z from 'zod';

const recordSubject = z.discriminatedUnion('kind', [
  z.strictObject({ kind: z.literal('backup'), id: backupIdField }),
  z.strictObject({ kind: z.literal('claim'), id: statementIdField }),
]);
/** The backup or the claim that a record is about. */
export type RecordSubject = z.infer<typeof recordSubject>;

const recordChange = z.object({
  id: statementIdField,
  subject: recordSubject,
  receivedAt: timestampField,
  /** The backup that a veto names. */
  backupId: backupIdField.optional(),
});

/** POST /peer/v1/records/changes: the statements of records in a guardian's log, from an index on. */
export const recordChangesBody = z.looseObject({ nonce: nonceField, after: z.int().min(0) });
export const recordChanges = z.object({
  entries: z.array(recordChange).max(1000),
  /** Index to continue from. */
  next: z.int().min(0),
  /** Whether `next` is the end of the log. */
  end: z.boolean(),
});
export type RecordChanges = z.infer<typeof recordChanges>;

/** POST /peer/v1/records/reports: whole records, with the times at which the guardian accepted each statement. */
export const recordReportsBody = z.looseObject({
  nonce: nonceField,
  subjects: z.array(recordSubject).max(64),
  /** Entries of the first record that the asking node has from earlier responses. */
  skip: z.int().min(0),
});

const recordEntry = z.object({
  text: envelopeTextField,
  /** Omitted if they have been erased. */
  parcels: perGuardian({ sealed: sealedField }).optional(),
  /** False for a policy that came with a version. */
  shared: z.boolean(),
  receivedAt: timestampField,
  /** The content key of a policy's plan, sealed to the requester. */
  planKey: sealedField.nullable(),
  /** Lower bound of the time at which a quorum accepted the statement; `receivedAt` is the upper bound. */
  notBefore: timestampField.optional(),
  /** The people that a claim or a join names, sealed to the guardian that asks. */
  details: sealedField.optional(),
});
export type RecordEntry = z.infer<typeof recordEntry>;

const recordReport = z.object({
  /** The owner key in force of a backup; null if the guardian does not know the backup, and for a claim. */
  ownerKey: signingKeyField.nullable(),
  /** When a claim ended permanently; null while it is live. Absent if the guardian cannot tell, and for a backup. */
  closedAt: timestampField.nullable().optional(),
  /** Key changes and signs of life on the other items of a backup's owner. */
  history: ownerHistory.optional(),
  /** The invites that admitted a backup's versions. */
  invited: reportedInvites.optional(),
  entries: z.array(recordEntry),
});
export type RecordReport = z.infer<typeof recordReport>;

export const recordReports = z.object({
  /** One for each requested subject, in order, as far as they fit in the response. */
  reports: z.array(recordReport).max(64),
  /** Whether the last one has more entries. */
  isCut: z.boolean(),
});
export type RecordReports = z.infer<typeof recordReports>;

/** The response of both routes above. `content` is signed by the guardian's node key of `epoch`. */
export const signedReport = z.object({ content: z.unknown(), epoch: epochField, signature: signatureField });

/**
 * The text that a guardian signs in a {@link signedReport}. It includes the request, whose nonce prevents a replay.
 * The schemas of those requests therefore keep members that they do not know.
 *
 * @throws CryptoError if `content` is not JSON that can be canonicalized
 */
export function reportSigningText(request: { readonly nonce: string }, content: unknown): string {
  return `wardkeep/1/record-report\n${canonicalize({ request, content })}`;
}

export const RELATED_LIMITS = { backups: 16, itemsEach: 60 } as const;
/** POST /peer/v1/records/related: the other items of some backups' owners. It only says which reports to fetch, so it is unsigned. */
export const relatedItemsBody = z.object({ backupIds: z.array(backupIdField).max(RELATED_LIMITS.backups) });
export const relatedItems = z.object({
  backupIds: z.array(backupIdField).max(RELATED_LIMITS.backups * RELATED_LIMITS.itemsEach),
});

/** POST /peer/v1/records/evidence: a piece of an encrypted evidence file, from a byte on. */
export const evidenceCopyBody = z.object({
  claimId: statementIdField,
  digest: digestField,
  from: z.int().min(0),
});
export const evidenceCopy = z.object({
  /** Null if the guardian does not have the file. */
  piece: z.object({ bytes: z.string().max(4_000_000), key: sealedField.nullable() }).nullable(),
});
export type EvidenceCopy = z.infer<typeof evidenceCopy>;
