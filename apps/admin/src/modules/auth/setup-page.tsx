import { Button, Code, PasswordInput, Stack, TextInput } from '@mantine/core';
import { useForm } from '@mantine/form';
import { useMutation, useQueryClient } from '@tanstack/react-query';
import { setupCompletedResponse, setupRequest, type SetupResponse } from '@wardkeep/protocol/internal';
import { ErrorNotice, Hint, Page, SectionCard } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { call } from '../../api/request.js';
import { validateWith } from '../../api/validate.js';
import { logInByPassword } from './prove.js';
import { SetupCodeInput } from './setup-code-input.js';

/** First run: the holder of the setup code from the node's console becomes the first admin. */
export default function SetupPage(props: {
  readonly setup: SetupResponse;
  readonly onRestore: () => void;
}): React.JSX.Element {
  const { setup, onRestore } = props;
  const { t } = useTranslation();
  const queries = useQueryClient();
  const form = useForm({
    mode: 'uncontrolled',
    initialValues: { code: '', name: '', password: '' },
    validate: validateWith(setupRequest, { name: 'operator' }),
  });
  const create = useMutation({
    mutationFn: async (values: { code: string; name: string; password: string }) => {
      await call('setUp', setupCompletedResponse, { body: { ...values, code: values.code.trim() } });
      await logInByPassword(values.name, values.password);
    },
    onSuccess: () => queries.invalidateQueries(),
  });
  return (
    <Page title={t('setup.title')} text={t('setup.text', { node: setup.nodeName })}>
      <div className="ward-card">
        <form onSubmit={form.onSubmit((values) => create.mutate(values))}>
          <Stack>
            <SetupCodeInput description={t('setup.codeHint')} key={form.key('code')} {...form.getInputProps('code')} />
            <Hint>
              {t('setup.codeLost')} <Code>{'wardkeep operator setup-code'}</Code>
            </Hint>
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
            <PasswordInput
              label={t('signIn.password')}
              description={t('setup.passwordHint')}
              autoComplete="new-password"
              required
              key={form.key('password')}
              {...form.getInputProps('password')}
            />
            <ErrorNotice error={create.error} />
            <Button type="submit" loading={create.isPending}>
              {t('setup.submit')}
            </Button>
          </Stack>
        </form>
      </div>
      {setup.canRestore === true ? (
        <SectionCard title={t('setup.replacing')} text={t('setup.replacingText')}>
          <Button variant="default" fullWidth onClick={onRestore}>
            {t('restore.title')}
          </Button>
        </SectionCard>
      ) : null}
    </Page>
  );
}
