/** Compares the secrets of two versions by their labels and check values. */
import type { StoredSecret } from '../../core/state/contents-state.js';
import type { Difference, UnknownReason } from './difference.js';

/** Apps label these in the user's language. */
const TRANSLATED_KINDS: ReadonlySet<string> = new Set(['bip39-passphrase', 'wallet-app', 'message']);

const isSame = (a: StoredSecret, b: StoredSecret): boolean =>
  (a.check !== undefined && a.check === b.check) || (a.keyedCheck !== undefined && a.keyedCheck === b.keyedCheck);

/** Ways to find an old secret's successor, best first. */
const PAIRINGS: readonly ((a: StoredSecret, b: StoredSecret) => boolean)[] = [
  (a, b) => isSame(a, b) && a.label === b.label,
  (a, b) => a.label === b.label && a.kind === b.kind,
  isSame,
  (a, b) => a.label === b.label,
  (a, b) => TRANSLATED_KINDS.has(a.kind) && a.kind === b.kind,
];

/**
 * @param after - described with the claim key of `before`, if a rehearsal gave it
 * @param reason - why keyed check values are missing, if any are
 */
export function compareSecrets(
  before: readonly StoredSecret[],
  after: readonly StoredSecret[],
  reason: UnknownReason,
): Difference[] {
  const [dropped, added] = [new Set(before), new Set(after)];
  const differences: Difference[] = [];
  const about = ({ label }: StoredSecret) => ({ subject: 'secret', name: label }) as const;
  for (const isPair of PAIRINGS) {
    for (const old of dropped) {
      const next = [...added].find((each) => isPair(old, each));
      if (next === undefined) continue;
      dropped.delete(old);
      added.delete(next);
      if (isSame(old, next)) continue;
      const isCertain = old.check !== undefined || (old.keyedCheck !== undefined && next.keyedCheck !== undefined);
      differences.push(
        isCertain ? { change: 'replaced', ...about(old) } : { change: 'unknown', ...about(old), reason },
      );
    }
  }
  for (const secret of dropped) differences.push({ change: 'dropped', ...about(secret) });
  for (const secret of added) differences.push({ change: 'added', ...about(secret) });
  return differences;
}
