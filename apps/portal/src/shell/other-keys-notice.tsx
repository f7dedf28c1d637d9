import { Alert, Stack, Text } from '@mantine/core';
import { Icon } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';

/** For guardians that respond with keys which this device does not accept. Only a call can tell a restore from impostors. */
export function OtherKeysNotice({ reader }: { readonly reader: 'owner' | 'claimant' }): React.JSX.Element {
  const { t } = useTranslation();
  return (
    <Alert color="red" variant="light" role="alert" icon={<Icon name="warning" />} title={t('otherKeys.title')}>
      <Stack gap="xs">
        <Text size="sm">{t('otherKeys.cause')}</Text>
        <Text size="sm">{t(`otherKeys.${reader}`)}</Text>
      </Stack>
    </Alert>
  );
}
