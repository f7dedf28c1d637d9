import { Alert, Button, Group } from '@mantine/core';
import { Icon, SectionCard } from '@wardkeep/ui';
import { useQuery } from '@tanstack/react-query';
import { useTranslation } from 'react-i18next';
import type { PushReach } from './push-guardians.js';
import { pushQuery } from './push-query.js';

const isShort = ({ confirmed, wanted }: PushReach): boolean => confirmed < wanted;

function Reach({ reach }: { readonly reach: PushReach }): React.JSX.Element {
  const { t } = useTranslation('later');
  const { confirmed: count, total, wanted, name } = reach;
  return (
    <Alert color={isShort(reach) ? 'yellow' : 'ward'} role="status">
      {t('push.on', { count, total, name })} {isShort(reach) ? t('push.tooFew', { wanted }) : t('push.enough')}
    </Alert>
  );
}

/** Turns on push notifications about claims, and shows how many guardians can send them. */
export function PushNotices(): React.JSX.Element | null {
  const { t } = useTranslation('later');
  const push = useQuery(pushQuery);
  const state = push.isError ? 'failed' : push.data;
  if (state === undefined || state === 'unavailable') return null;
  const turnOn = async (): Promise<void> => {
    await Notification.requestPermission();
    await push.refetch();
  };
  const reach = typeof state === 'string' ? [] : state;
  return (
    <SectionCard title={t('push.title')} text={t('push.text')}>
      {state === 'failed' || state === 'denied' ? (
        <Alert color="yellow" role="status">
          {t(`push.${state}`)}
        </Alert>
      ) : null}
      {reach.map((each) => (
        <Reach key={each.federationId} reach={each} />
      ))}
      {typeof state === 'string' || reach.some(isShort) ? (
        <Group>
          <Button
            variant="light"
            leftSection={<Icon name="phone" />}
            loading={push.isFetching}
            onClick={() => void turnOn()}
          >
            {t(reach.length > 0 ? 'push.again' : 'push.take')}
          </Button>
        </Group>
      ) : null}
    </SectionCard>
  );
}
