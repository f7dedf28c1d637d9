import { Alert, Anchor } from '@mantine/core';
import { queryOptions, useQuery } from '@tanstack/react-query';
import { listUnrestored } from '@wardkeep/client/internal';
import { Icon } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { Link } from 'react-router';
import { portalClient } from '../device/client.js';

export const unrestoredQuery = queryOptions({
  queryKey: ['unrestored'],
  queryFn: async () =>
    listUnrestored((await portalClient().overview()).claims, (claimId) => portalClient().claimStatus(claimId)),
  // Long enough for a page and its notice to share one request.
  staleTime: 1000,
});

/** Says that a page lacks the items of an unfinished recovery. */
export function UnrestoredNotice(): React.JSX.Element[] {
  const { t } = useTranslation('later');
  const { data = [] } = useQuery(unrestoredQuery);
  return data.map(({ claimId, count }) => (
    <Alert key={claimId} role="note" color="yellow" variant="light" icon={<Icon name="warning" />}>
      {count === null ? t('unrestored.unknown') : t('unrestored.some', { left: count })} {t('unrestored.text')}{' '}
      <Anchor inherit c="inherit" underline="always" component={Link} to={`/claims/${claimId}`}>
        {t('unrestored.go')}
      </Anchor>
    </Alert>
  ));
}
