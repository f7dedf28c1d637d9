import { Alert, Button, Stack, Textarea } from '@mantine/core';
import type { SecretPhraseMatch } from '@wardkeep/client/internal';
import { AS_TYPED, Icon, Page, useFormat } from '@wardkeep/ui';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Link, Navigate, useParams } from 'react-router';
import { useTask } from '../../device/use-task.js';
import { Problem } from '../../shell/problem.js';
import { OwnPlans } from './own-plans.js';
import { testOnItems } from './phrase-draft.js';
import { findPlan, type InheritancePlan } from './plans.js';
import { usePlanName } from './use-plan-name.js';

function TestPhrase({ plan }: { readonly plan: InheritancePlan }): React.JSX.Element {
  const { t } = useTranslation(['app', 'later']);
  const format = useFormat();
  const name = usePlanName()(plan);
  const task = useTask();
  const [phrase, setPhrase] = useState('');
  const [results, setResults] = useState<readonly SecretPhraseMatch[]>([]);
  const submit = (event: React.SyntheticEvent): void => {
    event.preventDefault();
    setResults([]);
    void task.run(async (client, options) => setResults(await testOnItems(client, plan.items, phrase, options)));
  };
  const itemsWith = (result: SecretPhraseMatch) =>
    plan.items.filter((_, at) => results[at] === result).map(({ backup }) => backup);
  return (
    <Page title={t('phrase.test.title')} text={t('phrase.test.text', { name })}>
      <form onSubmit={submit}>
        <Stack gap="md">
          <Textarea
            {...AS_TYPED}
            autoComplete="off"
            autosize
            minRows={2}
            label={t('phrase.label')}
            value={phrase}
            readOnly={task.isRunning}
            onChange={(event) => {
              setPhrase(event.currentTarget.value);
              setResults([]);
            }}
          />
          <Button size="lg" type="submit" loading={task.isRunning} disabled={phrase.trim() === ''}>
            {t('phrase.test.submit')}
          </Button>
        </Stack>
      </form>
      {task.error === null ? null : <Problem error={task.error} />}
      {[...new Set(results)].map((result) => (
        <Alert
          key={result}
          variant="light"
          color={result === 'match' ? 'ward' : 'yellow'}
          icon={<Icon name={result === 'match' ? 'check' : 'warning'} />}
        >
          {t(`phrase.test.${result}`, { labels: format.list(itemsWith(result).map(({ label }) => label)) })}
        </Alert>
      ))}
      {[...itemsWith('mismatch'), ...itemsWith('unknown')].map(({ backupId, label }) => (
        <Button key={backupId} variant="light" component={Link} to={`/backups/${backupId}/change`}>
          {t('phrase.test.renew', { label })}
        </Button>
      ))}
      <Button size="lg" variant="default" component={Link} to="/inheritance">
        {t('shell.back')}
      </Button>
    </Page>
  );
}

/** Tests a secret phrase on every item of the plan in the route. */
export default function TestPhrasePage(): React.JSX.Element {
  const { backupId } = useParams();
  return (
    <OwnPlans>
      {({ plans }) => {
        const plan = findPlan(plans, backupId);
        return plan?.unlock === 'phrase' ? <TestPhrase plan={plan} /> : <Navigate replace to="/inheritance" />;
      }}
    </OwnPlans>
  );
}
