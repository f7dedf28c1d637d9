import type { Contents } from './contents.js';
import type { Difference } from './difference.js';

type Secret = Contents['secrets'][number];

const isSame = (a: Secret, b: Secret): boolean => a.check !== null && a.check === b.check;

/** Ways to find an old secret's successor, best first. A passphrase's label depends on the app's language. */
const PAIRINGS: readonly ((a: Secret, b: Secret) => boolean)[] = [
  isSame,
  (a, b) => a.label === b.label && a.kind === b.kind,
  (a, b) => a.label === b.label,
  (a, b) => a.kind === 'bip39-passphrase' && a.kind === b.kind,
];

export function compareSecrets(before: readonly Secret[], after: readonly Secret[]): Difference[] {
  const [dropped, added] = [new Set(before), new Set(after)];
  const differences: Difference[] = [];
  const note = (change: Difference['change'], { label }: Secret) =>
    differences.push({ change, subject: 'secret', name: label });
  for (const isPair of PAIRINGS) {
    for (const old of dropped) {
      const next = [...added].find((each) => isPair(old, each));
      if (next === undefined) continue;
      dropped.delete(old);
      added.delete(next);
      if (!isSame(old, next)) note(old.check === null ? 'unknown' : 'replaced', old);
    }
  }
  for (const secret of dropped) note('dropped', secret);
  for (const secret of added) note('added', secret);
  return differences;
}
