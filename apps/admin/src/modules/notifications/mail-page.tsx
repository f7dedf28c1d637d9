import { Alert, Stack, Text } from '@mantine/core';
import type { MailQueue, MailResponse } from '@wardkeep/operator';
import { ErrorNotice, Icon, Page, SectionCard, useFormat } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { useAdminQuery } from '../../api/queries.js';
import { Loading } from '../../shell/loading.js';
import { Failure } from './failure.js';
import { MailSetup, SignInRemedy } from './mail-setup.js';
import { NtfyForm } from './ntfy-form.js';
import { WebhookForm } from './webhook-form.js';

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
      <SignInRemedy error={mail.lastError ?? ''} />
      {queues.map((queue) => (
        <Queue key={queue.name} {...queue} />
      ))}
      <Queue name="push" {...push} />
    </SectionCard>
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
          <NtfyForm />
          <MailSetup />
        </>
      )}
      <WebhookForm />
    </Page>
  );
}
