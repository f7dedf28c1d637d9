import { Alert } from '@mantine/core';
import { useQuery, useQueryClient } from '@tanstack/react-query';
import { Icon } from '@wardkeep/ui';
import { useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { findNetworkPermissions } from './private-network.js';
import { askAgain } from './use-linked-guardians.js';

/** For a page on which guardians did not respond. Says so if the browser is the cause, and asks again once she allows it. */
export function PrivateNetworkNotice(): React.JSX.Element | null {
  const { t } = useTranslation('later');
  const queries = useQueryClient();
  const { data: permissions } = useQuery({
    queryKey: ['private-network'],
    queryFn: () => findNetworkPermissions(navigator),
    staleTime: Infinity,
  });
  // The browser changes the states in place.
  const [, setChanges] = useState(0);
  useEffect(() => {
    const onChange = (): void => {
      setChanges((count) => count + 1);
      void askAgain(queries);
    };
    for (const each of permissions ?? []) each.addEventListener('change', onChange);
    return () => {
      for (const each of permissions ?? []) each.removeEventListener('change', onChange);
    };
  }, [permissions, queries]);
  return permissions?.some(({ state }) => state === 'denied') === true ? (
    <Alert color="yellow" variant="light" role="note" icon={<Icon name="warning" />} title={t('reach.blockedTitle')}>
      {t('reach.blockedText')}
    </Alert>
  ) : null;
}
