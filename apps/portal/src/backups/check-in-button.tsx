import { Alert, Button, Stack } from '@mantine/core';
import { useQueryClient } from '@tanstack/react-query';
import type { CheckUpResult } from '@wardkeep/client/internal';
import type { BackupOverview, FederationView } from '@wardkeep/client/browser';
import { errorCode, Hint, Icon, useFormat, useNow } from '@wardkeep/ui';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useTask } from '../device/use-task.js';
import { silenceOver } from '../inheritance/plan/silence.js';
import { findEnrolledIdentity } from './enrolment/enrolled-identity.js';
import { othersOfSameOwner } from './same-owner.js';
import { TooFewNotice } from './too-few-notice.js';

interface CheckInButtonProps {
  readonly backup: Pick<BackupOverview, 'backupId' | 'heirs' | 'signedAt'>;
  readonly federation: FederationView;
  /** Death notices that guardians have received about the owner. */
  readonly deaths?: CheckUpResult['deaths'];
}

/** Sends a sign of life, and shows the last one and how much of the silence period has passed. */
export function CheckInButton({ backup, federation, deaths = [] }: CheckInButtonProps): React.JSX.Element {
  const { t } = useTranslation('later');
  const now = useNow(60_000);
  const format = useFormat();
  const queries = useQueryClient();
  const task = useTask();
  const [at, setAt] = useState<number | null>(null);
  const checkIn = (): void => {
    void task.run(async (client, options) => {
      const result = await client.checkIn(backup.backupId, federation.federationId, options);
      setAt(result.at);
      // Guardians count it for all this owner's items.
      void queries.invalidateQueries({ queryKey: ['check-up', federation.federationId] });
      // The device measures silence per backup, and would still ask for a check-in on the others.
      const backups = (await client.overview()).backups.filter((each) => each.federationId === federation.federationId);
      for (const { backupId } of othersOfSameOwner(backup.backupId, backups, findEnrolledIdentity, now)) {
        await client.checkIn(backupId, federation.federationId, options).catch((error: unknown) => {
          // Another device has taken this one over, which its own card reports.
          if (errorCode(error) !== 'OWNER_KEY_REPLACED') throw error;
        });
      }
    });
  };
  const over = silenceOver(backup, now);
  const death = deaths.find(({ backupId, isAnswered }) => backupId === backup.backupId && !isAnswered);
  const asked = format.duration((backup.heirs?.silenceSeconds ?? 0) * 1000);
  return (
    <Stack gap="sm" align="flex-start">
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
      {at === null ? <Hint>{t('family.silence.last', { when: format.time(backup.signedAt) })}</Hint> : null}
      {task.error === null && at !== null ? (
        <Alert color="ward" role="status" icon={<Icon name="check" />}>
          {t('backups.checkedIn', { when: format.time(at) })}
        </Alert>
      ) : null}
      {task.error === null ? null : <TooFewNotice error={task.error} federation={federation} />}
    </Stack>
  );
}
