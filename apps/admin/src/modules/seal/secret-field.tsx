import { PasswordInput, Stack } from '@mantine/core';
import type { KeySourceKind } from '@wardkeep/operator';
import { findPassphraseFault } from '@wardkeep/protocol/internal';
import { QrReader } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';

/** Whether pasted text has characters that nobody could type again. */
export const isUntypable = (text: string): boolean => text.trim() !== '' && findPassphraseFault(text) !== null;

/** A field for a passphrase or an unseal key; a key can be scanned from its sheet. */
export function SecretField(props: {
  readonly kind: Exclude<KeySourceKind, 'file'>;
  readonly value: string;
  readonly onChange: (value: string) => void;
  readonly label?: string;
  readonly canScan?: boolean;
}): React.JSX.Element {
  const { t } = useTranslation();
  const { kind, value, onChange, label, canScan = false } = props;
  return (
    <Stack gap="sm">
      <PasswordInput
        label={label ?? t(`secret.${kind}`)}
        description={t(`secret.${kind}-hint`)}
        autoComplete="off"
        required
        error={isUntypable(value) ? t('secret.untypable') : null}
        value={value}
        onChange={(event) => onChange(event.currentTarget.value)}
      />
      {canScan && kind === 'unseal-keys' ? <QrReader onText={onChange} /> : null}
    </Stack>
  );
}
