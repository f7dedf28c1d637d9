import { Alert } from '@mantine/core';
import type { BackupOverview } from '@wardkeep/client/browser';
import { Icon } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { useCheckUp } from './use-check-up.js';
import { isAnyUnwarned } from './warning-state.js';

interface NoSenderNoticeProps {
  readonly federationId: BackupOverview['federationId'];
  readonly backups: readonly BackupOverview[];
}

/** Tells an owner who gave an address, and so expects warnings, that no guardian would send one. */
export function NoSenderNotice({ federationId, backups }: NoSenderNoticeProps): React.JSX.Element | null {
  const { t } = useTranslation();
  const { checkUp } = useCheckUp(federationId);
  if (!isAnyUnwarned(backups, checkUp.data?.backups ?? [])) return null;
  return (
    <Alert role="status" color="yellow" variant="light" icon={<Icon name="warning" />} title={t('start.noSender')}>
      {t('start.noSenderText')}
    </Alert>
  );
}
