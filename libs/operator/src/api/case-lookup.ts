/** Whether a case's list of backups is complete, for the admin app and the command line. */
import type { CaseSummary, CaseView } from './cases.js';

/** Why a case may list no backups although the node has some. */
export type LookupGap = 'practice' | 'erased' | 'differs' | 'unapproved' | 'pending';

/** @returns null if the node has searched, so that an empty list means that it has no such backup */
export function findLookupGap(summary: CaseSummary & Partial<Pick<CaseView, 'heirs' | 'erasedAt'>>): LookupGap | null {
  if (summary.practice) return 'practice';
  if (summary.erasedAt !== undefined) return 'erased';
  if (summary.identityStatus === 'differs') return 'differs';
  if (summary.heirs?.mayMatch === false) return 'unapproved';
  return summary.identityStatus === 'pending' ? 'pending' : null;
}
