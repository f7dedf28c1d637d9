import { useQuery } from '@tanstack/react-query';
import { useGuardianKeys } from '../../api/guardian-keys.js';
import { checkSignatures, type StatementToVerify, type SignatureVerdict } from './verify-signed.js';

const NONE: ReadonlyMap<string, SignatureVerdict> = new Map();

/** Verifies statements in this browser. Returns verdicts by statement id; the map is empty while loading. */
export function useVerdicts(statements: readonly StatementToVerify[]): ReadonlyMap<string, SignatureVerdict> {
  const keys = useGuardianKeys();
  const known = keys === null ? '' : JSON.stringify([...keys].map(([index, set]) => [index, ...set]));
  const verdicts = useQuery({
    queryKey: ['verdicts', known, statements],
    queryFn: () => checkSignatures(statements, keys ?? new Map()),
    enabled: keys !== null && statements.length > 0,
    staleTime: Infinity,
  });
  return verdicts.data ?? NONE;
}
