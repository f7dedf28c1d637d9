import { Alert, Text } from '@mantine/core';
import { Icon } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { Link } from 'react-router';
import { useAdminQuery, useMe } from '../../api/queries.js';

const CLOSED = {
  'not-guardian': { title: 'invites.notGuardian', text: 'invites.notGuardianText' },
  'winding-down': { title: 'invites.closed', text: 'invites.closedText' },
  'no-home': { title: 'appHome.missing', text: 'appHome.missingText' },
} as const;

interface Inviting {
  /** Whether this operator may invite anyone now. */
  readonly mayInvite: boolean;
  /** Say why an invite cannot be made, or would not work yet. */
  readonly notices: React.JSX.Element;
  readonly error: Error | null;
}

export function useInviting(): Inviting {
  const { t } = useTranslation();
  const { data, error } = useAdminQuery('invites', { query: { limit: 1 }, everyMs: 15_000 });
  const isAdmin = useMe().data?.role === 'admin';
  const closedBy = data?.closedBy ?? null;
  const awaited = data?.awaitedCopies ?? null;
  const notices = (
    <>
      {closedBy === null ? null : (
        <Alert color="orange" icon={<Icon name="info" />} title={t(CLOSED[closedBy].title)}>
          <Text size="sm">{t(CLOSED[closedBy].text)}</Text>
          {closedBy === 'no-home' ? <Link to="/federation">{t('appHome.goTo')}</Link> : null}
        </Alert>
      )}
      {awaited === null ? null : (
        <Alert color="orange" icon={<Icon name="warning" />} title={t('invites.awaited')}>
          <Text size="sm">{t('invites.awaitedText', { more: awaited.more, names: awaited.lacking.join(', ') })}</Text>
          <Link to="/share-files">{t('invites.awaitedLink')}</Link>
        </Alert>
      )}
    </>
  );
  return { mayInvite: isAdmin && data?.closedBy === null, notices, error };
}
