import { Button, PasswordInput, Stack, Text, TextInput } from '@mantine/core';
import { useForm } from '@mantine/form';
import { useMutation, useQueryClient } from '@tanstack/react-query';
import { type MeResponse, ownMailRequest, ownPasswordRequest } from '@wardkeep/operator';
import { AS_TYPED, ErrorNotice, Form, Icon, Page, SectionCard } from '@wardkeep/ui';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useAdminQuery, useMe } from '../../api/queries.js';
import { useAction } from '../../api/use-action.js';
import { validateWith } from '../../api/validate.js';
import { LoginList } from './login-list.js';
import { PasskeyList } from './passkey-list.js';
import { addPasskey, hasPasskeys } from './prove.js';
import { useStepUp } from './step-up.js';

const EMPTY = { current: '', password: '', again: '' };

/** Changes the operator's own password. A forgotten one is reset with the CLI. */
function OwnPassword({ name }: { readonly name: string }): React.JSX.Element {
  const { t } = useTranslation();
  const validate = validateWith(ownPasswordRequest);
  const form = useForm({
    initialValues: EMPTY,
    validate: ({ again, ...request }) => ({
      ...validate(request),
      ...(again === request.password ? {} : { again: t('ownPassword.differs') }),
    }),
  });
  const change = useAction('setOwnPassword', {
    refetch: ['logins', 'audit'],
    done: t('ownPassword.changed'),
    onDone: form.reset,
  });
  const fields = [
    ['current', 'current-password'],
    ['password', 'new-password'],
    ['again', 'new-password'],
  ] as const;
  return (
    <SectionCard title={t('ownPassword.title')} text={t('ownPassword.text')}>
      <form onSubmit={form.onSubmit(({ current, password }) => change.mutate({ body: { current, password } }))}>
        <Stack>
          {/* Tells password managers which account this is. */}
          <input type="text" autoComplete="username" value={name} readOnly hidden />
          {fields.map(([field, autoComplete]) => (
            <PasswordInput
              key={field}
              label={t(`ownPassword.${field}`)}
              description={t(`ownPassword.${field}Hint`)}
              autoComplete={autoComplete}
              required
              {...form.getInputProps(field)}
            />
          ))}
          <ErrorNotice error={change.error} />
          <div>
            <Button type="submit" variant="light" loading={change.isPending}>
              {t('ownPassword.submit')}
            </Button>
          </div>
        </Stack>
      </form>
    </SectionCard>
  );
}

function NewPasskey(): React.JSX.Element {
  const { t } = useTranslation();
  const queries = useQueryClient();
  const withStepUp = useStepUp();
  const [label, setLabel] = useState('');
  const add = useMutation({
    mutationFn: () => withStepUp(() => addPasskey(label.trim())),
    onSuccess: () => {
      setLabel('');
      void queries.invalidateQueries({ queryKey: ['passkeys'] });
      void queries.invalidateQueries({ queryKey: ['me'] });
    },
  });
  if (!hasPasskeys()) return <Text c="dimmed">{t('passkeys.unavailable')}</Text>;
  return (
    <Form onSubmit={() => add.mutate()}>
      <Stack>
        <TextInput
          label={t('passkeys.label')}
          description={t('passkeys.labelHint')}
          maxLength={60}
          value={label}
          onChange={(event) => setLabel(event.currentTarget.value)}
        />
        <ErrorNotice error={add.error} />
        <div>
          <Button
            type="submit"
            variant="light"
            leftSection={<Icon name="key" />}
            disabled={label.trim() === ''}
            loading={add.isPending}
          >
            {t('passkeys.add')}
          </Button>
        </div>
      </Stack>
    </Form>
  );
}

function Passkeys(): React.JSX.Element {
  const { t } = useTranslation();
  const passkeys = useAdminQuery('passkeys');
  return (
    <SectionCard title={t('passkeys.title')} text={t('passkeys.text')}>
      <ErrorNotice error={passkeys.error} />
      {passkeys.data?.passkeys.length === 0 ? <Text c="dimmed">{t('passkeys.none')}</Text> : null}
      <PasskeyList passkeys={passkeys.data?.passkeys ?? []} />
      <NewPasskey />
    </SectionCard>
  );
}

function OwnMail({ me }: { readonly me: MeResponse }): React.JSX.Element {
  const { t } = useTranslation();
  const [address, setAddress] = useState(me.mail ?? '');
  const [isWrong, setWrong] = useState(false);
  const save = useAction('setOwnMail', { refetch: ['me', 'operators'], done: t('ownMail.saved') });
  const submit = (): void => {
    const typed = address.trim();
    const parsed = ownMailRequest.safeParse({ address: typed === '' ? null : typed });
    setWrong(!parsed.success);
    if (parsed.success) save.mutate({ body: parsed.data });
  };
  return (
    <SectionCard title={t('ownMail.title')} text={t('ownMail.text')}>
      <Form noValidate onSubmit={submit}>
        <Stack>
          <TextInput
            {...AS_TYPED}
            inputMode="email"
            autoComplete="email"
            label={t('ownMail.address')}
            description={t('ownMail.hint')}
            error={isWrong ? t('fields.address') : null}
            value={address}
            onChange={(event) => setAddress(event.currentTarget.value)}
          />
          <ErrorNotice error={save.error} />
          <div>
            <Button type="submit" variant="light" loading={save.isPending}>
              {t('common.save')}
            </Button>
          </div>
        </Stack>
      </Form>
    </SectionCard>
  );
}

export default function AccountPage(): React.JSX.Element {
  const { t } = useTranslation();
  const me = useMe().data;
  return (
    <Page title={t('account.title')} text={t('account.text')}>
      <Passkeys />
      {me === undefined || me.passkeyOnly === true ? null : <OwnPassword name={me.name} />}
      {me === undefined ? null : <OwnMail me={me} />}
      {me === undefined ? null : <LoginList title={t('logins.own')} onlyOf={me.name} />}
    </Page>
  );
}
