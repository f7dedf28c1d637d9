import { Alert } from '@mantine/core';
import type { BackupOverview, DeviceOverview, FederationView } from '@wardkeep/client/browser';
import { Icon } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { itemsOf } from '../notices/findings.js';
import { useCheckUp } from '../use-check-up.js';

interface ExposedNoticeProps {
  readonly federation: FederationView;
  readonly overview: DeviceOverview;
  readonly replaces: BackupOverview;
}

/** A renewal cannot take back a secret that someone has seen. */
export function ExposedNotice({ federation, overview, replaces }: ExposedNoticeProps): React.JSX.Element | null {
  const { t } = useTranslation('later');
  const found = useCheckUp(federation.federationId).checkUp.data;
  const item = itemsOf({ federation, found }, overview).find(({ backup }) => backup.backupId === replaces.backupId);
  if (item?.troubles.some((trouble) => trouble === 'opened' || trouble === 'handed') !== true) return null;
  return (
    <Alert color="red" variant="light" icon={<Icon name="warning" />} title={t('change.exposedTitle')}>
      {t('change.exposed')}
    </Alert>
  );
}
