import { Button, Group, PasswordInput, Stack, Text } from '@mantine/core';
import { sixWords } from '@wardkeep/crypto/internal';
import { assessMemorable } from '@wardkeep/protocol/internal';
import { CopyText, SecretWords } from '@wardkeep/ui';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { isUntypable } from '../seal/secret-field.js';

interface Props {
  readonly value: string;
  readonly onChange: (value: string) => void;
  readonly error?: string | null;
}

/** Six random words: 66 bits, too many to brute-force through scrypt. */
const suggestion = (): string => sixWords(crypto.getRandomValues(new Uint8Array(32))).join(' ');

function levelOf(value: string): string | null {
  if (value.trim() === '') return null;
  try {
    const { level } = assessMemorable(value);
    return level === 'name' ? 'weak' : level;
  } catch {
    // Text that is invalid as memorable information may still be a valid passphrase. It gets no rating.
    return null;
  }
}

export function PassphraseField({ value, onChange, error = null }: Props): React.JSX.Element {
  const { t } = useTranslation();
  const [suggested, setSuggested] = useState<string | null>(null);
  const level = levelOf(value);
  const suggest = (): void => {
    const words = suggestion();
    setSuggested(words);
    onChange(words);
  };
  return (
    <Stack gap="xs">
      <PasswordInput
        label={t('shareFiles.passphrase')}
        description={t('shareFiles.passphraseText')}
        autoComplete="new-password"
        value={value}
        error={isUntypable(value) ? t('secret.untypable') : error}
        onChange={(event) => {
          setSuggested(null);
          onChange(event.currentTarget.value);
        }}
      />
      <Group gap="sm">
        <Button size="xs" variant="light" onClick={suggest}>
          {t('shareFiles.suggest')}
        </Button>
        {level === null ? null : (
          <Text size="sm" role="status">
            {t(`shareFiles.levels.${level}`)}
          </Text>
        )}
      </Group>
      {suggested === null ? null : (
        <>
          <Text size="sm">{t('shareFiles.writeDown')}</Text>
          <SecretWords kind="other" words={suggested.split(' ')} label={t('shareFiles.passphrase')} />
          <div>
            <CopyText text={suggested} />
          </div>
        </>
      )}
    </Stack>
  );
}
