import { Alert, Button, Stack } from '@mantine/core';
import type { RehearsalResult } from '@wardkeep/client/internal';
import { Hint, Icon, Page } from '@wardkeep/ui';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Link, useParams } from 'react-router';
import { useOverview } from '../../device/use-overview.js';
import { useTask } from '../../device/use-task.js';
import { Absent } from '../../shell/absent.js';
import { Problem } from '../../shell/problem.js';
import { SecretInput } from '../../shell/secret-input.js';
import { Waiting } from '../../shell/waiting.js';
import { rehearsedAtKey } from '../enrolment/enrolled-identity.js';
import { TooFewNotice } from '../too-few-notice.js';

export default function RehearsalPage(): React.JSX.Element {
  const { t } = useTranslation(['app', 'later']);
  const params = useParams();
  const overview = useOverview();
  const task = useTask();
  const [memorable, setMemorable] = useState('');
  const [result, setResult] = useState<RehearsalResult | null>(null);
  if (overview.data === undefined) return overview.error === null ? <Waiting /> : <Problem error={overview.error} />;
  const backup = overview.data.backups.find((each) => each.backupId === params.backupId);
  const federation = overview.data.federations.find((each) => each.federationId === backup?.federationId);
  if (backup === undefined || backup.lock === 'name' || federation === undefined) return <Absent to="/backups" />;
  const { backupId, federationId } = backup;
  const submit = (event: React.SyntheticEvent): void => {
    event.preventDefault();
    setResult(null);
    void task.run(async (client, options) => {
      const tested = await client.rehearse({ backupId, federationId, memorable }, options);
      setMemorable('');
      setResult(tested);
      if (tested.outcome === 'right') localStorage.setItem(rehearsedAtKey(backupId), String(Date.now()));
    });
  };
  const back = (
    <Button size="lg" variant="default" component={Link} to="/backups">
      {t('shell.back')}
    </Button>
  );
  if (result?.outcome === 'right')
    return (
      <Page key="right" title={t('memoryTest.rightTitle')} text={t('memoryTest.rightText')}>
        {back}
      </Page>
    );
  return (
    <Page title={t('memoryTest.title')} text={t('memoryTest.text', { label: backup.label })}>
      {result === null ? null : (
        <Alert color="yellow" variant="light" icon={<Icon name="warning" />}>
          {t(`memoryTest.outcomes.${result.outcome}`, { left: result.guessesLeft })}
        </Alert>
      )}
      {task.error === null ? null : <TooFewNotice error={task.error} federation={federation} />}
      {result?.guessesLeft === 0 ? null : (
        <form onSubmit={submit}>
          <Stack gap="md">
            <SecretInput
              label={t('guess.label')}
              value={memorable}
              onChange={(event) => setMemorable(event.currentTarget.value)}
            />
            <Button size="lg" type="submit" loading={task.isRunning} disabled={memorable.trim() === ''}>
              {t('memoryTest.submit')}
            </Button>
          </Stack>
        </form>
      )}
      <Stack gap="sm">
        <Hint>{t('memoryTest.forgotHint')}</Hint>
        <Button size="lg" variant="light" component={Link} to={`/backups/${backupId}/change?forgot`}>
          {t('memoryTest.forgot')}
        </Button>
        {result?.outcome === 'used-up' ? (
          <Button size="lg" variant="light" component={Link} to={`/backups/${backupId}/change`}>
            {t('backups.change')}
          </Button>
        ) : null}
        {back}
      </Stack>
    </Page>
  );
}
