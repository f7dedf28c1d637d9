import { PasswordInput, type PasswordInputProps } from '@mantine/core';
import { AS_TYPED } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';

/** A masked field for memorable information or a passphrase, without autocorrection or autofill. */
export function SecretInput(props: PasswordInputProps): React.JSX.Element {
  const { t } = useTranslation();
  const toggle = { 'aria-label': t('memorable.show') };
  return (
    <PasswordInput
      {...AS_TYPED}
      autoComplete="off"
      visibilityToggleButtonProps={toggle}
      aria-invalid={Boolean(props.error)}
      {...props}
    />
  );
}
