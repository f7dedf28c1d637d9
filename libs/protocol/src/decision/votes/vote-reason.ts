/**
 * Why a guardian rejected a claim. A signed vote has no kind for two of the reasons, and carries a fixed sentence instead.
 * Only this file knows those sentences: everything else asks {@link reasonOf}.
 */
import type { VoteReason } from '../../statements/claims.js';

/** Stored votes have these exact values, so they never change. */
export const FIXED_REASONS = Object.freeze({
  /** The claimant was genuine, but cannot withdraw the claim because she has lost that device too (docs/protocol/theft.md). */
  'given-up': { kind: 'not-convinced', text: 'The claimant no longer uses this claim. Its override stands.' },
  /** A node's answer to the claim of a living person's death (docs/protocol/inheritance.md). */
  'met-alive': {
    kind: 'not-convinced',
    text: 'Guardians met this person alive after the claim was opened. For a later death or a namesake, open a new claim.',
  },
} as const satisfies Record<string, VoteReason>);

const FIXED_KINDS = ['given-up', 'met-alive'] as const;

export type RejectionReason = VoteReason['kind'] | (typeof FIXED_KINDS)[number];

/** @returns null for a vote that gives no reason */
export function reasonOf({ reason }: { readonly reason?: VoteReason | null | undefined }): RejectionReason | null {
  if (reason === undefined || reason === null) return null;
  const { kind, text } = reason;
  return FIXED_KINDS.find((each) => FIXED_REASONS[each].kind === kind && FIXED_REASONS[each].text === text) ?? kind;
}

/** Whether a guardian's own note would pass for a fixed reason, and so must not be signed. */
export const isReservedNote = (note: string | null): boolean =>
  Object.values(FIXED_REASONS).some(({ text }) => text === note);
