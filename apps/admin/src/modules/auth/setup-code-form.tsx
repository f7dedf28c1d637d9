import { Button, Stack, Text, TextInput } from '@mantine/core';
import { useForm } from '@mantine/form';
import { useMutation, useQueryClient } from '@tanstack/react-query';
import { passkeySetupOptions } from '@wardkeep/operator';
import { AS_TYPED, ErrorNotice } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { validateWith } from '../../api/validate.js';
import { registerByCode } from './prove.js';
import { SetupCodeHint, SetupCodeInput } from './setup-code-input.js';

/** Gives an existing account a passkey: its first one, or a replacement for a lost one. */
export function SetupCodeForm({ onCancel }: { readonly onCancel: () => void }): React.JSX.Element {
  const { t } = useTranslation();
  const queries = useQueryClient();
  const validate = validateWith(passkeySetupOptions, { name: 'operator' });
  const form = useForm({
    initialValues: { code: '', name: '' },
    validate: ({ code, name }) => validate(name.trim() === '' ? { code } : { code, name }),
  });
  const register = useMutation({
    mutationFn: ({ code, name }: typeof form.values) => registerByCode(code.trim(), name.trim()),
    onSuccess: () => queries.invalidateQueries(),
  });
  return (
    <form onSubmit={form.onSubmit((values) => register.mutate(values))}>
      <Stack>
        <Text c="dimmed">{t('signIn.codeText')}</Text>
        <SetupCodeHint />
        <SetupCodeInput {...form.getInputProps('code')} />
        <TextInput
          {...AS_TYPED}
          label={t('signIn.name')}
          description={t('signIn.codeNameHint')}
          autoComplete="username"
          {...form.getInputProps('name')}
        />
        <ErrorNotice error={register.error} />
        <Button type="submit" loading={register.isPending}>
          {t('setup.createPasskey')}
        </Button>
        <Button variant="subtle" onClick={onCancel}>
          {t('common.cancel')}
        </Button>
      </Stack>
    </form>
  );
}
