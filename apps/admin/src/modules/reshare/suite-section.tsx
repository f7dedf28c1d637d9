import { Button, Text } from '@mantine/core';
import type { ConfigView } from '@wardkeep/operator';
import { ErrorNotice, Hint, SectionCard, useFormat } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { useNavigate } from 'react-router';
import { useAdminQuery } from '../../api/queries.js';
import { useAction } from '../../api/use-action.js';
import { Facts } from '../../shell/facts.js';
import { findSelf } from '../federation/find-self.js';
import { isUnderWay } from './reshare-progress.js';

interface Props {
  readonly config: ConfigView;
  readonly isAdmin: boolean;
}

function SwitchSuite({ isAdmin }: Pick<Props, 'isAdmin'>): React.JSX.Element {
  const { t } = useTranslation();
  const navigate = useNavigate();
  const running = useAdminQuery('reshares').data?.reshares.find(isUnderWay);
  const propose = useAction('proposeReshare', {
    refetch: ['reshares'],
    done: t('reshare.proposed'),
    onDone: () => void navigate('/renewal'),
  });
  if (running !== undefined) return <Text>{t(running.switchesSuite ? 'suite.switching' : 'suite.busy')}</Text>;
  if (!isAdmin) return <Text>{t('reshare.onlyAdmin')}</Text>;
  return (
    <>
      <Text>
        {t('suite.ready')} {t('suite.permanent')}
      </Text>
      <ErrorNotice error={propose.error} />
      <div>
        <Button
          size="sm"
          loading={propose.isPending}
          onClick={() => propose.mutate({ body: { reason: 'routine', requireSuite2: true } })}
        >
          {t('suite.switch')}
        </Button>
      </div>
    </>
  );
}

/** The federation's suite, the number of backups in each, and the switch. */
export function SuiteSection(props: Props): React.JSX.Element {
  const { t } = useTranslation();
  const format = useFormat();
  const { data: usage, error } = useAdminQuery('members');
  const hasSuite2 = props.config.suite === 'wardkeep-2';
  return (
    <SectionCard title={t('suite.title')} text={t(hasSuite2 ? 'suite.on' : 'suite.off')}>
      <ErrorNotice error={error} />
      {usage === undefined ? null : (
        <Facts
          facts={[
            [t('suite.without'), format.number(usage.backups - usage.suite2Backups)],
            [t('suite.with'), format.number(usage.suite2Backups)],
          ]}
        />
      )}
      {hasSuite2 || findSelf(props.config) === undefined ? null : <SwitchSuite isAdmin={props.isAdmin} />}
      <Hint>{t('suite.limits')}</Hint>
    </SectionCard>
  );
}
