import { Alert, Button, Code, Group, Stack, Text, TextInput } from '@mantine/core';
import { webhookRequest, type WebhookResponse } from '@wardkeep/operator';
import { AS_TYPED, ErrorNotice, Form, SectionCard, useFormat } from '@wardkeep/ui';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useAdminQuery } from '../../api/queries.js';
import { useAction } from '../../api/use-action.js';
import { Loading } from '../../shell/loading.js';

function WebhookFailure({ webhook }: { readonly webhook: WebhookResponse }): React.JSX.Element | null {
  const { t } = useTranslation();
  const format = useFormat();
  const resume = useAction('resumeWebhook', { refetch: ['webhook'], done: t('webhook.resumed') });
  const { url, lastError, stopped, disabledAt } = webhook;
  if (url === null || (lastError === null && disabledAt === null)) return null;
  const isStopped = disabledAt !== null || stopped > 0;
  return (
    <Alert color="red" title={t(disabledAt === null ? 'webhook.lastError' : 'webhook.disabled')}>
      <Stack gap="xs" align="flex-start">
        {disabledAt === null ? (
          <span className="ward-mono" translate="no">
            {lastError}
          </span>
        ) : (
          <Text size="sm">{t('webhook.disabledText', { when: format.time(disabledAt) })}</Text>
        )}
        {stopped === 0 ? null : <Text size="sm">{t('webhook.stopped', { count: stopped })}</Text>}
        <ErrorNotice error={resume.error} />
        <Button size="sm" variant="default" loading={resume.isPending} onClick={() => resume.mutate({})}>
          {t(isStopped ? 'webhook.resume' : 'webhook.retry')}
        </Button>
      </Stack>
    </Alert>
  );
}

/** Configures the webhook that receives claim events. */
export function WebhookForm(): React.JSX.Element {
  const { t } = useTranslation();
  const webhook = useAdminQuery('webhook', { everyMs: 5000 });
  const [typed, setTyped] = useState<string | null>(null);
  const [isWrong, setWrong] = useState(false);
  const save = useAction('setWebhook', { refetch: ['webhook'], done: t('webhook.saved') });
  const kept = webhook.data?.url ?? null;
  const secret = save.data?.secret ?? null;
  const url = typed ?? kept ?? '';
  const submit = (): void => {
    const parsed = webhookRequest.safeParse({ url: url.trim() });
    setWrong(!parsed.success);
    if (parsed.success) save.mutate({ body: parsed.data });
  };
  if (webhook.isPending) return <Loading />;
  return (
    <SectionCard title={t('webhook.title')} text={t('webhook.text')}>
      <Form noValidate onSubmit={submit}>
        <Stack>
          <TextInput
            label={t('webhook.url')}
            {...AS_TYPED}
            inputMode="url"
            error={isWrong ? t('fields.urls') : null}
            value={url}
            onChange={(event) => setTyped(event.currentTarget.value)}
          />
          <ErrorNotice error={webhook.error ?? save.error} />
          {webhook.data === undefined ? null : <WebhookFailure webhook={webhook.data} />}
          {secret === null ? null : (
            <Alert color="green" title={t('webhook.secret')} role="status">
              <Code style={{ overflowWrap: 'anywhere' }}>{secret}</Code>
            </Alert>
          )}
          <Group gap="sm">
            <Button type="submit" loading={save.isPending}>
              {t('webhook.use')}
            </Button>
            {kept === null ? null : (
              <Button
                variant="default"
                loading={save.isPending}
                onClick={() => {
                  setTyped(null);
                  save.mutate({ body: { url: null } });
                }}
              >
                {t('webhook.off')}
              </Button>
            )}
          </Group>
        </Stack>
      </Form>
    </SectionCard>
  );
}
