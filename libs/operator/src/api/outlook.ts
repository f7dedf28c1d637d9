/** Admin API schemas for what the federation as a whole can do today. */
import * as z from 'zod';
import { indexField, type ReadonlyView, timestampField } from '@wardkeep/protocol/internal';
import { GUARDIAN_STATES } from '../monitoring/recovery-outlook.js';
import { RESTORE_STEPS } from '../monitoring/restore-checklist.js';

/**
 * What leaves owners unprotected although no node has a fault.
 * - `no-mail`: no guardian that responds has a mail server, so no owner is warned of a claim by mail.
 * - `no-first-copies`: too few guardians have had a copy for new owners to enrol.
 * - `nothing-copied`: this node holds backups, and none of them is known to survive the loss of every node.
 */
export const SHORTFALLS = ['no-mail', 'no-first-copies', 'nothing-copied'] as const;
export type Shortfall = (typeof SHORTFALLS)[number];

const outlook = z.object({
  /** The current guardians. Untrusted: a guardian writes its own contact. */
  guardians: z.array(
    z.object({ index: indexField, name: z.string(), contact: z.string(), state: z.enum(GUARDIAN_STATES) }),
  ),
  /** The number of guardians that a recovery needs. */
  needed: z.int(),
  recovery: z.object({
    /** Whether enough guardians vote and release. */
    isPossible: z.boolean(),
    /** Whether the guardians have paused for a reshare. */
    isFrozen: z.boolean(),
    /** Set while a restart of all waits still keeps every backup closed. */
    notBefore: timestampField.nullable(),
    /** Whether enough of the ready guardians are known to hold every backup. */
    coversAllBackups: z.boolean(),
  }),
  /** What leaves owners unprotected although no node has a fault. Unlike a health condition, it raises no alert. */
  shortfalls: z.array(z.enum(SHORTFALLS)),
  /** The steps after a restore, in order. Null while none remains. */
  checklist: z
    .array(
      z.object({
        id: z.enum(RESTORE_STEPS),
        isDone: z.boolean(),
        /** The guardians that can advance it now. A newcomer is not among `guardians` yet. */
        waitingFor: z.array(z.object({ index: indexField, name: z.string(), contact: z.string() })),
        /** How many of them are enough. */
        needed: z.int(),
      }),
    )
    .nullable(),
});
export type Outlook = ReadonlyView<z.infer<typeof outlook>>;

/** GET /admin/v1/outlook. The node probes every peer first. */
export const outlookResponse = z.object({
  /** Null unless this machine acts for a current guardian. */
  outlook: outlook.nullable(),
});
export type OutlookResponse = ReadonlyView<z.infer<typeof outlookResponse>>;
