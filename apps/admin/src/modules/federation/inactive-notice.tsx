import { Alert } from '@mantine/core';
import type { FederationStatus } from '@wardkeep/operator';
import { Icon } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { useAdminQuery } from '../../api/queries.js';
import { isJoining } from '../reshare/reshare-progress.js';
import { LeavingNotice } from '../survival/leaving-notice.js';
import { hasLeft } from './find-self.js';
import { findReplacement, ReplacedNotice } from './replaced-notice.js';

/** Says why this node does not act as a guardian, and what to do. Empty while it acts, and after a restore, which has its checklist. */
export function InactiveNotice({ status }: { readonly status: FederationStatus }): React.JSX.Element | null {
  const { t } = useTranslation();
  const isOutside = hasLeft(status.config);
  const reshares = useAdminQuery('reshares', { isWanted: isOutside });
  const replacement = findReplacement(status);
  if (replacement !== null) return <ReplacedNotice reason={replacement} />;
  if (status.acting || (status.putBack !== null && !isOutside)) return null;
  if (reshares.isLoading) return null;
  const isNew = !status.sealed || reshares.data?.reshares.some((each) => isJoining(each, status)) === true;
  if (isOutside && !isNew) return <LeavingNotice />;
  const reason = isNew ? 'notYet' : 'notActing';
  return (
    <Alert color="yellow" icon={<Icon name="clock" />} title={t(`federation.${reason}`)} role="status">
      {t(`federation.${reason}Text`)}
    </Alert>
  );
}
