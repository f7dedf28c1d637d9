import { Button, PasswordInput, Stack, Text, TextInput } from '@mantine/core';
import { useForm } from '@mantine/form';
import { useMutation, useQueryClient } from '@tanstack/react-query';
import { passkeySetupOptions, setupRequest, type SetupResponse } from '@wardkeep/operator';
import { ErrorNotice, Hint, Page, SectionCard } from '@wardkeep/ui';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Navigate } from 'react-router';
import { call } from '../../api/request.js';
import { validateWith } from '../../api/validate.js';
import { Fold } from '../cases/fold.js';
import { MissingDisk } from './missing-disk.js';
import { hasPasskeys, hasUsedPasskey, logInByPassword, proveByPassword, registerByCode } from './prove.js';
import { SetupCodeHint, SetupCodeInput } from './setup-code-input.js';

const HEADINGS = {
  new: ['setup.title', 'setup.text'],
  empty: ['setup.disk.title', 'setup.disk.text'],
  restored: ['restore.signIn.title', 'restore.signIn.text'],
} as const;

/** First run: the holder of the setup code from the node's console becomes the first admin. */
export default function SetupPage(props: {
  readonly setup: SetupResponse;
  /** The code of the restore that has just finished, or empty. */
  readonly code: string;
  readonly onRestore: () => void;
}): React.JSX.Element {
  const { setup, onRestore } = props;
  const { t } = useTranslation();
  const queries = useQueryClient();
  const isRestored = setup.isRestored === true;
  const isPasskeyOnly = setup.passkeyOnly === true;
  const [byPasskey, setByPasskey] = useState(isPasskeyOnly || hasPasskeys());
  const form = useForm({
    mode: 'uncontrolled',
    initialValues: { code: props.code, name: '', password: '' },
    validate: ({ password, ...account }) =>
      byPasskey
        ? validateWith(passkeySetupOptions, { name: 'operator' })(account)
        : validateWith(setupRequest, { name: 'operator' })({ ...account, password }),
  });
  const create = useMutation({
    mutationFn: async (values: { code: string; name: string; password: string }) => {
      if (byPasskey) return registerByCode(values.code.trim(), values.name);
      await call('setUp', { body: { ...values, code: values.code.trim() } });
      await logInByPassword(values.name, values.password);
      // The next steps change settings, and would ask for the password again at once.
      return proveByPassword(values.password);
    },
    onSuccess: () => queries.invalidateQueries(),
  });
  const [isKnownHere] = useState(hasUsedPasskey);
  const hasRunBefore = setup.canRestore && (isKnownHere || setup.isCalledAsGuardian === true);
  const [title, text] = HEADINGS[isRestored ? 'restored' : hasRunBefore ? 'empty' : 'new'];
  const restore = setup.canRestore ? (
    <SectionCard title={t('setup.replacing')} text={t('setup.replacingText')}>
      {hasRunBefore ? null : <Text size="sm">{t('setup.disk.hint')}</Text>}
      <Button variant="default" fullWidth onClick={onRestore}>
        {t('restore.title')}
      </Button>
    </SectionCard>
  ) : null;
  return (
    <Page title={t(title)} text={t(text, { node: setup.nodeName })}>
      {/* The start page leads to the rest of the restore, wherever this tab was before. */}
      {isRestored ? <Navigate replace to="/" /> : null}
      {hasRunBefore ? (
        <>
          <MissingDisk />
          {restore}
          <Text>{t('setup.disk.new')}</Text>
        </>
      ) : null}
      <div className="ward-card">
        <form onSubmit={form.onSubmit((values) => create.mutate(values))}>
          <Stack>
            <SetupCodeInput description={t('setup.codeHint')} key={form.key('code')} {...form.getInputProps('code')} />
            <Fold label={t('setup.codeLost')}>
              <SetupCodeHint />
            </Fold>
            <TextInput
              label={t('setup.name')}
              description={t('setup.nameHint')}
              autoComplete="username"
              autoCapitalize="none"
              spellCheck={false}
              required
              key={form.key('name')}
              {...form.getInputProps('name')}
            />
            {byPasskey ? (
              <Hint>{t(hasPasskeys() ? 'setup.passkeyHint' : 'signIn.noPasskeys')}</Hint>
            ) : (
              <PasswordInput
                label={t('signIn.password')}
                description={t('setup.passwordHint')}
                autoComplete="new-password"
                required
                key={form.key('password')}
                {...form.getInputProps('password')}
              />
            )}
            <ErrorNotice error={create.error} />
            <Button type="submit" loading={create.isPending}>
              {t(byPasskey ? 'setup.createPasskey' : 'setup.submit')}
            </Button>
            {isPasskeyOnly || !hasPasskeys() ? null : (
              <Button variant="subtle" onClick={() => setByPasskey(!byPasskey)}>
                {t(byPasskey ? 'setup.usePassword' : 'stepUp.passkey')}
              </Button>
            )}
          </Stack>
        </form>
      </div>
      {hasRunBefore ? null : restore}
    </Page>
  );
}
