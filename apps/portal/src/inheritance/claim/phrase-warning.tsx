import { Alert } from '@mantine/core';
import { Icon } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';

export function PhraseWarning(): React.JSX.Element {
  const { t } = useTranslation();
  return (
    <Alert color="yellow" variant="light" role="note" icon={<Icon name="lock" />}>
      {t('heirs.neverTell')}
    </Alert>
  );
}
