import { Alert, Button, Stack } from '@mantine/core';
import { useQueryClient } from '@tanstack/react-query';
import { type CheckUpResult, silenceOver } from '@wardkeep/client/internal';
import type { BackupOverview, FederationView } from '@wardkeep/client/browser';
import { Hint, Icon, useFormat, useNow } from '@wardkeep/ui';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useOverview } from '../device/use-overview.js';
import { useTask } from '../device/use-task.js';
import { withOwnerName } from './enrolment/enrolled-identity.js';
import { lastActivity } from './group-by-owner.js';
import { TooFewNotice } from './too-few-notice.js';

interface CheckInButtonProps {
  /** One person's, and at least one. */
  readonly backups: readonly BackupOverview[];
  readonly federation: FederationView;
  /** Death notices that guardians have received about the owner. */
  readonly deaths?: CheckUpResult['deaths'];
  /** Says what the button does, where no heading does. */
  readonly text?: string;
}

/** Sends a sign of life, and shows the last one and how much of the silence period has passed. */
export function CheckInButton({ backups, federation, deaths = [], text }: CheckInButtonProps): React.JSX.Element {
  const { t } = useTranslation('later');
  const now = useNow(60_000);
  const format = useFormat();
  const queries = useQueryClient();
  const all = useOverview().data?.backups ?? [];
  const task = useTask();
  const [at, setAt] = useState<number | null>(null);
  const ids = backups.map(({ backupId }) => backupId);
  const checkIn = (): void => {
    void task.run(async (client, options) => {
      setAt((await client.checkInForOwner(ids, federation.federationId, options)).at);
      void queries.invalidateQueries({ queryKey: ['check-up', federation.federationId] });
    });
  };
  const [mostUrgent] = backups.toSorted((a, b) => (silenceOver(b, now) ?? 0) - (silenceOver(a, now) ?? 0));
  const over = mostUrgent === undefined ? null : silenceOver(mostUrgent, now);
  const asked = format.duration((mostUrgent?.heirs?.silenceSeconds ?? 0) * 1000);
  const signedAt = lastActivity(backups.map(withOwnerName), all.map(withOwnerName), now);
  const death = deaths.find(({ backupId, isAnswered }) => ids.some((id) => id === backupId) && !isAnswered);
  return (
    <Stack gap="xs">
      {death === undefined || at !== null ? null : (
        <Alert color="red" variant="light" role="alert" icon={<Icon name="warning" />} title={t('family.heard.title')}>
          {t(death.answerBy > now ? 'family.heard.text' : 'family.heard.late', { when: format.date(death.answerBy) })}
        </Alert>
      )}
      {over === null ? null : (
        <Alert color={over >= 95 ? 'red' : 'yellow'} variant="light" icon={<Icon name="clock" />}>
          {over === 100 ? t('family.silence.over', { asked }) : t('family.silence.part', { asked, percent: over })}
        </Alert>
      )}
      <Button variant="light" loading={task.isRunning} onClick={checkIn}>
        {t('backups.checkIn')}
      </Button>
      {at === null ? (
        <Hint>
          {text} {t('family.silence.last', { when: format.time(signedAt) })}
        </Hint>
      ) : null}
      {task.error === null && at !== null ? (
        <Alert color="ward" role="status" icon={<Icon name="check" />}>
          {t('backups.checkedIn', { when: format.time(at) })}
        </Alert>
      ) : null}
      {task.error === null ? null : <TooFewNotice error={task.error} federation={federation} onAnswered={checkIn} />}
    </Stack>
  );
}
