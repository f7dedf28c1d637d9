import { Alert, Button, Stack, Text } from '@mantine/core';
import { useQueryClient } from '@tanstack/react-query';
import type { BrowserClient, CallOptions, DeviceOverview } from '@wardkeep/client/browser';
import { RefusedError, TooFewGuardiansError, type PendingAct } from '@wardkeep/client/internal';
import { ErrorNotice, Icon, isPendingError, useFormat } from '@wardkeep/ui';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Link } from 'react-router';
import { useIsTaskRunning } from '../../device/running-tasks.js';
import { useOverview } from '../../device/use-overview.js';
import { useTask } from '../../device/use-task.js';

type Remedy = 'resend' | 'undoChange' | 'withdrawClaim';

function perform(client: BrowserClient, remedy: Remedy, { actId }: PendingAct, options: CallOptions): Promise<unknown> {
  // The id of a claim is that of the act that opens it.
  return client[remedy === 'resend' ? 'resendAct' : remedy](actId, options);
}

interface PendingCardProps {
  readonly act: PendingAct;
  readonly overview: DeviceOverview;
  readonly isBusy: boolean;
  readonly onChoose: (remedy: Remedy) => void;
}

function PendingCard({ act, overview, isBusy, onChoose }: PendingCardProps): React.JSX.Element {
  const { t } = useTranslation('later');
  const format = useFormat();
  const { type, backupId, signedAt, reversedBy } = act;
  const label = overview.backups.find((each) => each.backupId === backupId)?.label;
  return (
    <Alert
      color="yellow"
      variant="light"
      role="status"
      icon={<Icon name="clock" />}
      title={t(`pending.titles.${type}`)}
    >
      <Stack gap="xs" style={{ overflowWrap: 'anywhere' }}>
        <Text>{t('pending.text', { when: format.time(signedAt) })}</Text>
        {label === undefined ? null : (
          <Text size="sm">{t('list.affected', { labels: t('list.label', { label }) })}</Text>
        )}
        <Button loading={isBusy} onClick={() => onChoose('resend')}>
          {t('pending.resend')}
        </Button>
        {reversedBy === 'renew' ? (
          <Button variant="default" component={Link} to={`/backups/${backupId ?? ''}/change`}>
            {t('pending.reverse.renew')}
          </Button>
        ) : null}
        {reversedBy === 'undoChange' || reversedBy === 'withdrawClaim' ? (
          <Button variant="default" disabled={isBusy} onClick={() => onChoose(reversedBy)}>
            {t(`pending.reverse.${reversedBy}`)}
          </Button>
        ) : null}
        {reversedBy === 'undoChange' ? <Text size="sm">{t('pending.undoWaits')}</Text> : null}
      </Stack>
    </Alert>
  );
}

/**
 * What she has sent and too few guardians have confirmed, with the ways to finish or reverse it. A veto has its own alarm.
 *
 * @param props - `only` narrows the acts to those that the page is about
 */
export function PendingActs({ only }: { readonly only?: (act: PendingAct) => boolean }): React.JSX.Element | null {
  const { t } = useTranslation('later');
  const queries = useQueryClient();
  const { data: overview, isFetching } = useOverview();
  const task = useTask();
  const [chosen, setChosen] = useState<Remedy | null>(null);
  // Every act is stored while it is on its way, and is not worth a notice until its call has failed.
  const isSending = useIsTaskRunning() && !task.isRunning;
  const [isHidden, setHidden] = useState(false);
  if (isSending !== isHidden && (isSending || !isFetching)) setHidden(isSending);
  if (overview === undefined || isHidden) return null;
  const choose = (act: PendingAct, remedy: Remedy): void => {
    setChosen(remedy);
    void task.run(async (client, options) => {
      await perform(client, remedy, act, options);
      void queries.invalidateQueries();
    });
  };
  const wasAnswered = task.error instanceof RefusedError || task.error instanceof TooFewGuardiansError;
  const isRefused = chosen === 'resend' && wasAnswered && !isPendingError(task.error);
  const acts = overview.pendingActs.filter((act) => act.type !== 'veto' && (only?.(act) ?? true));
  return (
    <>
      {acts.map((act) => (
        <PendingCard
          key={act.actId}
          {...{ act, overview }}
          isBusy={task.isRunning}
          onChoose={(remedy) => choose(act, remedy)}
        />
      ))}
      {isRefused ? <Text fw={600}>{t('pending.refused')}</Text> : null}
      <ErrorNotice error={task.error} />
      {chosen === null || task.isRunning || task.error !== null || acts.length > 0 ? null : (
        <Alert color="ward" role="status" icon={<Icon name="check" />}>
          {t(chosen === 'resend' ? 'pending.confirmed' : 'pending.reversed')}
        </Alert>
      )}
    </>
  );
}
