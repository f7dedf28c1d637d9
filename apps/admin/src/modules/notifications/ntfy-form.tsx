import { Alert, Button, Code, Group, List, NativeSelect, PasswordInput, Stack, TextInput } from '@mantine/core';
import { useForm } from '@mantine/form';
import { systemRng } from '@wardkeep/crypto/internal';
import { ntfyRequest, type NtfyResponse } from '@wardkeep/operator';
import { AS_TYPED, CopyText, ErrorNotice, Icon, type Language, LANGUAGES, SectionCard } from '@wardkeep/ui';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useAdminQuery } from '../../api/queries.js';
import { useAction } from '../../api/use-action.js';
import { Loading } from '../../shell/loading.js';
import { hasSucceeded, useSaveOnLeave } from '../../shell/step-forms.js';
import { Failure } from './failure.js';

/** 32 characters that are hard to confuse, because a topic may be typed on a phone. */
const ALPHABET = 'abcdefghijkmnpqrstuvwxyz23456789';
const PUBLIC_SERVER = 'https://ntfy.sh/';

/** Whoever guesses a topic can read it and write to it, so it has 80 random bits. */
function suggestUrl(): string {
  const group = (): string => Array.from(systemRng.bytes(4), (byte) => ALPHABET[byte % ALPHABET.length]).join('');
  return PUBLIC_SERVER + Array.from({ length: 4 }, group).join('-');
}

const isValid = (settings: object): boolean => ntfyRequest.safeParse({ settings }).success;

function Subscribe({ url }: { readonly url: string }): React.JSX.Element {
  const { t } = useTranslation();
  const test = useAction('testNtfy', { refetch: ['ntfy'] });
  const slash = url.lastIndexOf('/');
  const topic = url.slice(slash + 1);
  return (
    <Stack>
      <List type="ordered" spacing="xs" style={{ overflowWrap: 'anywhere' }}>
        <List.Item>{t('ntfy.install')}</List.Item>
        <List.Item>
          {t('ntfy.subscribe', { server: url.slice(0, slash) })}
          <Group gap="xs" mt={4}>
            <Code fz="md" translate="no">
              {topic}
            </Code>
            <CopyText text={topic} label={t('ntfy.copy')} />
          </Group>
        </List.Item>
        <List.Item>{t('ntfy.check')}</List.Item>
      </List>
      <ErrorNotice error={test.error} />
      {test.isSuccess ? (
        <Alert color="green" icon={<Icon name="check" />} role="status">
          {t('ntfy.sent')}
        </Alert>
      ) : null}
      <div>
        <Button loading={test.isPending} onClick={() => test.mutate({})}>
          {t('ntfy.test')}
        </Button>
      </div>
    </Stack>
  );
}

function TopicForm({ settings }: Pick<NtfyResponse, 'settings'>): React.JSX.Element {
  const { t, i18n } = useTranslation();
  const [suggested] = useState(suggestUrl);
  const form = useForm({
    initialValues: { url: settings?.url ?? suggested, token: '' },
    validate: {
      url: (typed) => (isValid({ url: typed }) ? null : t('ntfy.badUrl')),
      token: (typed) => (isValid({ url: suggested, token: typed }) ? null : t('ntfy.badToken')),
    },
  });
  const [chosen, setChosen] = useState(settings?.language);
  const language = (chosen ?? i18n.language) as Language;
  const save = useAction('setNtfy', { refetch: ['ntfy'], done: t('mail.saved') });
  const { url, token } = form.values;
  const request = { body: { settings: { url, language, ...(token === '' ? {} : { token }) } } };
  const submit = form.onSubmit(() => save.mutate(request));
  // The suggested topic alone turns nothing on.
  const isChanged = form.isDirty() || (settings !== null && chosen !== settings.language);
  useSaveOnLeave(async () => !isChanged || (!form.validate().hasErrors && hasSucceeded(save.mutateAsync(request))));
  return (
    <form noValidate onSubmit={submit}>
      <Stack>
        <TextInput
          {...AS_TYPED}
          inputMode="url"
          label={t('ntfy.url')}
          description={t('ntfy.urlHint')}
          {...form.getInputProps('url')}
        />
        <details>
          <summary>{t('ntfy.more')}</summary>
          <Stack mt="sm">
            <PasswordInput
              autoComplete="off"
              label={t('ntfy.token')}
              description={t(settings?.hasToken === true ? 'ntfy.tokenKept' : 'ntfy.tokenHint')}
              {...form.getInputProps('token')}
            />
            <NativeSelect
              size="md"
              label={t('ntfy.language')}
              data={Object.entries(LANGUAGES).map(([value, label]) => ({ value, label }))}
              value={language}
              onChange={(event) => setChosen(event.currentTarget.value)}
            />
          </Stack>
        </details>
        <ErrorNotice error={save.error} />
        <Group gap="sm">
          <Button type="submit" variant={settings === null ? 'filled' : 'default'} loading={save.isPending}>
            {t(settings === null ? 'ntfy.on' : 'ntfy.update')}
          </Button>
          {settings === null ? null : (
            <Button
              variant="default"
              loading={save.isPending}
              onClick={() => save.mutate({ body: { settings: null } })}
            >
              {t('ntfy.off')}
            </Button>
          )}
        </Group>
      </Stack>
    </form>
  );
}

/** Sets the ntfy topic on which operators get tasks and alerts, and explains how to subscribe to it. */
export function NtfyForm(): React.JSX.Element {
  const { t } = useTranslation();
  const { data, error } = useAdminQuery('ntfy', { everyMs: 5000 });
  if (data === undefined) return error === null ? <Loading /> : <ErrorNotice error={error} />;
  const { settings, lastError } = data;
  return (
    <SectionCard title={t('ntfy.title')} text={t('ntfy.text')}>
      {lastError === null ? null : <Failure color="red" title={t('mail.willRetry')} error={lastError} />}
      <Stack key={JSON.stringify(settings)}>
        {settings === null ? null : <Subscribe url={settings.url} />}
        <TopicForm settings={settings} />
      </Stack>
    </SectionCard>
  );
}
