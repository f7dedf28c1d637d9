import { Anchor, Stack, Text } from '@mantine/core';
import type { SurvivalResponse } from '@wardkeep/operator';
import { ErrorNotice, Page, SectionCard } from '@wardkeep/ui';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { Link, useLocation } from 'react-router';
import { useAdminQuery, useConditions, useFederation, useMe, useOutlook } from '../../api/queries.js';
import { Loading } from '../../shell/loading.js';
import { RestoreChecklist } from '../after-restore/restore-checklist.js';
import { HoldersCard } from '../backups/holders-card.js';
import { ScrubCard } from '../backups/repair.js';
import { isOutOfService } from '../federation/find-self.js';
import { InactiveNotice } from '../federation/inactive-notice.js';
import { KeptCopy } from '../share-files/kept-copy.js';
import { NewerFilesNotice } from '../survival/newer-files-notice.js';
import { OldFilesCard } from '../survival/old-files-card.js';
import { SoftwareCard } from '../survival/software-card.js';
import { SurvivalCard } from '../survival/survival-card.js';
import { UndeletedNotice } from '../survival/trash-notice.js';
import { HomeCard } from './home-card.js';
import { ProblemCard, ProblemLine } from './problem-card.js';
import { isOnChecklist, listProblems, type Problem } from './problems.js';
import { RecoveryAnswer } from './recovery-answer.js';
import { ShortfallNotices } from './shortfall-notices.js';
import { UsageCards, UsageSummary } from './usage-cards.js';

/** Folded, unless the page was opened at the section's own path. */
function Section(props: {
  readonly path: string;
  readonly title: string;
  readonly children: ReactNode;
}): React.JSX.Element {
  return (
    <details className="ward-details" open={useLocation().pathname === props.path}>
      <summary>{props.title}</summary>
      <Stack mt="md">{props.children}</Stack>
    </details>
  );
}

function ShareFileSummary(): React.JSX.Element {
  const { t } = useTranslation();
  const isAdmin = useMe().data?.role === 'admin';
  const { data: files, error } = useAdminQuery('shareFiles');
  if (files === undefined) return <ErrorNotice error={error} />;
  return (
    <Text>
      <KeptCopy files={files} />{' '}
      {isAdmin ? (
        <Anchor component={Link} to="/share-files" underline="always">
          {t('shareFiles.title')}
        </Anchor>
      ) : null}
    </Text>
  );
}

function Problems({ problems: [first, ...others] }: { readonly problems: readonly Problem[] }): React.JSX.Element {
  const { t } = useTranslation();
  return (
    <>
      {first === undefined ? null : <ProblemCard key={first.kind} problem={first} />}
      {others.length === 0 ? null : (
        <SectionCard title={t('conditions.others')}>
          {others.map((problem) => (
            <ProblemLine key={problem.kind} problem={problem} />
          ))}
        </SectionCard>
      )}
    </>
  );
}

/** A guardian that has left sees its old files with its instruction instead. */
function CopiesOutlook({ survival }: { readonly survival: SurvivalResponse | undefined }): React.JSX.Element | null {
  if (survival === undefined) return null;
  const { answer, oldFiles, leaving, checkedAt } = survival;
  return (
    <>
      {leaving === null ? <UndeletedNotice /> : null}
      {leaving === null ? <NewerFilesNotice /> : null}
      {oldFiles === null || leaving !== null ? null : <OldFilesCard files={oldFiles} />}
      {answer === null ? null : <SurvivalCard answer={answer} now={checkedAt} />}
      {leaving === null || leaving.step === 'keep-running' ? <SoftwareCard {...survival} /> : null}
    </>
  );
}

/** Counting is slow on a large node, so it keeps pace with the other findings only while backups are missing. */
function useMembers() {
  const missing = useAdminQuery('members', { isWanted: false }).data?.missing ?? 0;
  return useAdminQuery('members', { everyMs: missing > 0 ? 5000 : 30_000 });
}

/** Whether an owner can recover, what is wrong and what to do next; then the backups and share file, with their figures folded. */
export default function HealthPage(): React.JSX.Element {
  const { t } = useTranslation();
  const federation = useFederation(10_000);
  const status = federation.data;
  const isOut = isOutOfService(status);
  const conditions = useConditions(5000);
  const health = useAdminQuery('backupHealth', { everyMs: 5000 });
  const members = useMembers();
  const survival = useAdminQuery('survival', { everyMs: 5000 });
  const answer = useOutlook(5000);
  const outlook = answer.data?.outlook ?? null;
  const steps = outlook?.checklist ?? null;
  const queries = [federation, answer, conditions, health, members, survival];
  const problems = listProblems(
    conditions.data ?? { raised: [], pending: [] },
    health.data?.repair,
    members.data?.missing,
  ).filter(({ kind }) => (!isOut || kind !== 'repair') && !isOnChecklist(kind, steps ?? []));
  const isFine =
    status?.acting === true && steps === null && problems.length === 0 && queries.every(({ isSuccess }) => isSuccess);
  const home = isOut ? null : (status?.homeCheck ?? null);
  const usage = status?.sealed === true && !isOut ? members.data : undefined;
  return (
    <Page title={t('conditions.title')}>
      <ErrorNotice error={queries.find(({ isError }) => isError)?.error ?? null} />
      {/* An answer that could not be renewed is withdrawn. */}
      {outlook === null || answer.isError ? null : <RecoveryAnswer outlook={outlook} isFine={isFine} />}
      {status === undefined ? null : <InactiveNotice status={status} />}
      {status === undefined || outlook === null || steps === null ? null : (
        <RestoreChecklist status={status} outlook={outlook} steps={steps} />
      )}
      <Problems problems={problems.filter(({ kind }) => kind !== 'old-share-files' && kind !== 'newer-share-files')} />
      {outlook === null || answer.isError ? null : <ShortfallNotices shortfalls={outlook.shortfalls} />}
      <CopiesOutlook survival={survival.data} />
      {queries.some(({ isPending }) => isPending) ? <Loading /> : null}
      {isOut ? null : (
        <SectionCard title={t('members.kept')}>
          {usage === undefined ? null : <UsageSummary members={usage} />}
          <ShareFileSummary />
        </SectionCard>
      )}
      {home === null ? null : <HomeCard home={home} />}
      {usage === undefined || health.data === undefined ? null : (
        <>
          <Section path="/backup-health" title={t('health.title')}>
            <HoldersCard health={health.data} />
            <ScrubCard health={health.data} />
          </Section>
          <Section path="/usage" title={t('members.title')}>
            <UsageCards members={usage} />
          </Section>
        </>
      )}
    </Page>
  );
}
