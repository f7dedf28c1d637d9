import { useQuery, useQueryClient } from '@tanstack/react-query';
import type { DeviceOverview } from '@wardkeep/client/browser';
import { storedKeys } from './stored-keys.js';

const KEY = 'wardkeep-saved-keys';

const readSaved = (): readonly string[] => localStorage.getItem(KEY)?.split(' ') ?? [];

/** Ids of the keys in the last key file that this browser saved, and a function that records a new file. */
export function useSavedKeys(): readonly [readonly string[], (exported: DeviceOverview) => void] {
  const queries = useQueryClient();
  const { data } = useQuery({ queryKey: [KEY], queryFn: readSaved, initialData: readSaved });
  const record = (exported: DeviceOverview): void => {
    const ids = storedKeys(exported).map(({ id }) => id);
    localStorage.setItem(KEY, ids.join(' '));
    queries.setQueryData([KEY], ids);
  };
  return [data, record];
}
