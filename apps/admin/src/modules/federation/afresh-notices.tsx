import { Alert, Button, Stack, Text } from '@mantine/core';
import type { FederationStatus } from '@wardkeep/protocol/internal';
import { ErrorNotice, Icon, useFormat } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { useAdminQuery, useMe } from '../../api/queries.js';
import { useAction } from '../../api/use-action.js';
import { guardianName } from './find-self.js';

const EVERY_MS = 5000;

/** The decisions that wait after several nodes were restored. Empty while there are none. */
export function AfreshNotices({ status }: { readonly status: FederationStatus }): React.JSX.Element | null {
  const { t } = useTranslation();
  const format = useFormat();
  const { data } = useAdminQuery('afresh', { everyMs: EVERY_MS });
  if (data === undefined) return null;
  const { paused, lostRenewals } = data;
  const silent = (paused?.silent ?? []).map((index) => guardianName(status.config?.guardians ?? [], index));
  return (
    <>
      {paused === null ? null : (
        <Alert color="red" icon={<Icon name="warning" />} title={t('afresh.pausedTitle')} role="alert">
          <Stack gap="xs">
            <Text size="sm">{t('afresh.pausedText', { time: format.time(paused.knownUntil) })}</Text>
            {silent.length === 0 ? null : <Text size="sm">{t('afresh.silent', { names: format.list(silent) })}</Text>}
            <Text size="sm">{t('afresh.effect')}</Text>
            <Decision route="startAfresh" />
          </Stack>
        </Alert>
      )}
      {lostRenewals.count === 0 ? null : (
        <Alert
          color="red"
          icon={<Icon name="warning" />}
          title={t('afresh.lostTitle', { count: lostRenewals.count })}
          role="alert"
        >
          <Stack gap="xs">
            <Text size="sm">{t('afresh.lostText', { needed: status.config?.approvalThreshold })}</Text>
            <Text size="sm">{t(lostRenewals.unsigned === 0 ? 'afresh.agreed' : 'afresh.newerFiles')}</Text>
            {lostRenewals.unsigned === 0 ? null : <Decision route="dropRenewals" />}
          </Stack>
        </Alert>
      )}
    </>
  );
}

function Decision({ route }: { readonly route: 'startAfresh' | 'dropRenewals' }): React.JSX.Element {
  const { t } = useTranslation();
  const isAdmin = useMe().data?.role === 'admin';
  const action = useAction(route, { refetch: ['afresh', 'federation', 'conditions'], done: t(`afresh.done.${route}`) });
  if (!isAdmin) return <Text size="sm">{t('afresh.onlyAdmin')}</Text>;
  return (
    <>
      <div>
        <Button size="sm" loading={action.isPending} onClick={() => action.mutate({})}>
          {t(`afresh.button.${route}`)}
        </Button>
      </div>
      <ErrorNotice error={action.error} />
    </>
  );
}
