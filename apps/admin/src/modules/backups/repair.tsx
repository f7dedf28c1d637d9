import { Button, Checkbox, Group, Progress, Text } from '@mantine/core';
import type { BackupHealthResponse } from '@wardkeep/operator';
import { ErrorNotice, Icon, SectionCard, useFormat } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { Link } from 'react-router';
import { useAdminQuery, useMe } from '../../api/queries.js';
import { useAction } from '../../api/use-action.js';
import { Facts } from '../../shell/facts.js';
import { Gaps } from './holders-card.js';
import { useGuardianName } from './use-guardian-name.js';
import { MaySwitchHint } from '../federation/suite-notices.js';

type Repair = BackupHealthResponse['repair'];

function ScrubButton({ variant }: { readonly variant: 'default' | 'filled' }): React.JSX.Element {
  const { t } = useTranslation();
  const start = useAction('scrub', { refetch: ['backupHealth'] });
  return (
    <>
      <ErrorNotice error={start.error} />
      <Group>
        <Button
          variant={variant}
          leftSection={<Icon name="search" />}
          loading={start.isPending}
          onClick={() => start.mutate({})}
        >
          {t('health.scrub.start')}
        </Button>
      </Group>
    </>
  );
}

function AutomaticRepair(props: { readonly isAutomatic: boolean; readonly isAdmin: boolean }): React.JSX.Element {
  const { t } = useTranslation();
  const automate = useAction('setAutomaticRepair', { refetch: ['backupHealth'] });
  return (
    <>
      <ErrorNotice error={automate.error} />
      <Checkbox
        label={t('health.repair.automatic')}
        description={t('health.repair.automaticText')}
        checked={props.isAutomatic}
        disabled={!props.isAdmin}
        onChange={(event) => automate.mutate({ body: { isAutomatic: event.currentTarget.checked } })}
      />
      <MaySwitchHint />
    </>
  );
}

/** The state of this node's own data, and the scrub that verifies it. */
export function ScrubCard(props: { readonly health: BackupHealthResponse }): React.JSX.Element {
  const { t } = useTranslation();
  const format = useFormat();
  const isAdmin = useMe().data?.role === 'admin';
  const { scrub, isChecking, damaged, incompleteRecords } = props.health;
  const finishedAt = scrub?.finishedAt ?? null;
  const counts = { checked: format.number(scrub?.checked ?? 0), total: format.number(scrub?.total ?? 0) };
  return (
    <SectionCard title={t('health.scrub.title')} text={t('health.scrub.text')}>
      {scrub === null ? <Text>{t('health.scrub.never')}</Text> : null}
      {scrub !== null && finishedAt === null ? (
        <>
          <Text>{t('health.scrub.running', counts)}</Text>
          <Progress
            value={Math.round((100 * scrub.checked) / Math.max(1, scrub.total))}
            size="lg"
            aria-label={t('health.scrub.title')}
          />
        </>
      ) : null}
      {finishedAt === null ? null : (
        <Text>{t('health.scrub.finished', { ...counts, time: format.time(finishedAt) })}</Text>
      )}
      {finishedAt !== null && isChecking ? <Text>{t('health.scrub.comparing')}</Text> : null}
      <Facts
        facts={[
          [t('health.scrub.found'), format.number(scrub?.found ?? 0)],
          [t('health.scrub.damagedBackups'), format.number(damaged.backups)],
          [t('health.scrub.damagedEvidence'), format.number(damaged.evidence)],
          [t('health.scrub.incomplete'), format.number(incompleteRecords)],
        ]}
      />
      {incompleteRecords === 0 ? null : <Text size="sm">{t('health.scrub.incompleteText')}</Text>}
      {isAdmin ? <ScrubButton variant="default" /> : null}
      <AutomaticRepair isAutomatic={props.health.repair.isAutomatic} isAdmin={isAdmin} />
    </SectionCard>
  );
}

function RepairAction({ stage }: Pick<Repair, 'stage'>): React.JSX.Element | null {
  const { t } = useTranslation();
  const isAdmin = useMe().data?.role === 'admin';
  const agree = useAction('repair', { refetch: ['backupHealth'] });
  if (stage === 'agreed') return null;
  if (stage === 'running') {
    return (
      <Group>
        <Button component={Link} to="/renewal">
          {t('health.repair.progress')}
        </Button>
      </Group>
    );
  }
  if (!isAdmin) return <Text size="sm">{t('conditions.needsAdmin')}</Text>;
  if (stage === 'none') return <ScrubButton variant="filled" />;
  return (
    <>
      <MaySwitchHint />
      <ErrorNotice error={agree.error} />
      <Group>
        <Button leftSection={<Icon name="refresh" />} loading={agree.isPending} onClick={() => agree.mutate({})}>
          {t('health.repair.agree')}
        </Button>
      </Group>
    </>
  );
}

function RepairStage({ stage, automaticAt, waitingFor, agreedBy, problem }: Repair): React.JSX.Element {
  const { t } = useTranslation();
  const format = useFormat();
  const nameOf = useGuardianName();
  const isAwaited = agreedBy.length > 0 && stage !== 'agreed' && stage !== 'running';
  return (
    <>
      {isAwaited ? (
        <Text fw={650}>
          {t('health.repair.asked', { count: agreedBy.length, names: format.list(agreedBy.map(nameOf)) })}
        </Text>
      ) : null}
      <Text>{t(`health.repair.stage.${stage}`)}</Text>
      {stage === 'agreed' && waitingFor.length > 0 ? (
        <Text>{t('health.repair.waiting', { names: format.list(waitingFor.map(nameOf)) })}</Text>
      ) : null}
      {automaticAt === null ? null : <Text>{t('health.repair.automaticAt', { time: format.time(automaticAt) })}</Text>}
      {problem === null ? null : <ErrorNotice error={{ code: problem }} />}
    </>
  );
}

/** What is missing or damaged, who waits for whom, and the operator's next step. */
export function RepairAdvice(): React.JSX.Element | null {
  const { t } = useTranslation();
  const health = useAdminQuery('backupHealth').data;
  if (health === undefined) return null;
  const { repair, replication, damaged, isChecking } = health;
  return (
    <>
      {damaged.backups + damaged.evidence === 0 ? null : <Text>{t('conditions.list.damaged-backups.remedy')}</Text>}
      {replication === null ? null : <Gaps view={replication} />}
      <RepairStage {...repair} />
      {isChecking ? <Text role="status">{t('health.repair.checking')}</Text> : null}
      <RepairAction stage={repair.stage} />
    </>
  );
}
