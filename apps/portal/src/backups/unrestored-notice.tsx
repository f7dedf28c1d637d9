import { Alert, Anchor } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { Icon } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { Link } from 'react-router';
import { unrestoredQuery } from '../recovery/unrestored-query.js';

export { unrestoredQuery };

/** Says that a page lacks the items of an unfinished recovery. */
export function UnrestoredNotice(): React.JSX.Element[] {
  const { t } = useTranslation(['app', 'later']);
  const { data = [] } = useQuery(unrestoredQuery);
  return data.map(({ claimId, count, others }) => (
    <Alert key={claimId} role="note" color="yellow" variant="light" icon={<Icon name="warning" />}>
      {count === 0
        ? null
        : `${count === null ? t('unrestored.unknown') : t('unrestored.some', { left: count })} ${t('unrestored.text')} `}
      {others === undefined ? null : `${t('start.restoring.others', { count: others })} `}
      <Anchor inherit c="inherit" underline="always" component={Link} to={`/claims/${claimId}`}>
        {t('unrestored.go')}
      </Anchor>
    </Alert>
  ));
}
