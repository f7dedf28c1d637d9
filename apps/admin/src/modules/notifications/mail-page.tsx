import { Alert, Button, Group, NativeSelect, NumberInput, PasswordInput, Stack, Text, TextInput } from '@mantine/core';
import { useForm } from '@mantine/form';
import {
  MAIL_SECURITY,
  type MailQueue,
  mailRequest,
  mailResponse,
  type MailResponse,
  mailTestRequest,
  mailTestResponse,
} from '@wardkeep/protocol/internal';
import { AS_TYPED, ErrorNotice, Form, Icon, Page, SectionCard, useFormat } from '@wardkeep/ui';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useAdminQuery, useMe } from '../../api/queries.js';
import { useAction } from '../../api/use-action.js';
import { validateWith } from '../../api/validate.js';
import { Loading } from '../../shell/loading.js';
import { WebhookForm } from './webhook-form.js';

interface Draft {
  readonly host: string;
  readonly port: number | string;
  readonly security: string;
  readonly user: string;
  readonly password: string;
  readonly from: string;
}
const requestOf = ({ password, ...draft }: Draft): object => ({
  settings: {
    ...draft,
    host: draft.host.trim(),
    from: draft.from.trim(),
    port: Number(draft.port),
    ...(password === '' ? {} : { password }),
  },
});

interface FailureProps {
  readonly color: string;
  readonly title: string;
  /** The mail server's error text. */
  readonly error: string;
}

function Failure({ color, title, error }: FailureProps): React.JSX.Element {
  return (
    <Alert color={color} icon={<Icon name="warning" />} title={title}>
      <span className="ward-mono" translate="no" style={{ overflowWrap: 'anywhere' }}>
        {error}
      </span>
    </Alert>
  );
}

type QueueProps = Omit<MailQueue, 'name'> & { readonly name: MailQueue['name'] | 'push' };

function Queue({ name, waiting, lastError, rejected, lastRejection }: QueueProps): React.JSX.Element {
  const { t } = useTranslation();
  const format = useFormat();
  const isQueued = name !== 'codes';
  return (
    <Stack gap="xs" role="group" aria-label={t(`mail.queues.${name}`)}>
      <div>
        <Text fw={600}>{t(`mail.queues.${name}`)}</Text>
        <Text size="sm">{isQueued ? t('mail.waiting', { count: waiting }) : t('mail.notQueued')}</Text>
      </div>
      {lastError === null ? null : (
        <Failure color="red" title={t(waiting > 0 ? 'mail.willRetry' : 'mail.lastError')} error={lastError} />
      )}
      {lastRejection === null ? null : (
        <Failure
          color="yellow"
          title={t(name === 'push' ? 'mail.pushRejected' : 'mail.rejected', {
            count: rejected,
            when: format.time(lastRejection.at),
          })}
          error={lastRejection.error}
        />
      )}
    </Stack>
  );
}

function MailQueues({ mail }: { readonly mail: MailResponse }): React.JSX.Element {
  const { t } = useTranslation();
  const { settings, waiting, queues, push } = mail;
  return (
    <SectionCard title={t('mail.delivery')} text={t('mail.deliveryText')}>
      {settings === null ? (
        <Alert color={waiting > 0 ? 'red' : 'yellow'} icon={<Icon name="warning" />} title={t('mail.noServer')}>
          {t('mail.noServerText', { count: waiting })}
        </Alert>
      ) : null}
      {queues.map((queue) => (
        <Queue key={queue.name} {...queue} />
      ))}
      <Queue name="push" {...push} />
    </SectionCard>
  );
}

/** Sends a mail immediately, so that the operator sees at once whether the settings work. */
function MailTest(): React.JSX.Element {
  const { t } = useTranslation();
  const own = useMe().data?.mail ?? '';
  const [typed, setTyped] = useState<string | null>(null);
  const [isWrong, setWrong] = useState(false);
  const to = typed ?? own;
  const test = useAction('testMail', mailTestResponse, { refetch: ['mail'] });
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
    mode: 'uncontrolled',
    initialValues: {
      host: settings?.host ?? '',
      port: settings?.port ?? 465,
      security: settings?.security ?? 'tls',
      user: settings?.user ?? '',
      password: '',
      from: settings?.from ?? '',
    },
    validate: (draft) =>
      Object.fromEntries(
        Object.entries(validate(requestOf(draft))).map(([path, fault]) => [path.replace('settings.', ''), fault]),
      ),
  });
  const save = useAction('setMail', mailResponse, { refetch: ['mail'], done: t('mail.saved') });
  return (
    <form noValidate onSubmit={form.onSubmit((draft) => save.mutate({ body: requestOf(draft) }))}>
      <Stack>
        <TextInput
          label={t('mail.host')}
          required
          spellCheck={false}
          key={form.key('host')}
          {...form.getInputProps('host')}
        />
        <Group grow align="flex-start">
          <NumberInput
            label={t('mail.port')}
            required
            min={1}
            max={65535}
            key={form.key('port')}
            {...form.getInputProps('port')}
          />
          <NativeSelect
            size="md"
            label={t('mail.security')}
            data={MAIL_SECURITY.map((value) => ({ value, label: t(`mail.securities.${value}`) }))}
            key={form.key('security')}
            {...form.getInputProps('security')}
          />
        </Group>
        <TextInput
          label={t('mail.user')}
          description={t('mail.userHint')}
          autoComplete="off"
          key={form.key('user')}
          {...form.getInputProps('user')}
        />
        <PasswordInput
          label={t('mail.password')}
          description={t(settings?.hasPassword === true ? 'mail.passwordKept' : 'mail.passwordHint')}
          autoComplete="off"
          key={form.key('password')}
          {...form.getInputProps('password')}
        />
        <TextInput
          label={t('mail.from')}
          {...AS_TYPED}
          inputMode="email"
          required
          key={form.key('from')}
          {...form.getInputProps('from')}
        />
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

export default function MailPage(): React.JSX.Element {
  const { t } = useTranslation();
  const mail = useAdminQuery('mail', { everyMs: 5000 });
  const found = mail.data;
  return (
    <Page title={t('mail.title')} text={t('mail.text')}>
      <ErrorNotice error={mail.error} />
      {mail.isPending ? <Loading /> : null}
      {found === undefined ? null : (
        <>
          <MailQueues mail={found} />
          <SectionCard title={t('mail.server')}>
            <MailForm key={JSON.stringify(found.settings)} mail={found} />
          </SectionCard>
          {found.settings === null ? null : <MailTest />}
        </>
      )}
      <WebhookForm />
    </Page>
  );
}
