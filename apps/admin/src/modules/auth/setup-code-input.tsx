import { TextInput, type TextInputProps } from '@mantine/core';
import { Hint } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { useAdminQuery } from '../../api/queries.js';
import { ConsoleCommand } from '../../shell/console-command.js';

export function SetupCodeHint(): React.JSX.Element {
  const { t } = useTranslation();
  const isStartOs = useAdminQuery('installation').data?.kind === 'startos';
  return isStartOs ? <Hint>{t('setup.codeAction')}</Hint> : <ConsoleCommand args="operator setup-code" />;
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
