import { Button, Divider, PasswordInput, Stack, Text, TextInput } from '@mantine/core';
import { useForm } from '@mantine/form';
import { useMutation, useQueryClient } from '@tanstack/react-query';
import { ErrorNotice, Hint, Icon } from '@wardkeep/ui';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useAdminQuery } from '../../api/queries.js';
import { hasPasskeys, logInByPasskey, logInByPassword } from './prove.js';
import { SetupCodeForm } from './setup-code-form.js';

export function SignInForm({ intro }: { readonly intro: string }): React.JSX.Element {
  const { t } = useTranslation();
  const queries = useQueryClient();
  // Only from the cache: a refetch would make the app replace this form with its spinner.
  const setup = useAdminQuery('setup', { isWanted: false }).data;
  const me = useAdminQuery('me', { isWanted: false }).data;
  const isPasskeyOnly = (setup ?? me)?.passkeyOnly === true;
  const [hasCode, setHasCode] = useState(false);
  const form = useForm({ mode: 'uncontrolled', initialValues: { name: '', password: '' } });
  const login = useMutation({
    mutationFn: (typed: { readonly name: string; readonly password: string } | null) =>
      typed === null
        ? logInByPasskey(form.getValues().name.trim())
        : logInByPassword(typed.name.trim(), typed.password),
    onSuccess: () => queries.invalidateQueries(),
  });
  if (hasCode) return <SetupCodeForm onCancel={() => setHasCode(false)} />;
  const passkeyButton = (
    <Button
      variant={isPasskeyOnly ? 'filled' : 'light'}
      leftSection={<Icon name="key" />}
      loading={login.isPending}
      onClick={() => login.mutate(null)}
    >
      {t('signIn.passkey')}
    </Button>
  );
  const codeButton = hasPasskeys() ? (
    <Stack gap={0}>
      <Text size="sm" c="dimmed" ta="center">
        {t('signIn.lost')}
      </Text>
      <Button variant="subtle" onClick={() => setHasCode(true)}>
        {t('signIn.code')}
      </Button>
    </Stack>
  ) : null;
  if (isPasskeyOnly) {
    return (
      <Stack>
        <Text c="dimmed">{intro}</Text>
        {hasPasskeys() ? passkeyButton : <Text>{t('signIn.noPasskeys')}</Text>}
        <ErrorNotice error={login.error} />
        {codeButton}
      </Stack>
    );
  }
  return (
    <Stack>
      <Text c="dimmed">{intro}</Text>
      {hasPasskeys() ? (
        <>
          {passkeyButton}
          <Divider label={t('common.or')} />
        </>
      ) : null}
      <form onSubmit={form.onSubmit((values) => login.mutate(values))}>
        <Stack>
          <TextInput
            label={t('signIn.name')}
            autoComplete="username"
            autoCapitalize="none"
            spellCheck={false}
            required
            key={form.key('name')}
            {...form.getInputProps('name')}
          />
          <PasswordInput
            label={t('signIn.password')}
            autoComplete="current-password"
            required
            key={form.key('password')}
            {...form.getInputProps('password')}
          />
          <ErrorNotice error={login.error} />
          <Button type="submit" loading={login.isPending}>
            {t('signIn.submit')}
          </Button>
        </Stack>
      </form>
      {codeButton}
      {window.isSecureContext ? null : <Hint>{t('signIn.insecure')}</Hint>}
    </Stack>
  );
}
