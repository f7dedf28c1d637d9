import { Code, TextInput, type TextInputProps } from '@mantine/core';
import { Hint } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';

export function SetupCodeHint(): React.JSX.Element {
  const { t } = useTranslation();
  return (
    <Hint>
      {t('setup.codeLost')} <Code>{'wardkeep-guardian setup-code --dir DIR'}</Code>
    </Hint>
  );
}

/** The field for the one-time code that the installation or the node's console gives. */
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
