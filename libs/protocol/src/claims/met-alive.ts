/** The rejection that follows a meeting with the supposed deceased (docs/protocol/inheritance.md). */
import type { VoteReason } from '../statements/claims.js';

/**
 * The reason with which a node rejects a claim of a living person's death. Released programs accept no new kind of reason, and
 * show this text. Current apps translate it.
 */
export const MET_ALIVE = {
  kind: 'not-convinced',
  text: 'Guardians met this person alive after the claim was opened. For a later death or a namesake, open a new claim.',
} as const satisfies VoteReason;
