import { Alert, Button, Group, NativeSelect, PasswordInput, Stack, TextInput } from '@mantine/core';
import { useForm } from '@mantine/form';
import {
  type AdminBody,
  findBlockingMailProvider,
  isSignInRefusal,
  MAIL_SECURITY,
  mailRequest,
  type MailResponse,
  mailTestRequest,
} from '@wardkeep/operator';
import { AS_TYPED, errorDetail, ErrorNotice, Form, Icon, SectionCard } from '@wardkeep/ui';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useAdminQuery, useMe } from '../../api/queries.js';
import { useAction } from '../../api/use-action.js';
import { validateWith } from '../../api/validate.js';
import { Loading } from '../../shell/loading.js';
import { NumberField } from '../../shell/number-field.js';
import { hasSucceeded, useSaveOnLeave } from '../../shell/step-forms.js';
import { findProvider, MAIL_PROVIDERS, SUBMISSION } from './mail-providers.js';

interface Draft {
  readonly host: string;
  readonly port: number | string;
  readonly security: (typeof MAIL_SECURITY)[number];
  readonly user: string;
  readonly password: string;
  readonly from: string;
}
const requestOf = ({ password, ...draft }: Draft): AdminBody<'setMail'> => ({
  settings: {
    ...draft,
    host: draft.host.trim(),
    user: draft.user.trim(),
    from: draft.from.trim(),
    port: Number(draft.port),
    ...(password === '' ? {} : { password }),
  },
});

/** Advice for a mail server's error, if it is about the username or password. */
export function SignInRemedy({ error }: { readonly error: string }): React.JSX.Element | null {
  const { t } = useTranslation();
  if (!isSignInRefusal(error)) return null;
  return (
    <Alert color="blue" title={t('mail.signInRefused')}>
      {t('mail.signInRemedy')}
    </Alert>
  );
}

/** Warns while a host is being typed, and for as long as it is stored. */
function BlockingNotice({ host }: { readonly host: string }): React.JSX.Element | null {
  const { t } = useTranslation();
  const provider = findBlockingMailProvider(host);
  if (provider === null) return null;
  return (
    <Alert color="yellow" icon={<Icon name="warning" />} title={t('mail.blocking', { provider })}>
      {t('mail.blockingText', { provider })}
    </Alert>
  );
}

/** Sends a mail immediately, so that the operator sees at once whether the settings work. */
function MailTest(): React.JSX.Element {
  const { t } = useTranslation();
  const own = useMe().data?.mail ?? '';
  const [typed, setTyped] = useState<string | null>(null);
  const [isWrong, setWrong] = useState(false);
  const to = typed ?? own;
  const test = useAction('testMail', { refetch: ['mail'] });
  const submit = (): void => {
    const parsed = mailTestRequest.safeParse({ to: to.trim() });
    setWrong(!parsed.success);
    if (parsed.success) test.mutate({ body: parsed.data });
  };
  return (
    <SectionCard title={t('mailTest.title')} text={t('mailTest.text')}>
      <Form noValidate onSubmit={submit}>
        <Stack>
          <TextInput
            {...AS_TYPED}
            inputMode="email"
            label={t('mailTest.to')}
            error={isWrong ? t('fields.address') : null}
            value={to}
            onChange={(event) => setTyped(event.currentTarget.value)}
          />
          <ErrorNotice error={test.error} />
          <SignInRemedy error={errorDetail(test.error)} />
          {test.isSuccess ? (
            <Alert color="green" icon={<Icon name="check" />} role="status">
              {t('mailTest.sent')}
            </Alert>
          ) : null}
          <div>
            <Button type="submit" variant="light" loading={test.isPending}>
              {t('mailTest.send')}
            </Button>
          </div>
        </Stack>
      </Form>
    </SectionCard>
  );
}

function MailForm({ mail }: { readonly mail: MailResponse }): React.JSX.Element {
  const { t } = useTranslation();
  const { settings } = mail;
  const validate = validateWith(mailRequest);
  const form = useForm<Draft>({
    mode: 'controlled',
    initialValues: {
      host: settings?.host ?? '',
      port: settings?.port ?? SUBMISSION.port,
      security: settings?.security ?? SUBMISSION.security,
      user: settings?.user ?? '',
      password: '',
      from: settings?.from ?? '',
    },
    validate: (draft) =>
      Object.fromEntries(
        Object.entries(validate(requestOf(draft))).map(([path, fault]) => [path.replace('settings.', ''), fault]),
      ),
  });
  const save = useAction('setMail', { refetch: ['mail'], done: t('mail.saved') });
  useSaveOnLeave(
    async () =>
      !form.isDirty() ||
      (!form.validate().hasErrors && hasSucceeded(save.mutateAsync({ body: requestOf(form.values) }))),
  );
  const provider = findProvider(form.values.host);
  const choose = (host: string): void => form.setValues({ host, ...SUBMISSION });
  return (
    <form noValidate onSubmit={form.onSubmit((draft) => save.mutate({ body: requestOf(draft) }))}>
      <Stack>
        <NativeSelect
          size="md"
          label={t('mail.provider')}
          description={provider === undefined ? undefined : t(`mail.credentials.${provider.credentials}`)}
          inputWrapperOrder={['label', 'input', 'description']}
          data={[
            { value: '', label: t('mail.otherProvider') },
            ...MAIL_PROVIDERS.map(({ host, name }) => ({ value: host, label: name })),
          ]}
          value={provider?.host ?? ''}
          onChange={(event) => choose(event.currentTarget.value)}
        />
        <TextInput label={t('mail.host')} required {...AS_TYPED} {...form.getInputProps('host')} />
        <BlockingNotice host={form.values.host} />
        <Group grow align="flex-start">
          <NumberField label={t('mail.port')} required min={1} max={65535} {...form.getInputProps('port')} />
          <NativeSelect
            size="md"
            label={t('mail.security')}
            data={MAIL_SECURITY.map((value) => ({ value, label: t(`mail.securities.${value}`) }))}
            {...form.getInputProps('security')}
          />
        </Group>
        <TextInput
          label={t('mail.user')}
          description={t('mail.userHint')}
          {...AS_TYPED}
          {...form.getInputProps('user')}
        />
        <PasswordInput
          label={t('mail.password')}
          description={t(settings?.hasPassword === true ? 'mail.passwordKept' : 'mail.passwordHint')}
          autoComplete="off"
          {...form.getInputProps('password')}
        />
        <TextInput label={t('mail.from')} {...AS_TYPED} inputMode="email" required {...form.getInputProps('from')} />
        <ErrorNotice error={save.error} />
        <Group gap="sm">
          <Button type="submit" loading={save.isPending}>
            {t('common.save')}
          </Button>
          {settings === null ? null : (
            <Button
              variant="default"
              loading={save.isPending}
              onClick={() => save.mutate({ body: { settings: null } })}
            >
              {t('mail.off')}
            </Button>
          )}
        </Group>
      </Stack>
    </form>
  );
}

/** The mail server's form, and a test once it is saved. */
export function MailSetup(): React.JSX.Element {
  const { t } = useTranslation();
  const { data: mail, error } = useAdminQuery('mail');
  if (mail === undefined) return error === null ? <Loading /> : <ErrorNotice error={error} />;
  return (
    <>
      <SectionCard title={t('mail.server')} text={mail.settings === null ? t('mail.consequence') : undefined}>
        <MailForm key={JSON.stringify(mail.settings)} mail={mail} />
      </SectionCard>
      {mail.settings === null ? null : <MailTest />}
    </>
  );
}
