import { Alert } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import type { FederationView } from '@wardkeep/client/browser';
import { Hint, Icon, useFormat } from '@wardkeep/ui';
import { useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { portalClient } from '../../device/client.js';
import { useOverview } from '../../device/use-overview.js';

const POLL_MS = 15_000;

function useUnreachable({ federationId }: FederationView) {
  return useQuery({
    queryKey: ['unreachable', federationId],
    queryFn: ({ signal }) => portalClient().listUnreachableGuardians(federationId, { signal }),
    gcTime: 0,
    refetchInterval: POLL_MS,
  });
}

/** Names the guardians that are down, and says whether a backup can be finished without them. */
export function UnreachableNotice({ federation }: { readonly federation: FederationView }): React.JSX.Element | null {
  const { t } = useTranslation();
  const format = useFormat();
  const { data: down = [] } = useUnreachable(federation);
  // The query may have found new guardians.
  const latest = useOverview().data?.federations.find(({ federationId }) => federationId === federation.federationId);
  if (down.length === 0) return null;
  const { guardians, size } = latest ?? federation;
  const names = format.list(guardians.filter(({ index }) => down.includes(index)).map(({ name }) => name));
  return (
    <Alert
      color="yellow"
      variant="light"
      role="status"
      icon={<Icon name="clock" />}
      title={t('enrolment.down', { names })}
    >
      {t(size.guardians - down.length < size.minReceipts ? 'enrolment.downTooFew' : 'enrolment.downEnough')}
    </Alert>
  );
}

/** Calls `onReachable` once every guardian responds. Waits one interval first, so that a failure is not retried at once. */
export function FinishWhenReachable(props: {
  readonly federation: FederationView;
  readonly onReachable: () => void;
}): React.JSX.Element {
  const { t } = useTranslation();
  const { federation, onReachable } = props;
  const { data: down, dataUpdatedAt } = useUnreachable(federation);
  const [shownAt] = useState(Date.now);
  const isDue = down?.length === 0 && dataUpdatedAt - shownAt >= POLL_MS;
  useEffect(() => {
    if (isDue) onReachable();
  }, [isDue, onReachable]);
  return <Hint>{t('enrolment.automatic')}</Hint>;
}
