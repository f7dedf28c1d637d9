import { Alert, Stack, Text } from '@mantine/core';
import { isPassingCode, type SharedReason } from '@wardkeep/client/internal';
import { Icon, RetryWait } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';

/** Warns that claims may have gone unnoticed, with the reason that the guardians gave. */
export function UnheardReasonNotice({ reason }: { readonly reason: SharedReason }): React.JSX.Element {
  const { t } = useTranslation();
  const { code } = reason;
  return (
    <Alert color="red" variant="light" role="alert" icon={<Icon name="warning" />} title={t('unheard.title')}>
      <Stack gap="xs">
        <Text size="sm">
          {isPassingCode(code)
            ? `${t(`errors.${code}.title`)}. ${t(`errors.${code}.next`)}`
            : t('unheard.declined', { code })}
        </Text>
        <RetryWait reason={reason} />
      </Stack>
    </Alert>
  );
}
