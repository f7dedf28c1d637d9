import { Alert, Badge, Button, Group, Text, Title } from '@mantine/core';
import { type ConditionId, CONDITIONS, type ConditionView } from '@wardkeep/protocol/internal';
import { ErrorNotice, Icon, Page, SectionCard, useFormat } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { Link } from 'react-router';
import { useConditions, useMe } from '../../api/queries.js';
import { Facts } from '../../shell/facts.js';
import { Loading } from '../../shell/loading.js';
import { useGuardianName } from '../backups/use-guardian-name.js';

const SCREENS: Readonly<Record<string, { readonly title: string; readonly isForAdmins: boolean }>> = {
  '/federation': { title: 'federation.title', isForAdmins: false },
  '/renewal': { title: 'reshare.title', isForAdmins: false },
  '/backup-health': { title: 'health.title', isForAdmins: false },
  '/share-files': { title: 'shareFiles.title', isForAdmins: true },
  '/mail': { title: 'mail.title', isForAdmins: true },
};
const COUNT_LABELS: Partial<Record<ConditionId, string>> = {
  'quorum-lost': 'available',
  'quorum-at-risk': 'available',
  'disk-space': 'free',
};
const COLORS = { critical: 'red', warning: 'orange', clearing: 'gray' } as const;

function ConditionFacts({ id, since, guardians, count, at }: ConditionView): React.JSX.Element {
  const { t } = useTranslation();
  const format = useFormat();
  const nameOf = useGuardianName();
  const facts: [string, string][] = [['since', format.time(since)]];
  if (guardians.length > 0) facts.push(['guardians', format.list(guardians.map(nameOf))]);
  if (count !== null)
    facts.push([COUNT_LABELS[id] ?? 'affected', id === 'disk-space' ? format.bytes(count) : format.number(count)]);
  if (at !== null) facts.push([id === 'certificate-expiry' ? 'expires' : 'lastFile', format.time(at)]);
  return <Facts facts={facts.map(([label, value]) => [t(`conditions.facts.${label}`), value])} />;
}

function ScreenLink({ id }: { readonly id: ConditionId }): React.JSX.Element | null {
  const { t } = useTranslation();
  const isAdmin = useMe().data?.role === 'admin';
  const path = CONDITIONS[id].screen ?? '';
  const screen = SCREENS[path];
  if (screen === undefined) return null;
  if (screen.isForAdmins && !isAdmin) return <Text size="sm">{t('conditions.needsAdmin')}</Text>;
  return (
    <Group>
      <Button component={Link} to={path} variant="default" rightSection={<Icon name="next" />}>
        {t(screen.title)}
      </Button>
    </Group>
  );
}

function ConditionCard(props: { readonly condition: ConditionView; readonly isPending?: boolean }): React.JSX.Element {
  const { t } = useTranslation();
  const { condition, isPending = false } = props;
  const { id, isClearing } = condition;
  const state = isClearing ? 'clearing' : condition.severity;
  return (
    <SectionCard
      title={t(`conditions.list.${id}.summary`)}
      order={isPending ? 3 : 2}
      aside={isPending ? null : <Badge color={COLORS[state]}>{t(`conditions.state.${state}`)}</Badge>}
    >
      {isClearing ? (
        <Text>{t('conditions.clearing')}</Text>
      ) : (
        <>
          <Text>{t(`conditions.list.${id}.remedy`)}</Text>
          <ConditionFacts {...condition} />
          <ScreenLink id={id} />
        </>
      )}
    </SectionCard>
  );
}

/** The raised health conditions with their remedies, then those that are still within their hold-down. */
export default function ConditionsPage(): React.JSX.Element {
  const { t } = useTranslation();
  const { data, error, isPending } = useConditions(5000);
  const { raised = [], pending = [] } = data ?? {};
  return (
    <Page title={t('conditions.title')} text={t('conditions.text')}>
      <ErrorNotice error={error} />
      {isPending ? <Loading /> : null}
      {error === null && !isPending && raised.length + pending.length === 0 ? (
        <Alert color="ward" role="status" icon={<Icon name="check" />} title={t('conditions.none')} />
      ) : null}
      {raised.map((condition) => (
        <ConditionCard key={condition.id} condition={condition} />
      ))}
      {pending.length === 0 ? null : (
        <div>
          <Title order={2}>{t('conditions.pendingTitle')}</Title>
          <Text c="dimmed" size="sm">
            {t('conditions.pendingText')}
          </Text>
        </div>
      )}
      {pending.map((condition) => (
        <ConditionCard key={condition.id} condition={condition} isPending />
      ))}
      <Text c="dimmed" size="sm">
        {t('conditions.alerts')}
      </Text>
    </Page>
  );
}
