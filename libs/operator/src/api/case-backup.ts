/** Admin API schema for one backup in a case. */
import * as z from 'zod';
import {
  DOUBLING_REASONS,
  MATCH_GROUNDS,
  pathField,
  type ReadonlyView,
  SEED_DOUBTS,
  timestampField,
} from '@wardkeep/protocol/internal';
import { CASE_BACKUP_STATUSES } from '../cases/backup-status.js';
import { idText } from './id-text.js';
import { identityView } from './case-names.js';

/** A backup of the claimed identity. */
export const caseBackup = z.object({
  manifestId: idText,
  backupId: idText,
  backupVersion: z.int(),
  path: pathField,
  committedAt: timestampField.nullable(),
  /** When the backup's first version was committed, or its renewal under the claimed name if this node saw one. */
  enrolledAt: timestampField,
  /** Earlier than `enrolledAt` if it was first enrolled under another name. */
  firstEnrolledAt: timestampField,
  /** When the owner key moved the item from the claimed name to another; null if no such renewal stands. */
  renamedAt: timestampField.nullable(),
  /** When the owner key deleted this version; null if no deletion stands. */
  deletedAt: timestampField.nullable(),
  /** Why `isSuperseded` is set. `after-release`: the version was committed after a release to this claim. */
  unclaimable: z.enum(['replaced', 'deleted', 'after-release', 'loosened', 'later-claim']).nullable(),
  /** Present if the owner dropped its sentence too recently for this claim: a claim opened from then on needs none. */
  claimAgainAt: timestampField.optional(),
  /** Set if guardians lost a newer version, and brought this one back for new claims. */
  isOlder: z.boolean().optional(),
  /** The owner's contact details. Untrusted: written by the backup's creator. */
  contact: z.string().nullable(),
  /** Present if it has no sentence, so that guardians must match it to the claim. */
  byName: z
    .object({
      /** The matches that count, with each guardian's name. */
      matches: z.array(
        z.object({ guardian: z.string(), ground: z.enum(MATCH_GROUNDS), lostAt: timestampField.nullable() }),
      ),
      /** Whether enough guardians have matched it. */
      isMatched: z.boolean(),
      /** Whether this guardian's match is missing, and could still count. */
      mayMatch: z.boolean(),
      /** Whether it has a number or an address. `contact` is null until this guardian has matched it. */
      hasContact: z.boolean(),
      /** When each of the backup's versions was saved, oldest first. */
      savedAt: z.array(timestampField),
      doubt: z.enum(SEED_DOUBTS).nullable(),
    })
    .optional(),
  /**
   * The guardian whose invite admitted this version, and whether that was a slip with its name. `isCancelled`: she has since
   * cancelled that slip, which a finder may have used. Absent if unknown.
   */
  invitedBy: z.object({ guardian: z.string(), isSlip: z.boolean(), isCancelled: z.boolean() }).optional(),
  held: z.boolean(),
  /** Whether a newer version has replaced it. It gets no tickets or releases unless an override restores it. */
  isSuperseded: z.boolean(),
  /** `releasable`: this node would release it now. `blocked`: its conditions are met, but this node cannot release. */
  status: z.enum(CASE_BACKUP_STATUSES),
  /** The error code with which this node would refuse it now; null if it would release it. */
  refusal: z.string().nullable(),
  approvalsNeeded: z.int(),
  /** End of this node's own wait. */
  releasableAt: timestampField.nullable(),
  /** Set if the version was saved after the claim was approved, so that the wait started again at this time. */
  waitRestartedAt: timestampField.optional(),
  /** When enough guardians' waits have ended for the claimant to collect it. Absent without a wait. */
  collectableAt: timestampField.optional(),
  /** Whether a veto holds, also if it came after the release. */
  isVetoed: z.boolean(),
  /** Set with `isVetoed` if only acts that may not be the owner's stop it. */
  isDisputed: z.boolean().optional(),
  overriddenAt: timestampField.nullable(),
  /** The key and backups that an override of this backup would cover; null once this guardian has signed it. */
  toOverride: z.object({ ownerKey: z.string(), backupIds: z.array(idText) }).nullable(),
  /** Present if an owner key changed the backup after its loss, so that guardians should override that key from then. */
  lostKey: z.object({ ownerKey: z.string(), since: timestampField }).optional(),
  /** All three exclude successful attempts. */
  guesses: z.object({ spent: z.int(), limit: z.int(), left: z.int() }),
  /** Inheritance claims only: the owner's conditions for heirs and instructions for guardians. */
  heirs: z
    .object({
      /** The code that blocks the release; null if it is releasable. */
      missing: z.string().nullable(),
      waitsUntil: timestampField.nullable(),
      isDoubled: z.boolean(),
      /** Reasons that the waiting period is doubled; empty if it is not. */
      doubledBy: z.array(z.enum(DOUBLING_REASONS)),
      /** When a mail server or push service accepted this node's notification of the certificate; null if none has. */
      notifiedAt: timestampField.nullable(),
      /** When an operator of this node recorded that mail to the owner bounced; null if no bounce applies to this claim. */
      bouncedAt: timestampField.nullable(),
      together: z.int(),
      standIn: z.boolean(),
      /** Set if `named` is empty because the owner removed every heir. Otherwise an empty list admits anyone with the phrase. */
      namesNobody: z.boolean().optional(),
      papers: z.array(z.string()),
      named: z.array(
        z.object({
          digest: z.string(),
          /** Null when this guardian cannot read the plan. */
          identity: identityView.nullable(),
          /** Id of the claim or join whose person has this identity, if any. Names may have changed since. */
          sameAs: z.string().nullable(),
          /** When the owner key last added this person; absent if this node has no policy that says so. */
          namedAt: timestampField.optional(),
          /** Set if an override says that the key was in the wrong hands by then, or if that was after the certified death. */
          isSuspect: z.boolean().optional(),
          /** Set if the owner named this person too late for this claim, or no longer does. Neither counts in it. */
          change: z.enum(['added', 'removed']).optional(),
          /** Set instead of `change` if the key did so after a reported theft or the certified death. No later claim helps. */
          suspectChange: z.enum(['added', 'removed']).optional(),
        }),
      ),
      /** Looser conditions that apply only to claims opened from `effectiveAt` on. `fields` are those of the policy. */
      change: z
        .object({ changedAt: timestampField, effectiveAt: timestampField, fields: z.array(z.string()) })
        .optional(),
      facts: z.string().nullable(),
      instruction: z.string().nullable(),
      /** People whom guardians can ask. */
      informed: z.array(z.object({ name: z.string(), contact: z.string() })),
      /** This guardian's label for the owner's invite; null for open enrolment, or if it missed the enrolment. */
      invite: z.string().nullable(),
    })
    .nullable(),
});
export type CaseBackup = ReadonlyView<z.infer<typeof caseBackup>>;
