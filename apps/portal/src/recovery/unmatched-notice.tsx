import { Alert } from '@mantine/core';
import { Icon } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';

/** Says that the name has a backup which guardians have not matched to the claim, and how they still can. */
export function UnmatchedNotice({ kind }: { readonly kind: 'recovery' | 'inheritance' }): React.JSX.Element {
  const { t } = useTranslation();
  return (
    <Alert color="yellow" role="status" icon={<Icon name="info" />} title={t('unmatched.title')}>
      {t(`unmatched.${kind}`)}
    </Alert>
  );
}
