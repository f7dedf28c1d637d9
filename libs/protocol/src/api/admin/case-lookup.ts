/** Whether a case's list of backups is complete, for the admin app and the command line. */
import type { CaseSummary, CaseView } from './cases.js';

/** Why a case may list no backups although the node has some. */
export type LookupGap = 'practice' | 'erased' | 'differs' | 'unapproved' | 'pending';

/** @returns null if the node has searched, so that an empty list means that it has no such backup */
export function findLookupGap(one: CaseSummary & Partial<Pick<CaseView, 'heirs' | 'erasedAt'>>): LookupGap | null {
  if (one.practice) return 'practice';
  if (one.erasedAt !== undefined) return 'erased';
  if (one.identityStatus === 'differs') return 'differs';
  if (one.heirs?.mayMatch === false) return 'unapproved';
  return one.identityStatus === 'pending' ? 'pending' : null;
}
