import { Alert } from '@mantine/core';
import type { BackupOverview } from '@wardkeep/client/browser';
import { Icon, useFormat } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';

/** Tells the owner to keep her own copy of those backups that have no spare yet. */
export function NoSpareNotice(props: {
  readonly backups: readonly Pick<BackupOverview, 'label' | 'hasNoSpare'>[];
}): React.JSX.Element | null {
  const { t } = useTranslation('later');
  const format = useFormat();
  const labels = props.backups.filter(({ hasNoSpare }) => hasNoSpare).map(({ label }) => t('noSpare.label', { label }));
  if (labels.length === 0) return null;
  return (
    <Alert
      color="yellow"
      variant="light"
      icon={<Icon name="warning" />}
      title={t('noSpare.title', { labels: format.list(labels) })}
    >
      {t('noSpare.text')}
    </Alert>
  );
}
