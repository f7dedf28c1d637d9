/** The request and response of an owner's check-up. */
import * as z from 'zod';
import { MAX_EXECUTORS } from '../statements/backups.js';
import { base64urlOf, digestField, envelopeTextField, statementIdField, timestampField } from '../statements/fields.js';
import { knownPartsField } from './known-parts.js';
import { policiesRequest, recoveredItem } from './recovered-items.js';

/**
 * The result of mailing a test code. `off`: no mail server or no address. `too-many`: the daily limit is reached.
 * `refused`: the mail server rejected it.
 */
const MAIL_CODE_RESULTS = ['sent', 'off', 'too-many', 'refused'] as const;
export type MailCodeResult = (typeof MAIL_CODE_RESULTS)[number];

/** Maximum number of backups that one check-up asks about by id. */
export const MAX_MISSING_BACKUPS = 16;

/** Maximum number of names that one check-up lists. */
export const MAX_KEY_NAMES = 64;

/** POST /v1/owner/check-up */
export const checkUpBody = z.object({
  request: envelopeTextField,
  /** Has no effect on this release. A 0.19.2 node omits suite 2 versions without it, and a veto must not be missed while guardians upgrade. */
  withSuite2: z.literal(true).optional(),
  /** Backups that an earlier response omitted, for `takeOvers`. */
  missing: z.array(base64urlOf(16)).max(MAX_MISSING_BACKUPS).optional(),
  policiesOf: policiesRequest.optional(),
  /** Asks for `pendingForHeirs` of this backup. */
  pendingOf: base64urlOf(16).optional(),
  /** Asks for `names`. */
  withNames: z.literal(true).optional(),
  /** Digests of the parts that the response may replace by references. */
  known: knownPartsField,
  /**
   * Limits the response. With a backup's id, it has that backup's versions, and neither claims nor deaths. With `claims`, it has the claims
   * and deaths of all backups, and no versions.
   */
  only: z.union([base64urlOf(16), z.literal('claims')]).optional(),
});
export type CheckUpBody = z.infer<typeof checkUpBody>;
export const checkUpResponse = z.object({
  health: envelopeTextField,
  /** Manifests, epoch parts and standing policies of the owner's backups. */
  statements: z.array(envelopeTextField).max(256),
  /** This node's receipts for first versions, which may have reached it after their commit. Absent if there are none. */
  receipts: z.array(envelopeTextField).max(64).optional(),
  /** Claims on the owner's backups. */
  claims: z
    .array(
      z.object({
        claim: envelopeTextField,
        backupId: base64urlOf(16),
        status: z.string(),
        openedAt: timestampField,
        approvals: z.int().min(0),
        releasableAt: timestampField.nullable(),
        /** True if `releasableAt` assumes that a warning reaches the owner now, and so moves on until one does. */
        isDateMoving: z.boolean().optional(),
        /** The status and date are those of an item that a former key holds. A veto that names `backupId` stops the claim. */
        isForOtherItem: z.boolean().optional(),
        /** The most urgent item that a former key holds and the claim can still reach, even if it is over for `backupId`. */
        otherItem: z
          .object({ status: z.string(), releasableAt: timestampField.nullable(), isDateMoving: z.boolean().optional() })
          .optional(),
      }),
    )
    .max(256),
  /** True with claims if this node was restored and releases nothing for now. Its dates are then only lower bounds. */
  hasRecordGap: z.boolean().optional(),
  /** The app's home. It proves nothing: a device that knows another fetches the votes. Absent if there is none. */
  home: z.object({ url: z.string(), holder: z.string() }).optional(),
  /** Of what can change within an epoch, such as addresses. A device that computes another fetches the federation. Absent with `only`. */
  federationDigest: base64urlOf(32).optional(),
  /** Her items that this key does not hold, and that a claim has opened or taken over. Absent if there are none. */
  otherReleases: z
    .array(z.object({ claimId: statementIdField, backupId: base64urlOf(16) }))
    .max(256)
    .optional(),
  /** Death notices that match the owner's backups. */
  deaths: z
    .array(
      z.object({
        /** Id of the `death-notice` statement. */
        noticeId: statementIdField,
        backupId: base64urlOf(16),
        heardAt: timestampField,
        /** Whether the owner has signed anything since. */
        isAnswered: z.boolean(),
      }),
    )
    .max(64),
  /** Backups that a released claim has transferred from this owner key to another. */
  takeOvers: z.array(z.object({ backupId: base64urlOf(16), at: timestampField, approvals: z.int().min(0) })).max(64),
  /** Present if the request asked for a code. */
  mailCode: z.enum(MAIL_CODE_RESULTS).optional(),
  /** Backups for which this node has the owner's address and a mail server. */
  warnsByMail: z.array(base64urlOf(16)).max(64),
  /** Deleted versions, each with the time from which a new claim cannot open it. Absent if there are none. */
  deleted: z
    .array(z.object({ manifestId: statementIdField, from: timestampField }))
    .max(64)
    .optional(),
  /** Backups with replaced or deleted versions that this node still holds. Absent if there are none. */
  closed: z
    .array(
      z.object({
        backupId: base64urlOf(16),
        /** The number of closed versions. */
        count: z.int().min(1),
        /** The highest of them, for an `erasure-request`. */
        upToVersion: z.int().min(1),
        /** When this key last asked to erase any of them; null if it has not. */
        requestedAt: timestampField.nullable(),
        /** The guardians who have signed for the oldest of them. With q, only a claim, a dispute or missing copies keep it. */
        signatures: z.int().min(0),
      }),
    )
    .max(64)
    .optional(),
  /** Backups on which this key is overridden, each with the time from which that takes effect. Absent if there are none. */
  overridden: z
    .array(z.object({ backupId: base64urlOf(16), from: timestampField }))
    .max(64)
    .optional(),
  /** The key's items, grouped by the name that they are enrolled under. Present if the request asked for it. */
  names: z
    .array(
      z.object({
        /** The items whose current version has this name, including those that are only staged. */
        backupIds: z.array(base64urlOf(16)).max(64),
        /** The items that had this name, and are now renamed, erased or taken over. */
        formerIds: z.array(base64urlOf(16)).max(256),
        /** Whether the key is overridden on any of its owner's items under this name. */
        isReported: z.boolean(),
      }),
    )
    .max(MAX_KEY_NAMES)
    .optional(),
  /** Changes for heirs that apply only to claims opened from a later time. Present if the request asked, and heirs have a path. */
  pendingForHeirs: z
    .object({
      /** The named heirs who do not count yet. */
      heirs: z.array(z.object({ digest: digestField, from: timestampField })).max(MAX_EXECUTORS),
      /** The end of any other condition that was loosened; null if there is none. */
      looserFrom: timestampField.nullable(),
    })
    .optional(),
  recovered: z.array(recoveredItem).max(64).optional(),
  /** Policies that `statements` omits because they do not stand. The next policy needs a higher number. */
  voidPolicies: z
    .array(z.object({ backupId: base64urlOf(16), number: z.int().min(0) }))
    .max(64)
    .optional(),
});
export type CheckUpResponse = z.infer<typeof checkUpResponse>;
