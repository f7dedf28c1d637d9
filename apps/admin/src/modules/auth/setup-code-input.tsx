import { TextInput, type TextInputProps } from '@mantine/core';
import { useTranslation } from 'react-i18next';

/** The field for the one-time code that a new node prints on its console. */
export function SetupCodeInput(props: TextInputProps): React.JSX.Element {
  const { t } = useTranslation();
  return (
    <TextInput
      label={t('setup.code')}
      autoComplete="one-time-code"
      autoCapitalize="none"
      spellCheck={false}
      required
      {...props}
    />
  );
}
