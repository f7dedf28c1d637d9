/** Decides which secret phrase a backup gets, and refuses one that its beneficiaries do not have (docs/adr/claims.md). */
import { type BrowserClient, type CallOptions, checkSecretPhrase } from '@wardkeep/client/browser';
import { canonicalPhrase, type SecretPhraseMatch } from '@wardkeep/client/internal';
import { isSameMemorable } from '../../backups/enrolment/draft.js';
import type { InheritancePlan, PlanItem } from './plans.js';

/** The plan's phrase, a generated one, one that the owner chooses, or none. */
export type PhraseSource = 'known' | 'generated' | 'own' | 'none';

export interface PhraseDraft {
  readonly source: PhraseSource;
  readonly generated: string;
  readonly typed: string;
  /** A new phrase as typed back, or the second entry of a known one that the device cannot test. */
  readonly again: string | null;
}

export type PhraseFault =
  | 'missing'
  | 'unusable'
  | 'typo'
  | 'mismatch'
  | 'untested'
  | 'different'
  | 'unwritten'
  | 'miscopied'
  | 'lookalike';

type Settled =
  | { readonly fault: PhraseFault }
  /** `others` are the labels of the plan's other items that this phrase is not known to open. */
  | { readonly fault: null; readonly phrase: string | null; readonly others: readonly string[] };

export function firstPhraseDraft(plan: InheritancePlan | null, generated: string): PhraseDraft {
  const source = plan === null ? 'generated' : plan.unlock === 'quorum' ? 'none' : 'known';
  return { source, generated, typed: '', again: null };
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

/** Tests one item at a time, because each test takes Argon2id's memory. */
export async function testOnItems(
  client: Pick<BrowserClient, 'testSecretPhrase'>,
  items: readonly PlanItem[],
  phrase: string,
  options: CallOptions,
): Promise<SecretPhraseMatch[]> {
  const results: SecretPhraseMatch[] = [];
  for (const { backupId, federationId } of items.map(({ backup }) => backup))
    results.push(await client.testSecretPhrase({ backupId, federationId, phrase }, options));
  return results;
}

/**
 * A plan's phrase must open one of its items. If it can be tested on none, it is typed twice.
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
  const phrase = draft.source === 'generated' ? draft.generated : canonicalPhrase(draft.typed);
  const isRepeated = isSameMemorable(phrase, canonicalPhrase(draft.again ?? ''));
  const items = plan?.unlock === 'phrase' ? plan.items : [];
  const accept = (unopened: readonly PlanItem[]): Settled => {
    const others = unopened.filter(({ backup }) => backup.backupId !== backupId).map(({ backup }) => backup.label);
    return { fault: null, phrase, others };
  };
  if (draft.source !== 'known') return isRepeated ? accept(items) : { fault: draft.again ? 'miscopied' : 'unwritten' };
  const results = await testOnItems(client, items, draft.typed, options);
  if (!results.includes('match')) {
    if (results.includes('mismatch')) return { fault: looksMistyped(phrase) ? 'typo' : 'mismatch' };
    if (draft.again === null) return { fault: 'untested' };
    if (!isRepeated) return { fault: 'different' };
  }
  return accept(items.filter((_, at) => results[at] !== 'match'));
}
