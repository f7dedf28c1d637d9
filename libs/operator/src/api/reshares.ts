/** Admin API schemas for reshares (docs/protocol/reshare.md). */
import * as z from 'zod';
import {
  digestField,
  indexField,
  MAX_LEFT_BEHIND,
  MISCONDUCTS,
  type ReadonlyView,
  RESHARE_REASONS,
  RESHARE_WAITS,
  statementIdField,
  timestampField,
} from '@wardkeep/protocol/internal';
import { idText } from './id-text.js';
import { configView } from './federation.js';

/** POST /admin/v1/reshares: proposes the next epoch. By default it keeps the same guardians, with new keys. */
export const reshareRequest = z.strictObject({
  reason: z.enum(RESHARE_REASONS),
  /** Indexes of the guardians that leave. */
  leaving: z.array(indexField).max(50).default([]),
  /** Cards of the guardians that join. */
  joining: z.array(z.string().max(16_384)).max(50).default([]),
  /** Defaults to the current one. If the number of guardians changes, it keeps its margin above a majority. */
  recoverThreshold: z.int().min(1).max(255).optional(),
  /** Defaults to `recoverThreshold` if the two are equal now; otherwise it is carried over in the same way. */
  approvalThreshold: z.int().min(1).max(255).optional(),
  /** Fail with GUARDIAN_OUTDATED rather than propose a config with suite 1. */
  requireSuite2: z.boolean().optional(),
});
export type ReshareRequest = z.input<typeof reshareRequest>;

/** A reshare's stages, in order. */
export const RESHARE_STAGES = [
  'proposed',
  'dealing',
  'stopping',
  'preparing',
  'deciding',
  'moving',
  'done',
  'aborted',
] as const;
export type ReshareStage = (typeof RESHARE_STAGES)[number];

/** Reasons that an invited node has not joined. `absent` means no response; the node itself reports the others. */
export const INVITATION_FAILURES = ['absent', 'isGuardian', 'joinsAnother', 'otherCard', 'refuses'] as const;
export type InvitationFailure = (typeof INVITATION_FAILURES)[number];

/** Why another guardian does not supply backups: no response, an error response, or invalid data. */
const sourceProblem = z.object({
  index: indexField,
  cause: z.enum(['unreachable', 'refused', 'invalid']),
  /** Error code; the node's log has the details. */
  code: z.string(),
});
export type SourceProblem = z.infer<typeof sourceProblem>;

const indexes = z.array(indexField);

/** A backup version that a reshare cannot carry over, and why. */
const leftBehindBackup = z.object({
  manifestId: idText,
  /** Null if this node never had the version. */
  backupId: idText.nullable(),
  version: z.int().nullable(),
  /** Old guardians that report their share missing or damaged. */
  lacking: indexes,
  /** Old guardians that did not respond. */
  silent: indexes,
});
export type LeftBehindBackup = ReadonlyView<z.infer<typeof leftBehindBackup>>;

export const reshareView = z.object({
  reshareId: idText,
  stage: z.enum(RESHARE_STAGES),
  reason: z.enum(RESHARE_REASONS),
  proposedBy: indexField,
  proposedAt: timestampField,
  /** Time after which guardians abort. */
  deadline: timestampField,
  successor: configView,
  /** Whether it switches the federation to suite 2, which cannot be undone. */
  switchesSuite: z.boolean(),
  leaving: indexes,
  joining: indexes,
  /** Current guardians that have agreed. `needed` is the number required. */
  agreeing: indexes,
  needed: z.int(),
  /** Guardians of the successor that have signed it. */
  joined: indexes,
  /** New guardians whose invitation failed. Known only on the proposer's node, which sends the invitations. */
  troubles: z.array(z.object({ index: indexField, trouble: z.enum(INVITATION_FAILURES) })),
  /** Whether this guardian has agreed. */
  isAgreed: z.boolean(),
  /** Whether this guardian has voted to abort. The reshare is aborted once `needed` guardians have. */
  isCalledOff: z.boolean(),
  /** Number of backups dealt and selected. `backups` is the total known so far. */
  dealt: z.int(),
  backups: z.int(),
  /** Old guardians that have frozen. */
  stopped: indexes,
  /** New guardians that have all their shares. `active` lists those that operate in the new epoch. */
  prepared: indexes,
  active: indexes,
  /** Guardians that have erased their secrets of the old epoch. */
  erased: indexes,
  /** If the ballots cannot decide, the outcomes that operators settle by voice (or they abort); otherwise null. */
  dispute: z
    .array(
      z.object({
        courseId: idText,
        root: z.string(),
        /** The outcome's fingerprint: twelve words to read aloud. */
        words: z.array(z.string()),
        /** New guardians that have prepared this outcome. */
        prepared: indexes,
      }),
    )
    .nullable(),
  /** Set if too many guardians were restored since the proposal. `dispute` is then empty, and operators abort. */
  isStranded: z.literal(true).optional(),
  /** Each operator's settlement so far: the words of an outcome, or null to abort. */
  settlements: z.array(z.object({ index: indexField, words: z.array(z.string()).nullable() })),
  /** Whether this guardian has yet to settle. */
  maySettle: z.boolean(),
  /** Proven misconduct, with the envelopes that prove it. */
  misconduct: z.array(z.object({ index: indexField, what: z.enum(MISCONDUCTS), statements: z.array(z.string()) })),
  /** Time at which the successor was agreed; null until then. */
  agreedAt: timestampField.nullable(),
  /**
   * A pending decision for this guardian's operator: whether to proceed without offline new guardians, and without
   * backups that too few can deal. Null if none is pending.
   */
  question: z
    .object({
      missing: indexes,
      leftBehind: z.int(),
      /** The backups that `leftBehind` counts. Present only if there are any. */
      backups: z.array(leftBehindBackup).optional(),
    })
    .nullable(),
  /** The pending steps, as far as this node can tell. */
  waits: z.array(
    z.object({
      what: z.enum(RESHARE_WAITS),
      guardians: indexes,
      /** Time at which the reshare proceeds without them; null if it cannot. */
      until: timestampField.nullable(),
    }),
  ),
  /** Backups that this node still lacks. Present only in the newest reshare, and only if there are any. */
  transfer: z
    .object({
      /** Backup versions that it could not copy yet; it is not ready without them. */
      missing: z.int(),
      /** Backups of which it holds shares but lacks the policy; it does not release them. */
      locked: z.int(),
      sources: z.array(sourceProblem),
    })
    .optional(),
});
export type ReshareView = ReadonlyView<z.infer<typeof reshareView>>;
/** GET /admin/v1/reshares, the newest first. */
export const resharesResponse = z.object({ reshares: z.array(reshareView) });

/** GET /admin/v1/invitation: the federation that this node is invited to join, while it is in none. */
export const invitationView = z.object({
  reshareId: idText,
  reason: z.enum(RESHARE_REASONS),
  proposedBy: indexField,
  deadline: timestampField,
  successor: configView,
  /** Whether it switches the federation to suite 2, which cannot be undone. */
  switchesSuite: z.boolean(),
  isAccepted: z.boolean(),
});
export type InvitationView = ReadonlyView<z.infer<typeof invitationView>>;
export const invitationResponse = z.object({ invitation: invitationView.nullable() });

export const reshareChoice = z.strictObject({ reshareId: statementIdField });
export type ReshareChoice = z.infer<typeof reshareChoice>;

/** POST /admin/v1/reshares/consent. */
export const reshareConsent = reshareChoice.extend({
  /** The backups that the operator was shown. Consent then covers no others, also if the list has grown since. */
  manifestIds: z.array(statementIdField).max(MAX_LEFT_BEHIND).optional(),
});
export type ReshareConsent = z.infer<typeof reshareConsent>;

/** POST /admin/v1/reshares/settle: chooses one of the disputed outcomes, or null to abort. */
export const reshareSettlementRequest = z.strictObject({
  reshareId: statementIdField,
  outcome: z.strictObject({ courseId: statementIdField, root: digestField }).nullable(),
});
export type ReshareSettlementRequest = z.infer<typeof reshareSettlementRequest>;
