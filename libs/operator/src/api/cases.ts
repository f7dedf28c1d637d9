/** Admin API schemas for cases, the operators' view of claims. */
import * as z from 'zod';
import {
  CLAIM_STATUSES,
  DEATH_CHECKS,
  evidenceItem,
  indexField,
  OTHER_PERSON_FINDINGS,
  pathField,
  type ReadonlyView,
  timestampField,
  VOTE_METHODS,
  voteReason,
  VOIDING_CAUSES,
} from '@wardkeep/protocol/internal';
import { idText } from './id-text.js';
import { CASE_GROUPS, CASE_STAGES, CASE_TASKS, KEY_QUESTIONS } from '../cases/case-task.js';
import { caseBackup } from './case-backup.js';
import { identityView, nameView } from './case-names.js';
import { contestingAct, objectionView } from './case-objections.js';
import { caseKey, formerKey, keyQuestion, otherOverride } from './case-overrides.js';
import { caseWill } from './case-will.js';
import { similarMember } from './member-list.js';

const status = z.enum(CLAIM_STATUSES);

const taskView = z.discriminatedUnion('kind', [
  z.object({ kind: z.enum(CASE_TASKS).exclude(['question']), backupIds: z.array(idText) }),
  // The case's `keyQuestions` has the details of each question of this kind.
  z.object({ kind: z.literal('question'), question: z.enum(KEY_QUESTIONS), backupIds: z.array(idText) }),
]);
export type TaskView = ReadonlyView<z.infer<typeof taskView>>;

const progressView = z.object({
  stage: z.enum(CASE_STAGES),
  /** What waits for this guardian, in the order in which to do it. */
  tasks: z.array(taskView),
  /** End of the next waiting period, as the owner set it; null unless one is running. */
  waitEndsAt: timestampField.nullable(),
  /** Whether an owner's veto holds on any backup. Other backups may be unaffected. */
  hasVeto: z.boolean(),
  /** Set if only acts that may not be the owner's stop those backups. Show “disputed” then, and not “vetoed”. */
  isDisputed: z.boolean().optional(),
});

const caseSummary = z.object({
  claimId: idText,
  kind: z.enum(['recovery', 'inheritance']),
  /** A practice claim can be voted on, but releases nothing. */
  practice: z.boolean(),
  /** Six words that the claimant reads aloud. */
  words: z.array(z.string()),
  status,
  identityStatus: z.enum(['pending', 'matches', 'differs']),
  name: z.string().nullable(),
  /** What `name` is the normalised form of. Absent if `name` is null. */
  typedIdentity: identityView.pick({ surname: true, givenNames: true, dateOfBirth: true }).optional(),
  openedAt: timestampField,
  expiresAt: timestampField,
  approvals: z.int(),
  rejections: z.int(),
  approvalsNeeded: z.int(),
  ownDecision: z.enum(['approve', 'reject']).nullable(),
  /** Whether the case awaits this guardian's vote. */
  needsVote: z.boolean(),
  /** Whether it is an inheritance claim that cannot be decided until a guardian talks to the heirs and admits it. */
  isUnadmitted: z.boolean(),
  /** Present once the claim can open nothing more. A released claim keeps its status. */
  hasEnded: z.boolean().optional(),
  /** When an owner key last vetoed. Present while a veto holds, and for good if the claim ended without a release. */
  vetoedAt: timestampField.optional(),
  /** Present if too few guardians have reported the end of their wait to confirm the date and stage in `progress`. */
  isDateEstimated: z.boolean().optional(),
  /** Present if `needed` of these guardians must restart all waits before a date is known. Show it instead of any release date. */
  awaitedGuardians: z
    .object({
      guardians: z.array(z.object({ index: z.int(), name: z.string(), contact: z.string() })),
      needed: z.int(),
    })
    .optional(),
  /** End of the federation's default waiting period. The owner's may differ: see `progress`. */
  delayEndsAt: timestampField.nullable(),
  progress: progressView,
  /** The assigned operator of this guardian. */
  assignedTo: z.string().nullable(),
  /** Text of the newest note. */
  lastNote: z.string().nullable(),
});
export type CaseSummary = ReadonlyView<z.infer<typeof caseSummary>>;

/** The end of a case's next waiting period; null unless one is running and its end is known. */
export const knownWaitEnd = ({
  progress,
  awaitedGuardians,
}: Pick<CaseSummary, 'progress' | 'awaitedGuardians'>): number | null =>
  awaitedGuardians === undefined ? progress.waitEndsAt : null;

export const casesResponse = z.object({
  cases: z.array(caseSummary),
  /** The number of cases per status, regardless of the filter. Expiry shows here within 30 seconds. */
  counts: z.record(status, z.int()),
  /** Number of open cases that await this guardian's vote. */
  waiting: z.int(),
  /** Number of open inheritance cases that no guardian has admitted. */
  unadmitted: z.int(),
  /** The number of cases in each of the inbox's groups, regardless of the filter. */
  groups: z.record(z.enum(CASE_GROUPS), z.int()),
  /** The ids in `GET /admin/v1/owner-calls`, so that a page need not poll it. Only with `todo`, and not for viewers. */
  callIds: z.array(z.string()).optional(),
});
export type CasesResponse = ReadonlyView<z.infer<typeof casesResponse>>;

const decision = z.object({
  /** Id of the statement; its text is in the timeline. */
  id: idText,
  guardian: indexField,
  name: z.string(),
  issuedAt: timestampField,
});

const voteView = decision.extend({
  decision: z.enum(['approve', 'reject']),
  method: z.enum(VOTE_METHODS).nullable(),
  documents: z.array(z.string()),
  /** The guardian's proof of death. Names are the claim's digests. */
  death: z.object({ names: z.array(z.string()), date: z.string(), check: z.enum(DEATH_CHECKS) }).nullable(),
  reason: voteReason.nullable(),
  knownAt: timestampField,
  /** Whether it counts: an approval that its signer has corrected or taken back does not. */
  counts: z.boolean(),
  /** The exact envelope, so that the browser can verify the signature too. */
  text: z.string(),
});

const otherClaim = z.object({
  claimId: idText,
  kind: z.enum(['recovery', 'inheritance']),
  status,
  openedAt: timestampField,
});

const contestedClaim = otherClaim.extend({ acts: z.array(contestingAct) });
export type ContestedClaim = ReadonlyView<z.infer<typeof contestedClaim>>;

const timelineEntry = z.object({
  id: idText,
  type: z.string(),
  guardian: indexField.nullable(),
  signerKey: z.string(),
  /** `self`, `client`, `admitted`, `console`, `peer/<index>`, or `relay/<index>` if a peer relayed it. */
  origin: z.string(),
  receivedAt: timestampField,
  /** Its leaf index in this node's log; briefly null after it arrives. */
  logIndex: z.int().nullable(),
  statement: z.string(),
});

/** A guardian's match of backups and heirs. */
const matchView = decision.extend({
  seen: z.array(z.object({ kind: evidenceItem.shape.kind, digest: z.string().nullable() })),
  backups: z.array(
    z.object({
      backupId: idText,
      persons: z.array(z.object({ personId: idText, executorDigest: z.string().nullable() })),
    }),
  ),
  counts: z.boolean(),
});

/** GET /admin/v1/cases/:claimId: everything that this node knows about a case. */
export const caseView = caseSummary.extend({
  path: pathField,
  identity: identityView.nullable(),
  approvedAt: timestampField.nullable(),
  /** Why guardians have to sign again; absent once enough have. */
  voidedBy: z.enum(VOIDING_CAUSES).optional(),
  rejectionsToClose: z.int(),
  holdsBackup: z.boolean(),
  /** The number of pages of `backups` and `wills`; absent if there is one. */
  pages: z.int().optional(),
  backups: z.array(caseBackup),
  /** The wills that an approved recovery can take over; absent if there are none. */
  wills: z.array(caseWill).optional(),
  /** Live recoveries under other spellings of the name, on which this guardian has not voted. Anyone can have opened them. */
  otherSpellings: z.array(z.object({ claimId: idText, words: z.array(z.string()), identity: identityView })),
  /** This guardian's members whom a live claim that finds no backup may mean. Absent if there are none, and for viewers. */
  similarMembers: z.array(similarMember).optional(),
  /** Earlier claims on this identity. */
  earlierClaims: z.array(otherClaim),
  /** Other claims on this person that were vetoed, paused, held or rejected, however they ended. */
  contestedClaims: z.array(contestedClaim),
  /** For heirs, the deceased's approved recoveries. For a recovery, the claims of her death that a meeting would reject. */
  contradictions: z.array(
    otherClaim.extend({
      /** The last meeting of a recovery. */
      metAt: timestampField.nullable(),
      /** Set if this guardian has recorded that the two claims are about different people. */
      finding: z.enum(OTHER_PERSON_FINDINGS).nullable(),
    }),
  ),
  votes: z.array(voteView),
  /** Pauses and rejections, oldest first. */
  objections: z.array(objectionView),
  unlocks: z.array(decision.extend({ manifestId: idText, path: pathField, limit: z.int() })),
  overrides: z.array(
    decision.extend({
      backupId: idText,
      ownerKey: z.string(),
      /** The time from which the key is declared compromised; absent if the guardian gave none. */
      since: timestampField.optional(),
    }),
  ),
  /** Where the overrides under this claim stand; absent if there are none. */
  overriddenKeys: z.array(caseKey).optional(),
  /** Absent if there are none. */
  otherOverrides: z.array(otherOverride).optional(),
  /** Absent if there are none. */
  formerKeys: z.array(formerKey).optional(),
  /** Absent if there are none. */
  keyQuestions: z.array(keyQuestion).optional(),
  vetoes: z.array(z.object({ id: idText, backupId: idText, issuedAt: timestampField })),
  equivocations: z.array(
    z.object({
      firstId: idText,
      secondId: idText,
      signerKey: z.string(),
      guardian: indexField.nullable(),
    }),
  ),
  /** Guardians that have admitted the claim. An approval also admits it. */
  admissions: z.array(decision),
  /** Whether any guardian has admitted or approved it. */
  isAdmitted: z.boolean(),
  /** Whether this guardian has admitted or approved it. */
  isAdmittedHere: z.boolean(),
  evidence: z.array(
    z.object({
      digest: idText,
      mediaType: evidenceItem.shape.mediaType,
      kind: evidenceItem.shape.kind,
      size: z.int(),
      /** Time at which this node learned of it. */
      namedAt: timestampField,
      /** Whether it was uploaded. */
      isHere: z.boolean(),
    }),
  ),
  timeline: z.array(timelineEntry),
  /** Present for an inheritance claim. `identity` is then that of the deceased. */
  heirs: z
    .object({
      /** The names of the deceased, with the digests that votes use. The first is that of `identity`. */
      names: z.array(nameView),
      claimant: identityView.nullable(),
      joins: z.array(
        z.object({
          joinId: idText,
          words: z.array(z.string()),
          identity: identityView.nullable(),
          joinedAt: timestampField,
        }),
      ),
      matches: z.array(matchView),
      /** Approvers' checks of the death after their votes. */
      laterChecks: z.array(decision.extend({ check: z.enum(DEATH_CHECKS) })),
      holds: z.array(decision.extend({ reason: z.string(), until: timestampField })),
      /** Whether q guardians have approved, so that backups may be matched. */
      mayMatch: z.boolean(),
      /** Other live claims on the same person. */
      rivals: z.array(otherClaim),
      /** Recoveries in which a quorum identified this person, who was therefore alive. Newest first. */
      recoveries: z.array(otherClaim),
      /** The same heir's earlier claim from another device. It ends when this one is certified. */
      continues: idText.optional(),
    })
    .nullable(),
  /** Time at which this node erased the names, contact details and documents; absent while it has them. */
  erasedAt: timestampField.optional(),
  /** Whether this node has a mail server, so that its warnings can bounce. */
  sendsMail: z.boolean(),
  /** Notes by this guardian's operators, oldest first. They are not shared with other guardians. */
  notes: z.array(z.object({ noteId: idText, author: z.string(), writtenAt: timestampField, text: z.string() })),
});
export type CaseView = ReadonlyView<z.infer<typeof caseView>>;
