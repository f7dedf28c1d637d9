/** Admin API schemas for what guardians see before they date, adopt or revoke an override. */
import * as z from 'zod';
import { compareTimes, indexField, type ReadonlyView, timestampField } from '@wardkeep/protocol/internal';
import { KEY_QUESTIONS } from '../cases/case-task.js';
import { idText } from './id-text.js';

/** Unlike a signed time, a stored date of death can be before 1970. */
const dayOfDeath = z.int();

const signed = z.object({ guardian: indexField, name: z.string(), since: timestampField.nullable() });

/** The key and items that this guardian's signature would cover; null if it cannot sign. */
const toOverride = z.object({ ownerKey: z.string(), backupIds: z.array(idText) }).nullable();

/** An owner key that a guardian has overridden under this claim, with the items on which that is in the same state. */
export const caseKey = z.object({
  ownerKey: z.string(),
  backupIds: z.array(idText),
  /** The date of each guardian whose signature counts now; `since` is null if it gave none. */
  signatures: z.array(signed),
  /** Requests that lack a quorum: to move the date later, or with a null `since` to revoke the override. */
  revocations: z.array(signed),
  /** The earliest date that a quorum has signed, and the end of its delay; null without a quorum, or once it has ended. */
  standing: z
    .object({
      since: timestampField.nullable(),
      effectiveAt: timestampField,
      /** Whether it rests on stored `override` statements, and not on `dated-override` ones. It can then be revoked, but not moved. */
      isOldRule: z.boolean(),
    })
    .nullable(),
  /** Whether the override has been revoked. */
  isEnded: z.boolean(),
  /** Whether this guardian can still ask to revoke it. That needs 0.12 on every node. */
  mayRevoke: z.boolean(),
  toOverride,
  /** The kinds of this guardian's tasks that concern the key. */
  tasks: z.array(z.string()),
});
export type CaseKey = ReadonlyView<z.infer<typeof caseKey>>;

/** Whether an override stands in a case that has released nothing. It outlasts a rejection, whose reason then matters. */
export const hasUnusedOverride = (one: {
  readonly status: string;
  readonly overriddenKeys?: readonly CaseKey[] | undefined;
}): boolean => one.status !== 'released' && (one.overriddenKeys ?? []).some(({ standing }) => standing !== null);

/** A revocation covers all items of a key, so this returns its override with the earliest date, on all of them. */
export function findRevocable(keys: readonly CaseKey[], ownerKey: string | undefined): CaseKey | null {
  const standing = keys.filter((each) => each.ownerKey === ownerKey && each.standing !== null);
  const [first] = standing.toSorted((a, b) => compareTimes(a.standing?.since ?? 0, b.standing?.since ?? 0));
  return first === undefined ? null : { ...first, backupIds: standing.flatMap(({ backupIds }) => backupIds) };
}

/** An override under another claim that restricts items of this one. */
export const otherOverride = z.object({
  claimId: idText,
  ownerKey: z.string(),
  backupIds: z.array(idText),
  since: timestampField,
  /** Whether it is a recovery's override, whose key and date these heirs' override could still adopt. */
  isAdoptable: z.boolean(),
  toOverride,
});
export type OtherOverride = ReadonlyView<z.infer<typeof otherOverride>>;

/** A key that a recovery has replaced on one item, and that is not overridden for this claim. Conditions that it signed can still bind. */
export const formerKey = z.object({
  ownerKey: z.string(),
  backupIds: z.array(idText),
  /** When it last set conditions. */
  lastUsedAt: timestampField,
  toOverride,
});

/** A question about an owner key that the rules leave to guardians. It is a task until it is answered or dismissed. */
export const keyQuestion = z.object({
  /** Dismiss it by this id, as an objection. */
  id: idText,
  kind: z.enum(KEY_QUESTIONS),
  ownerKey: z.string(),
  /** Those that this guardian has yet to sign for come first. */
  backupIds: z.array(idText),
  /** The date of the report, or the start of the day of death. */
  since: dayOfDeath.nullable(),
  /** The claim that holds the report; null for a late change. */
  claimId: idText.nullable(),
  /** Whether guardians are advised to sign the report's date for these heirs. */
  proposesAdoption: z.boolean(),
  isDismissed: z.boolean(),
  /** False once this guardian has dismissed it, signed what it is about or rejected the claim, and for a former guardian. */
  isOpen: z.boolean(),
  toOverride,
});
export type KeyQuestionView = ReadonlyView<z.infer<typeof keyQuestion>>;

const keyAct = z.object({
  id: idText,
  /** `veto` is a veto of this claim. */
  kind: z.enum(['enrolment', 'renewal', 'renaming', 'policy', 'deletion', 'veto', 'other-veto', 'check-in']),
  backupId: idText,
  /** Guardians accepted it between `notBefore` and `notAfter`. `at` is its signed time, kept within those bounds. */
  at: timestampField,
  notBefore: timestampField,
  notAfter: timestampField,
  /** The conditions that it set, shown after q approvals. Untrusted: written by whoever held the key. */
  conditions: z
    .object({
      /** Null for a beneficiary whose name this node cannot read, or has erased. */
      named: z.array(z.string().nullable()),
      contact: z.string().nullable(),
      /** A recovery's wait; null for the federation's default. */
      delaySeconds: z.int().nullable(),
    })
    .nullable(),
});
export type KeyAct = ReadonlyView<z.infer<typeof keyAct>>;

/** GET /admin/v1/cases/:claimId/keys/:ownerKey: what an owner key has done to the items of a case. */
export const keyHistory = z.object({
  /** Oldest first. Empty until a guardian has approved the claim. */
  acts: z.array(keyAct),
  /**
   * The conditions that other keys have set on the same items; empty until a quorum has approved the claim. `isVoid` is set if
   * an override for this claim covers them, or this guardian's signature of one.
   */
  otherKeys: z.array(keyAct.pick({ backupId: true, at: true, conditions: true }).extend({ isVoid: z.boolean() })),
  /** Whether the key also holds items under another name, which an override does not reach. False until a quorum has approved. */
  hasOtherNames: z.boolean(),
  /** Inheritance claims only: the day of death in this guardian's approval. */
  diedOn: z.string().nullable(),
  /** Inheritance claims only: the earliest date, unless one is adopted. It is the death, or a loss that a recovery recorded. */
  earliestSince: dayOfDeath.nullable(),
  /** This node's time, which a date must not exceed. */
  now: timestampField,
});
export type KeyHistory = ReadonlyView<z.infer<typeof keyHistory>>;
