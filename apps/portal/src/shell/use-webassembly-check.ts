import { useQuery } from '@tanstack/react-query';
import { errorCode } from '@wardkeep/ui';

/**
 * Asks once whether Argon2id can run. `refusal` is null unless it cannot: a worker that fails for another reason also
 * fails the screen's own calls, which report it.
 */
export function useWebAssemblyCheck(check: () => Promise<void>): {
  readonly isPending: boolean;
  readonly refusal: unknown;
} {
  const { isFetched, error } = useQuery({
    queryKey: ['webassembly'],
    queryFn: () => check().then(() => true),
    staleTime: 'static',
    retry: false,
    retryOnMount: false,
    networkMode: 'always',
  });
  return { isPending: !isFetched, refusal: errorCode(error) === 'WEBASSEMBLY_UNAVAILABLE' ? error : null };
}
