import { Alert, Button, Stack, Text } from '@mantine/core';
import type { CopiesResponse } from '@wardkeep/operator';
import { ErrorNotice, Icon, useFormat } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { Link, useLocation } from 'react-router';
import { useAdminQuery, useMe } from '../../../api/queries.js';
import { useAction } from '../../../api/use-action.js';
import { copyStateOf, isSetUp } from './copy-state.js';

const LOOKS = { working: ['green', 'check'], calm: ['gray', 'clock'], other: ['yellow', 'warning'] } as const;
/** The screen that answers a doubt other than by a drill. */
const REMEDIES = {
  'sheet-lost': 'sheet',
  'wrong-sheet': 'sheet',
  'locked-out': 'storage',
  unopened: 'storage',
} as const;
const PATHS = { sheet: '/rescue-sheet', storage: '/storage' } as const;

function Doubts({ status: { doubts, storage } }: { readonly status: CopiesResponse }): React.JSX.Element {
  const { t } = useTranslation();
  const format = useFormat();
  const isAdmin = useMe().data?.role === 'admin';
  const isInDrill = useLocation().pathname === '/drill';
  const remedies = [...new Set(doubts.map(({ reason }) => REMEDIES[reason]))].filter(
    (goal) => goal === 'sheet' || storage?.kind !== 'node-file',
  );
  return (
    <Alert color="red" icon={<Icon name="warning" />} title={t('copies.states.doubted')} role="status">
      <Stack gap="xs">
        {doubts.map(({ reason, at }) => (
          <Text key={reason} size="sm">
            {t(`copies.doubts.${reason}`, { date: format.date(at) })}
          </Text>
        ))}
        {isAdmin && !isInDrill ? <Link to="/drill">{t('copies.drill.again')}</Link> : null}
        {(isAdmin ? remedies : []).map((goal) => (
          <Link key={goal} to={PATHS[goal]}>
            {t(`copies.goals.${goal}`)}
          </Link>
        ))}
      </Stack>
    </Alert>
  );
}

/** Says whether copies work and, if not, why. */
export function CopyStatus({ status }: { readonly status: CopiesResponse }): React.JSX.Element {
  const { t } = useTranslation();
  const format = useFormat();
  const state = copyStateOf(status);
  // A guardian whose download counts needs no warning about copies that she has chosen to do without.
  const hasDownload = useAdminQuery('shareFiles').data?.checked?.isOutdated === false;
  const isCalm = state === 'sending' || (hasDownload && (state === 'off' || state === 'nearby'));
  const [color, icon] = state === 'working' ? LOOKS.working : LOOKS[isCalm ? 'calm' : 'other'];
  const [newest] = status.copies;
  const problem = state === 'failing' || state === 'doubted' ? status.problem : null;
  return (
    <>
      {state === 'doubted' ? (
        <Doubts status={status} />
      ) : (
        <Alert color={color} icon={<Icon name={icon} />} role="status">
          {t(`copies.states.${state}`)} {newest && t('copies.newest', { time: format.time(newest.at) })}
        </Alert>
      )}
      <ErrorNotice error={problem && { code: problem.code }} />
    </>
  );
}

export function CopyNow({ status }: { readonly status: CopiesResponse }): React.JSX.Element | null {
  const { t } = useTranslation();
  const copy = useAction('copyNow', { refetch: ['copies'] });
  if (!isSetUp(status)) return null;
  return (
    <>
      <Button variant="default" loading={copy.isPending || status.isCopying} onClick={() => copy.mutate({})}>
        {t('copies.now')}
      </Button>
      <ErrorNotice error={copy.error} />
    </>
  );
}

/** Offers to end a passphrase schedule. Show it only once copies work. */
export function ScheduleOffer(): React.JSX.Element | null {
  const { t } = useTranslation();
  const schedule = useAdminQuery('shareFiles').data?.schedule ?? null;
  const stop = useAction('scheduleShareFiles', { refetch: ['shareFiles'], done: t('shareFiles.unscheduled') });
  if (schedule === null) return null;
  return (
    <Alert color="yellow" role="note">
      <Text size="sm" mb="sm" style={{ overflowWrap: 'anywhere' }}>
        {t('copies.schedule.text', { folder: schedule.folder })}
      </Text>
      <ErrorNotice error={stop.error} />
      <Button variant="default" loading={stop.isPending} onClick={() => stop.mutate({ body: { schedule: null } })}>
        {t('copies.schedule.remove')}
      </Button>
    </Alert>
  );
}
