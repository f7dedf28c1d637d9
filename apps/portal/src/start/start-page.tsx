import { Anchor, Stack, Text } from '@mantine/core';
import { listTasks, type Task } from '@wardkeep/client/internal';
import { ErrorNotice, Page, useFormat, useNow, Boundary } from '@wardkeep/ui';
import { lazy, useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Link } from 'react-router';
import { useOverview } from '../device/use-overview.js';
import { isFormerHome, ownAddress } from '../leaving/departures.js';
import { ActionLink } from './action-link.js';
import { MAIN_ACTIONS } from './main-actions.js';
import { routeOf } from './task-route.js';

// Loaded only for a device that needs them, to keep a new visitor's first load small.
const DeviceAlerts = lazy(() => import('./device-alerts.js'));
const PendingActs = lazy(async () => ({ default: (await import('../backups/notices/pending-acts.js')).PendingActs }));
const FormerHomeTasks = lazy(() => import('../leaving/former-home-tasks.js'));
const RecoveryLink = lazy(() => import('./recovery-link.js'));
const StorageWarning = lazy(async () => ({ default: (await import('../shell/storage-warning.js')).StorageWarning }));

/** Steps with their own description. The others show when they began. */
const TEXTS: Readonly<Partial<Record<string, string>>> = {
  change: 'start.nextChange',
  checkUp: 'start.nextCheckUp',
  review: 'start.nextReview',
  moveFunds: 'start.alerts.doubted.text',
  saveKit: 'start.alerts.needsKit.text',
  kit: 'start.nextKit',
  letters: 'start.nextLetters',
  restored: 'start.nextRestored',
};

/** @param isHalfway - whether the task is a recovery that has restored some items */
function TaskLink({ task, isHalfway }: { readonly task: Task; readonly isHalfway: boolean }): React.JSX.Element {
  const { t } = useTranslation();
  const format = useFormat();
  const now = useNow();
  const { kind, id, label, since } = task;
  const words = {
    to: routeOf(task),
    title: t(`start.next.${kind}`),
    text: t(TEXTS[kind] ?? 'start.nextText', { label, since: format.relative(since, now) }),
  };
  if (kind === 'restored') return <ActionLink {...words} icon="check" />;
  const link = { ...words, icon: 'clock', tone: 'task' } as const;
  if (!isHalfway) return <ActionLink {...link} />;
  return (
    <Boundary fallback={<ActionLink {...link} />}>
      <RecoveryLink {...link} claimId={id} />
    </Boundary>
  );
}

/** The main actions, preceded by this device's warnings and pending tasks. */
export function StartPage(): React.JSX.Element {
  const { t } = useTranslation();
  const now = useNow();
  const overview = useOverview();
  const moved = (overview.data?.federations ?? []).filter((each) => isFormerHome(each, ownAddress()));
  // Until her keys have moved, her old papers are the only record of where they are.
  const steps = (overview.data === undefined ? [] : listTasks(overview.data, now)).filter(
    ({ kind, id }) => (kind !== 'kit' && kind !== 'letters') || moved.every(({ federationId }) => federationId !== id),
  );
  const due = steps.filter(({ kind }) => kind !== 'restored').length;
  const { backups = [], claims = [], joins = [] } = overview.data ?? {};
  // The notice stays after the last act is settled, to say so.
  const [hasHadPending, setHadPending] = useState(false);
  if (!hasHadPending && (overview.data?.pendingActs.length ?? 0) > 0) setHadPending(true);
  useEffect(() => {
    // The badge stays on an installed portal's icon until the next start.
    if ('setAppBadge' in navigator) void navigator.setAppBadge(due).catch(() => undefined);
  }, [due]);
  return (
    <Page title={t('start.title')} text={t('start.text')}>
      <ErrorNotice error={overview.error} />
      {overview.data === undefined || backups.length + overview.data.enrolments.length === 0 ? null : (
        <Boundary>
          <DeviceAlerts overview={overview.data} />
        </Boundary>
      )}
      {overview.data !== undefined && moved.length + claims.length + joins.length > 0 ? (
        <Boundary>
          <FormerHomeTasks overview={overview.data} />
        </Boundary>
      ) : null}
      {hasHadPending ? (
        <Boundary>
          <PendingActs />
        </Boundary>
      ) : null}
      {steps.length === 0 ? null : (
        <section aria-label={t('start.goOn')}>
          <ul className="portal-doors">
            {steps.map((task) => (
              <TaskLink
                key={`${task.kind} ${task.id}`}
                task={task}
                isHalfway={claims.some(({ claimId, isPartlyRestored }) => isPartlyRestored && claimId === task.id)}
              />
            ))}
          </ul>
        </section>
      )}
      {backups.length + claims.length + joins.length === 0 ? null : (
        <Boundary>
          <StorageWarning />
        </Boundary>
      )}
      <ul className="portal-doors">
        {MAIN_ACTIONS.map(([name, icon]) => (
          <ActionLink key={name} to={`/${name}`} icon={icon} title={t(`start.${name}`)} text={t(`start.${name}Text`)} />
        ))}
      </ul>
      <Anchor component={Link} to="/move" className="portal-link">
        {t('start.move')}
      </Anchor>
      <details className="ward-details">
        <summary>{t('start.copyTitle')}</summary>
        <Stack gap="sm">
          <Text size="sm">{t('start.copyText', { host: window.location.host })}</Text>
          <Text size="sm" className="ward-mono">
            {t('start.copyCommand')}
          </Text>
        </Stack>
      </details>
    </Page>
  );
}
