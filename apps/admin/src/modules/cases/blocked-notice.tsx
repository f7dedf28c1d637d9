import { Alert } from '@mantine/core';
import { Icon } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';

/** Says why this node would refuse an item whose conditions are met. */
export function BlockedNotice({ refusal }: { readonly refusal: string | null }): React.JSX.Element {
  const { t } = useTranslation();
  return (
    <Alert color="yellow" icon={<Icon name="clock" />} title={t('backup.blocked.title')}>
      {t([`backup.blocked.${refusal ?? ''}`, 'backup.blocked.NOT_ACTING'])}
    </Alert>
  );
}
