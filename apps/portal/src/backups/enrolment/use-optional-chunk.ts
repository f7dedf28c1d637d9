import { useQuery } from '@tanstack/react-query';
import { cancelOptionalLoads } from '@wardkeep/ui';

const AGAIN_MS = 3000;

/** Loads word lists without which a form still works. `isLoading` ends with the first attempt, and later ones are silent. */
export function useOptionalChunk<T>(name: string, load: () => Promise<T>, enabled = true) {
  const { data, isLoading, errorUpdateCount } = useQuery({
    queryKey: [name],
    queryFn: ({ signal }) => {
      // The form has left the screen, and the enrolment that follows needs the line.
      signal.addEventListener('abort', cancelOptionalLoads);
      return load();
    },
    enabled,
    staleTime: Infinity,
    retry: false,
    networkMode: 'always',
    refetchInterval: ({ state }) => (state.data === undefined ? AGAIN_MS : false),
  });
  return { data, isLoading: isLoading && errorUpdateCount === 0 };
}
