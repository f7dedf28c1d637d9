import type { FederationView } from '@wardkeep/client/browser';
import { useTranslation } from 'react-i18next';
import { ActionLink } from '../start/action-link.js';

/** Leads to the steps of `LeavePage`. */
export function LeaveTask({ federation }: { readonly federation: FederationView }): React.JSX.Element {
  const { t } = useTranslation('later');
  const { federationId, name, home } = federation;
  return (
    <ul className="portal-doors ward-no-print" style={{ overflowWrap: 'anywhere' }}>
      <ActionLink
        to={`/leave/${federationId}`}
        icon="key"
        tone="task"
        title={t('leave.title')}
        text={home === undefined ? t('leave.taskNoHome', { name }) : t('leave.task', { name, home: home.url })}
      />
    </ul>
  );
}
