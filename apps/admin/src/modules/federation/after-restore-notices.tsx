import { Alert, Button, Stack, Text } from '@mantine/core';
import type { FederationStatus } from '@wardkeep/protocol/internal';
import { ErrorNotice, Icon, useFormat } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { useAdminQuery, useMe } from '../../api/queries.js';
import { useAction } from '../../api/use-action.js';
import { guardianName } from './find-self.js';

const EVERY_MS = 5000;

/** The decisions that wait after several nodes were restored. Empty while there are none. */
export function AfterRestoreNotices({ status }: { readonly status: FederationStatus }): React.JSX.Element | null {
  const { t } = useTranslation();
  const format = useFormat();
  const { data } = useAdminQuery('afterRestore', { everyMs: EVERY_MS });
  if (data === undefined) return null;
  const { paused, lostRenewals } = data;
  const silent = (paused?.silent ?? []).map((index) => guardianName(status.config?.guardians ?? [], index));
  return (
    <>
      {paused === null ? null : (
        <Alert color="red" icon={<Icon name="warning" />} title={t('afterRestore.pausedTitle')} role="alert">
          <Stack gap="xs">
            <Text size="sm">{t('afterRestore.pausedText', { time: format.time(paused.knownUntil) })}</Text>
            {silent.length === 0 ? null : (
              <Text size="sm">{t('afterRestore.silent', { names: format.list(silent) })}</Text>
            )}
            <Text size="sm">{t('afterRestore.effect')}</Text>
            <Decision route="restartAllWaits" />
          </Stack>
        </Alert>
      )}
      {lostRenewals.count === 0 ? null : (
        <Alert
          color="red"
          icon={<Icon name="warning" />}
          title={t('afterRestore.lostTitle', { count: lostRenewals.count })}
          role="alert"
        >
          <Stack gap="xs">
            <Text size="sm">{t('afterRestore.lostText', { needed: status.config?.approvalThreshold })}</Text>
            <Text size="sm">{t(lostRenewals.unsigned === 0 ? 'afterRestore.agreed' : 'afterRestore.newerFiles')}</Text>
            {lostRenewals.unsigned === 0 ? null : <Decision route="dropRenewals" />}
          </Stack>
        </Alert>
      )}
    </>
  );
}

function Decision({ route }: { readonly route: 'restartAllWaits' | 'dropRenewals' }): React.JSX.Element {
  const { t } = useTranslation();
  const isAdmin = useMe().data?.role === 'admin';
  const action = useAction(route, {
    refetch: ['afterRestore', 'federation', 'conditions'],
    done: t(`afterRestore.done.${route}`),
  });
  if (!isAdmin) return <Text size="sm">{t('afterRestore.onlyAdmin')}</Text>;
  return (
    <>
      <div>
        <Button size="sm" loading={action.isPending} onClick={() => action.mutate({})}>
          {t(`afterRestore.button.${route}`)}
        </Button>
      </div>
      <ErrorNotice error={action.error} />
    </>
  );
}
