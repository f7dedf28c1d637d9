import { Button, Checkbox, Group, Progress, Text } from '@mantine/core';
import { backupHealthResponse, type BackupHealthResponse } from '@wardkeep/protocol/internal';
import { ErrorNotice, Icon, Page, SectionCard, useFormat } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { Link } from 'react-router';
import { useAdminQuery, useMe } from '../../api/queries.js';
import { useAction } from '../../api/use-action.js';
import { Facts } from '../../shell/facts.js';
import { Loading } from '../../shell/loading.js';
import { HoldersCard } from './holders-card.js';
import { useGuardianName } from './use-guardian-name.js';

type Repair = BackupHealthResponse['repair'];

/** The state of this node's own data, and the scrub that verifies it. */
function ScrubCard(props: { readonly health: BackupHealthResponse; readonly isAdmin: boolean }): React.JSX.Element {
  const { t } = useTranslation();
  const format = useFormat();
  const start = useAction('scrub', backupHealthResponse, { refetch: ['backupHealth'] });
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
      <ErrorNotice error={start.error} />
      {props.isAdmin ? (
        <Group>
          <Button
            variant="default"
            leftSection={<Icon name="search" />}
            loading={start.isPending}
            onClick={() => start.mutate({})}
          >
            {t('health.scrub.start')}
          </Button>
        </Group>
      ) : null}
    </SectionCard>
  );
}

/** The refresh that this node proposes, and the choice to agree automatically. */
function RepairCard({ repair, isAdmin }: { readonly repair: Repair; readonly isAdmin: boolean }): React.JSX.Element {
  const { t } = useTranslation();
  const format = useFormat();
  const nameOf = useGuardianName();
  const agree = useAction('repair', backupHealthResponse, { refetch: ['backupHealth'] });
  const automate = useAction('setAutomaticRepair', backupHealthResponse, { refetch: ['backupHealth'] });
  const { stage, automaticAt, waitingFor, problem, isAutomatic } = repair;
  return (
    <SectionCard title={t('health.repair.title')}>
      <Text>{t(`health.repair.stage.${stage}`)}</Text>
      {stage === 'agreed' && waitingFor.length > 0 ? (
        <Text>{t('health.repair.waiting', { names: format.list(waitingFor.map(nameOf)) })}</Text>
      ) : null}
      {automaticAt === null ? null : <Text>{t('health.repair.automaticAt', { time: format.time(automaticAt) })}</Text>}
      {problem === null ? null : <ErrorNotice error={{ code: problem }} />}
      <ErrorNotice error={agree.error ?? automate.error} />
      {isAdmin && ['proposed', 'failed', 'ineffective'].includes(stage) ? (
        <Group>
          <Button leftSection={<Icon name="refresh" />} loading={agree.isPending} onClick={() => agree.mutate({})}>
            {t('health.repair.agree')}
          </Button>
        </Group>
      ) : null}
      {stage === 'running' ? (
        <Group>
          <Button component={Link} to="/renewal" variant="default">
            {t('health.repair.progress')}
          </Button>
        </Group>
      ) : null}
      <Checkbox
        label={t('health.repair.automatic')}
        description={t('health.repair.automaticText')}
        checked={isAutomatic}
        disabled={!isAdmin}
        onChange={(event) => automate.mutate({ body: { isAutomatic: event.currentTarget.checked } })}
      />
    </SectionCard>
  );
}

/** Backups by number of healthy holders, the scrub, and the refresh that restores missing shares. */
export default function HealthPage(): React.JSX.Element {
  const { t } = useTranslation();
  const isAdmin = useMe().data?.role === 'admin';
  const { data: health, error, isPending } = useAdminQuery('backupHealth', { everyMs: 2000 });
  return (
    <Page title={t('health.title')} text={t('health.text')}>
      <ErrorNotice error={error} />
      {isPending ? <Loading /> : null}
      {health === undefined ? null : (
        <>
          <HoldersCard replication={health.replication} />
          <RepairCard repair={health.repair} isAdmin={isAdmin} />
          <ScrubCard health={health} isAdmin={isAdmin} />
        </>
      )}
    </Page>
  );
}
