import { useQuery, useQueryClient, type UseQueryResult } from '@tanstack/react-query';
import type { DeviceOverview } from '@wardkeep/client/browser';
import { numberedLabel } from '@wardkeep/client/internal';
import { useCallback, useEffect } from 'react';
import { useTranslation } from 'react-i18next';
import { portalClient } from './client.js';

const KEY = ['overview'] as const;
/** The overview is read again whatever its age: once the clock is put back, a cached result would count as fresh. */
const QUERY = { queryKey: KEY, queryFn: () => portalClient().overview(), staleTime: 0 };

/** Names the items without a label, such as a recovered will, whose label is encrypted with its content. */
function useNaming(): (overview: DeviceOverview) => DeviceOverview {
  const { t } = useTranslation('app');
  return useCallback(
    (overview) => {
      const taken = overview.backups.map(({ label }) => label);
      const backups = overview.backups.map((backup) => {
        if (backup.label !== '') return backup;
        const label = numberedLabel(t(backup.isWill ? 'backups.unnamedWill' : 'backups.unnamed'), taken);
        taken.push(label);
        return { ...backup, label };
      });
      return { ...overview, backups };
    },
    [t],
  );
}

/** The device's stored federations, backups and unfinished operations. Follows changes made in other tabs. */
export function useOverview(): UseQueryResult<DeviceOverview> {
  const queries = useQueryClient();
  useEffect(() => portalClient().onStateChange(() => void queries.invalidateQueries({ queryKey: KEY })), [queries]);
  return useQuery({ ...QUERY, refetchOnMount: 'always', select: useNaming() });
}

/** Returns a function that refetches the overview, for callers that must wait for it. */
export function useFreshOverview(): () => Promise<DeviceOverview> {
  const queries = useQueryClient();
  const withNames = useNaming();
  return async () => {
    await queries.invalidateQueries({ queryKey: KEY, refetchType: 'none' });
    return withNames(await queries.query(QUERY));
  };
}
