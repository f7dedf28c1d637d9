import { Badge, Button, Group, Stack, Text } from '@mantine/core';
import { type ConditionId, CONDITIONS, type ConditionView, outageCauseOf } from '@wardkeep/operator';
import { Icon, SectionCard, useFormat } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { Link } from 'react-router';
import { useAdminQuery, useFederation, useMe } from '../../api/queries.js';
import { Facts } from '../../shell/facts.js';
import { RepairAdvice } from '../backups/repair.js';
import { useGuardianName } from '../backups/use-guardian-name.js';
import { MustUpgrade } from '../federation/must-upgrade.js';
import { isRepairAgreed, type Problem } from './problems.js';

const SCREENS: Readonly<Record<string, { readonly action: string; readonly isForAdmins: boolean }>> = {
  '/federation': { action: 'conditions.actions.guardians', isForAdmins: false },
  '/renewal': { action: 'reshare.look', isForAdmins: false },
  '/backup-health': { action: 'conditions.actions.backups', isForAdmins: false },
  '/cases?show=waiting': { action: 'conditions.actions.cases', isForAdmins: false },
  '/share-files': { action: 'conditions.actions.shareFiles', isForAdmins: true },
  '/drill': { action: 'copies.drill.title', isForAdmins: true },
  '/mail': { action: 'conditions.actions.notifications', isForAdmins: true },
};
const COLORS = { critical: 'red', warning: 'orange', clearing: 'gray' } as const;

function ConditionFacts({ id, since, guardians, count, at }: ConditionView): React.JSX.Element {
  const { t } = useTranslation();
  const format = useFormat();
  const nameOf = useGuardianName();
  const facts: [string, string][] = [['since', format.time(since)]];
  if (guardians.length > 0) facts.push(['guardians', format.list(guardians.map(nameOf))]);
  if (count !== null)
    facts.push([
      id === 'disk-space' ? 'free' : 'affected',
      id === 'disk-space' ? format.bytes(count) : format.number(count),
    ]);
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
      <Button component={Link} to={path} rightSection={<Icon name="next" />}>
        {t(screen.action)}
      </Button>
    </Group>
  );
}

function OutageAdvice(props: {
  readonly worst: ConditionView;
  readonly isEnrolmentStopped: boolean;
}): React.JSX.Element {
  const { t } = useTranslation();
  const format = useFormat();
  const { id, guardians, unavailable = [], since } = props.worst;
  return (
    <>
      <Text>
        {t(`conditions.outage.${id === 'quorum-lost' || id === 'quorum-at-risk' ? id : 'spare'}`)}{' '}
        {props.isEnrolmentStopped ? t('conditions.outage.enrolment') : null}
      </Text>
      {guardians.length === 0 ? <Text>{t('conditions.outage.ownText')}</Text> : null}
      {unavailable.map(({ index, name, contact, problem }) => (
        <div key={index} style={{ overflowWrap: 'anywhere' }}>
          <Text>{t(`conditions.causes.${outageCauseOf(problem)}`, { name })}</Text>
          <Text fw={650}>{t('conditions.outage.contact', { name, contact })}</Text>
        </div>
      ))}
      {unavailable.filter(({ problem }) => outageCauseOf(problem) === 'unreachable').length > 1 ? (
        <Text>{t('conditions.outage.network')}</Text>
      ) : null}
      <Facts facts={[[t('conditions.facts.since'), format.time(since)]]} />
      <ScreenLink id={id} />
    </>
  );
}

/** The condition lists everyone whose release differs, also those who are ahead. */
function GuardiansBehind(): React.JSX.Element {
  return (
    <>
      {useFederation().data?.peers.map((peer) => (
        <MustUpgrade key={peer.index} peer={peer} />
      ))}
    </>
  );
}

function Advice({ kind, state, conditions }: Problem): React.JSX.Element {
  const { t } = useTranslation();
  const [worst] = conditions;
  if (state === 'clearing') return <Text>{t('conditions.clearing')}</Text>;
  if (kind === 'repair' || worst === undefined) return <RepairAdvice />;
  if (kind === 'outage')
    return <OutageAdvice worst={worst} isEnrolmentStopped={conditions.some(({ id }) => id === 'enrolment-stopped')} />;
  return (
    <>
      <Text>{t(`conditions.list.${worst.id}.remedy`)}</Text>
      {kind === 'version-skew' ? <GuardiansBehind /> : null}
      <ConditionFacts {...worst} />
      <ScreenLink id={worst.id} />
    </>
  );
}

function useTitle({ kind, conditions: [worst] }: Problem): string {
  const { t } = useTranslation();
  const repair = useAdminQuery('backupHealth').data?.repair;
  if (kind === 'repair' && isRepairAgreed(repair)) return t('health.repair.agreedTitle');
  if (kind !== 'outage') return t(`conditions.list.${worst?.id ?? 'under-replicated-backups'}.summary`);
  const count = worst?.guardians.length ?? 0;
  return count === 0 ? t('conditions.outage.own') : t('conditions.outage.title', { count });
}

/** The problem to act on now. */
export function ProblemCard({ problem }: { readonly problem: Problem }): React.JSX.Element {
  const { t } = useTranslation();
  const { state, isPending } = problem;
  return (
    <SectionCard
      title={useTitle(problem)}
      text={isPending ? t('conditions.pendingText') : undefined}
      aside={<Badge color={COLORS[state]}>{t(`conditions.state.${state}`)}</Badge>}
    >
      <Advice {...problem} />
    </SectionCard>
  );
}

/** A problem that can wait for the first, folded to one line. */
export function ProblemLine({ problem }: { readonly problem: Problem }): React.JSX.Element {
  const { t } = useTranslation();
  return (
    <details className="ward-details">
      <summary>
        {useTitle(problem)}{' '}
        <Badge component="span" color={COLORS[problem.state]}>
          {t(`conditions.state.${problem.state}`)}
        </Badge>
      </summary>
      <Stack mt="sm">
        <Advice {...problem} />
      </Stack>
    </details>
  );
}
