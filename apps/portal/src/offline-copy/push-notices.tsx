import { Alert, Button, Group } from '@mantine/core';
import { Icon, SectionCard } from '@wardkeep/ui';
import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { pushQuery } from './push-query.js';

/** Turns on push notifications about claims from the guardian that serves this page, and shows whether they work. */
export function PushNotices(): React.JSX.Element | null {
  const { t } = useTranslation();
  const push = useQuery(pushQuery);
  const [isDenied, setDenied] = useState(false);
  const state = push.isError ? 'failed' : push.data;
  if (state === undefined || state === 'unavailable') return null;
  const turnOn = async (): Promise<void> => {
    setDenied((await Notification.requestPermission()) !== 'granted');
    await push.refetch();
  };
  const message = state !== 'off' ? state : isDenied ? 'denied' : null;
  return (
    <SectionCard title={t('push.title')} text={t('push.text')}>
      {message === null ? null : (
        <Alert color={message === 'on' ? 'ward' : 'yellow'} role="status">
          {t(`push.${message}`)}
        </Alert>
      )}
      {state === 'off' || state === 'failed' ? (
        <Group>
          <Button
            variant="light"
            leftSection={<Icon name="phone" />}
            loading={push.isFetching}
            onClick={() => void turnOn()}
          >
            {t('push.take')}
          </Button>
        </Group>
      ) : null}
    </SectionCard>
  );
}
