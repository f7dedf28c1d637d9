import { Alert } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import type { FederationView } from '@wardkeep/client/browser';
import { Hint, Icon, useFormat } from '@wardkeep/ui';
import { useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { portalClient } from '../../device/client.js';
import { useOverview } from '../../device/use-overview.js';
import { PrivateNetworkNotice } from '../../links/private-network-notice.js';

const POLL_MS = 15_000;
/** While all guardians respond, asking often would only crowd a meeting's network. */
const QUIET_POLL_MS = 5 * 60_000;

function useUnreachable({ federationId }: FederationView, quietMs: number) {
  return useQuery({
    queryKey: ['unreachable', federationId],
    queryFn: ({ signal }) => portalClient().listUnreachableGuardians(federationId, { signal }),
    gcTime: 0,
    // She leaves the page and returns, to fetch her seed.
    staleTime: ({ state }) => (state.data?.length === 0 ? quietMs : 0),
    refetchInterval: ({ state }) => (state.data?.length === 0 ? quietMs : POLL_MS),
  });
}

/** Whether a new backup could be finished now without a spare. Asks the guardians only if `isWanted`. */
export function useCanGoWithoutSpare(
  federationId: FederationView['federationId'] | undefined,
  isWanted: boolean,
): boolean {
  const { data } = useQuery({
    queryKey: ['without-spare', federationId],
    queryFn: ({ signal }) => portalClient().canEnrolWithoutSpare(federationId, { signal }),
    enabled: isWanted,
    gcTime: 0,
    refetchInterval: POLL_MS,
  });
  return isWanted && data === true;
}

/** Names the guardians that are down, and says whether a backup can be finished without them. */
export function UnreachableNotice(props: {
  readonly federation: FederationView;
  readonly isNew?: boolean;
}): React.JSX.Element | null {
  const { federation, isNew = false } = props;
  const { t } = useTranslation();
  const format = useFormat();
  const { data: down = [] } = useUnreachable(federation, QUIET_POLL_MS);
  // The query may have found new guardians.
  const latest = useOverview().data?.federations.find(({ federationId }) => federationId === federation.federationId);
  const { guardians, size } = latest ?? federation;
  const isShort = size.guardians - down.length < size.minReceipts;
  const shortage = useCanGoWithoutSpare(federation.federationId, isNew && isShort)
    ? 'enrolment.downNoSpare'
    : 'enrolment.downTooFew';
  if (down.length === 0) return null;
  const names = format.list(guardians.filter(({ index }) => down.includes(index)).map(({ name }) => name));
  return (
    <>
      <Alert
        color="yellow"
        variant="light"
        role="status"
        icon={<Icon name="clock" />}
        title={t('enrolment.down', { names })}
      >
        {t(isShort ? shortage : 'enrolment.downEnough')}
      </Alert>
      <PrivateNetworkNotice />
    </>
  );
}

/** Calls `onReachable` once every guardian responds. Waits one interval first, so that a failure is not retried at once. */
export function FinishWhenReachable(props: {
  readonly federation: FederationView;
  readonly onReachable: () => void;
}): React.JSX.Element {
  const { t } = useTranslation();
  const { federation, onReachable } = props;
  const { data: down, dataUpdatedAt } = useUnreachable(federation, POLL_MS);
  const [shownAt] = useState(Date.now);
  const isDue = down?.length === 0 && dataUpdatedAt - shownAt >= POLL_MS;
  useEffect(() => {
    if (isDue) onReachable();
  }, [isDue, onReachable]);
  return <Hint>{t('enrolment.automatic')}</Hint>;
}
