import { useAdminQuery } from './queries.js';

/** Each guardian's signing keys, of every epoch and restore, by its index. Null while loading. */
export function useGuardianKeys(): ReadonlyMap<number, ReadonlySet<string>> | null {
  const history = useAdminQuery('configHistory').data;
  if (history === undefined) return null;
  const keys = new Map<number, Set<string>>();
  const signers = [...history.configs.flatMap(({ guardians }) => guardians), ...history.instances];
  for (const { index, signingKey } of signers) keys.set(index, (keys.get(index) ?? new Set()).add(signingKey));
  return keys;
}
