/** Decides which secret phrase a backup gets, and refuses one that its beneficiaries do not have (ADR 40). */
import { type BrowserClient, type CallOptions, checkSecretPhrase } from '@wardkeep/client/browser';
import { isSameMemorable } from '../../backups/enrolment/draft.js';
import type { InheritancePlan, PlanItem } from './plans.js';

/** The plan's phrase, a generated one, one that the owner chooses, or none. */
export type PhraseSource = 'known' | 'generated' | 'own' | 'none';

export interface PhraseDraft {
  readonly source: PhraseSource;
  readonly generated: string;
  readonly typed: string;
  /** The second entry; null unless the device has been unable to test the first. */
  readonly again: string | null;
  readonly isWritten: boolean;
}

export type PhraseFault =
  | 'missing'
  | 'unusable'
  | 'typo'
  | 'mismatch'
  | 'untested'
  | 'different'
  | 'unwritten'
  | 'lookalike';

type Settled =
  | { readonly fault: PhraseFault }
  /** `others` are the labels of the plan's other items that this phrase is not known to open. */
  | { readonly fault: null; readonly phrase: string | null; readonly others: readonly string[] };

export function firstPhraseDraft(plan: InheritancePlan | null, generated: string): PhraseDraft {
  const source = plan === null ? 'generated' : plan.unlock === 'quorum' ? 'none' : 'known';
  return { source, generated, typed: '', again: null, isWritten: false };
}

/** The text that a beneficiary's device sends for the same input. */
function asSent(typed: string): string {
  const check = checkSecretPhrase(typed);
  return check.status === 'valid' ? check.phrase : typed;
}

const looksMistyped = (typed: string): boolean => !['valid', 'other'].includes(checkSecretPhrase(typed).status);

function typedFault({ source, typed }: PhraseDraft): PhraseFault | null {
  if (source === 'generated') return null;
  if (typed.trim() === '') return 'missing';
  // Text that cannot be normalised does not even equal itself.
  if (!isSameMemorable(typed, typed)) return 'unusable';
  // The beneficiary's page would report a typo in the right phrase.
  return source === 'own' && looksMistyped(typed) ? 'lookalike' : null;
}

/**
 * A plan's phrase must open one of its items. If earlier releases made them all, it cannot be tested and is typed twice.
 *
 * @param backupId - the backup that gets a new version, if any
 */
export async function settlePhrase(
  client: Pick<BrowserClient, 'testSecretPhrase'>,
  draft: PhraseDraft,
  { plan, backupId }: { readonly plan: InheritancePlan | null; readonly backupId: string | undefined },
  options: CallOptions,
): Promise<Settled> {
  if (draft.source === 'none') return { fault: null, phrase: null, others: [] };
  const fault = typedFault(draft);
  if (fault !== null) return { fault };
  const phrase = draft.source === 'generated' ? draft.generated : asSent(draft.typed);
  const items = plan?.unlock === 'phrase' ? plan.items : [];
  const accept = (unopened: readonly PlanItem[]): Settled => {
    const others = unopened.filter(({ backup }) => backup.backupId !== backupId).map(({ backup }) => backup.label);
    return { fault: null, phrase, others };
  };
  if (draft.source !== 'known') return draft.isWritten ? accept(items) : { fault: 'unwritten' };
  const results: string[] = [];
  for (const { backup } of items) {
    const test = { backupId: backup.backupId, federationId: backup.federationId, phrase };
    results.push(await client.testSecretPhrase(test, options));
  }
  if (!results.includes('match')) {
    if (results.includes('mismatch')) return { fault: looksMistyped(phrase) ? 'typo' : 'mismatch' };
    if (draft.again === null) return { fault: 'untested' };
    if (!isSameMemorable(phrase, asSent(draft.again))) return { fault: 'different' };
  }
  return accept(items.filter((_, at) => results[at] !== 'match'));
}
