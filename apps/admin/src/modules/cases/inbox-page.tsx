import { Box, Button, Chip, Group, Modal, Stack, Text, TextInput, UnstyledButton } from '@mantine/core';
import type { CaseSummary } from '@wardkeep/operator';
import { CopyText, EmptyState, ErrorNotice, Icon, Page, SectionCard, useFormat, useNow } from '@wardkeep/ui';
import { useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Link, useSearchParams } from 'react-router';
import { useFederation, useMe } from '../../api/queries.js';
import { useAction } from '../../api/use-action.js';
import { Loading } from '../../shell/loading.js';
import { isOutOfService } from '../federation/find-self.js';
import { arrangeCases, type ColumnName, COLUMNS, NEWEST_FIRST, type Sorting } from './arrange-cases.js';
import { NoticesButton } from './case-notices.js';
import { OwnerCalls } from './owner-calls.js';
import { StatusBadges } from './status-badge.js';
import { countOf, type FilterName, FILTERS, useCases } from './use-cases.js';
import { caseName } from './readable-name.js';

const isFilter = (text: string | null): text is FilterName => text !== null && Object.hasOwn(FILTERS, text);

function CaseRow({ summary, now }: { readonly summary: CaseSummary; readonly now: number }): React.JSX.Element {
  const { t } = useTranslation();
  const format = useFormat();
  const { stage, tasks } = summary.progress;
  // An owner can require more approvals than the quorum.
  const isShort = summary.approvals >= summary.approvalsNeeded && (stage === 'voting' || summary.needsVote);
  return (
    <tr data-urgent={tasks.length > 0}>
      <td>
        <Link to={`/cases/${summary.claimId}`}>{caseName(summary) ?? t('case.nameUnreadable')}</Link>
        <Text component="span" display="block" size="sm" c="dimmed" mt={4} translate="no">
          {summary.words.join(' ')}
        </Text>
        {summary.lastNote === null ? null : (
          <Text component="span" size="sm" mt={4} lineClamp={2}>
            {summary.lastNote}
          </Text>
        )}
      </td>
      <td>
        <StatusBadges summary={summary} />
      </td>
      <td data-label={t('inbox.columns.opened')}>{format.relative(Math.min(summary.openedAt, now), now)}</td>
      <td data-label={t('inbox.columns.approvals')}>
        {isShort
          ? t('inbox.moreNeeded', { count: summary.approvals })
          : t('case.of', { count: summary.approvals, needed: summary.approvalsNeeded })}
        {summary.ownDecision === null ? '' : ` · ${t(`inbox.own.${summary.ownDecision}`)}`}
      </td>
      <td data-label={t('inbox.columns.assignee')}>{summary.assignedTo ?? '–'}</td>
    </tr>
  );
}

/** A sortable table, shown as cards on phones. */
function InboxTable(props: {
  readonly cases: readonly CaseSummary[];
  readonly sorting: Sorting;
  readonly onSort: (sorting: Sorting) => void;
  /** Accessible name, for pages with several tables. */
  readonly label?: string;
}): React.JSX.Element {
  const { t } = useTranslation();
  const now = useNow(30_000);
  const { cases, sorting, onSort, label = t('inbox.title') } = props;
  return (
    <table className="admin-cases" aria-label={label}>
      <thead>
        <tr>
          {(Object.keys(COLUMNS) as ColumnName[]).map((by) => {
            const isChosen = by === sorting.by;
            const direction = sorting.isDescending ? 'descending' : 'ascending';
            return (
              <th key={by} scope="col" aria-sort={isChosen ? direction : 'none'}>
                <UnstyledButton onClick={() => onSort({ by, isDescending: isChosen && !sorting.isDescending })}>
                  {t(`inbox.columns.${by}`)}
                  <span aria-hidden="true">{isChosen ? (sorting.isDescending ? ' ▼' : ' ▲') : ''}</span>
                </UnstyledButton>
              </th>
            );
          })}
        </tr>
      </thead>
      <tbody>
        {cases.map((summary) => (
          <CaseRow key={summary.claimId} summary={summary} now={now} />
        ))}
      </tbody>
    </table>
  );
}

/** Creates a code that exempts one claimant from the rate limit on new claims. */
function AdmissionCode(): React.JSX.Element {
  const { t } = useTranslation();
  const format = useFormat();
  const make = useAction('createAdmissionCode');
  return (
    <>
      <Button variant="default" size="sm" loading={make.isPending} onClick={() => make.mutate({})}>
        {t('admission.make')}
      </Button>
      <Modal
        opened={make.data !== undefined || make.error !== null}
        onClose={() => make.reset()}
        title={t('admission.title')}
        closeButtonProps={{ 'aria-label': t('common.close') }}
        centered
      >
        <Stack>
          <ErrorNotice error={make.error} />
          {make.data === undefined ? null : (
            <>
              <Text>{t('admission.text', { time: format.time(make.data.expiresAt) })}</Text>
              <Text className="ward-mono" fz="xl" fw={650}>
                {make.data.code}
              </Text>
              <CopyText text={make.data.code} />
            </>
          )}
        </Stack>
      </Modal>
    </>
  );
}

/** Anyone can open an inheritance claim, so it is listed separately until a guardian has talked to the claimant. */
function Unadmitted(props: React.ComponentProps<typeof InboxTable>): React.JSX.Element | null {
  const { t } = useTranslation();
  if (props.cases.length === 0) return null;
  return (
    <SectionCard title={t('inbox.unadmitted')} text={t('inbox.unadmittedText')}>
      <InboxTable {...props} label={t('inbox.unadmitted')} />
    </SectionCard>
  );
}

export default function InboxPage(): React.JSX.Element {
  const { t } = useTranslation();
  const [search, setSearch] = useSearchParams();
  const asked = search.get('show');
  const filter: FilterName = isFilter(asked) ? asked : 'all';
  const [typed, setTyped] = useState('');
  const [sorting, setSorting] = useState(NEWEST_FIRST);
  const me = useMe();
  const cases = useCases(filter);
  const { fetchNextPage, hasNextPage, isFetching, isError } = cases;
  const fitting = cases.data?.pages.flatMap((page) => page.cases).filter(FILTERS[filter].fits) ?? [];
  const shown = arrangeCases(fitting, typed, sorting);
  const unadmitted = shown.filter(({ isUnadmitted }) => isUnadmitted);
  const first = cases.data?.pages[0];
  const isEmpty = first !== undefined && countOf('all', first) === 0;
  // Names are encrypted on the node, so searching and sorting need all pages loaded.
  const isWhole = typed.trim() !== '' || sorting !== NEWEST_FIRST;
  useEffect(() => {
    if (isWhole && hasNextPage && !isFetching && !isError) void fetchNextPage();
  }, [isWhole, hasNextPage, isFetching, isError, fetchNextPage]);
  const isOut = isOutOfService(useFederation().data);
  const mayPractise = me.data?.role === 'admin' && !isOut;
  return (
    <Page
      title={t('inbox.title')}
      text={t('inbox.text')}
      aside={
        <Group gap="sm">
          <Button component={Link} to="/find" variant="default" size="sm">
            {t('find.open')}
          </Button>
          {me.data?.role === 'viewer' ? null : <AdmissionCode />}
          <Button component={Link} to="/deaths" variant="default" size="sm">
            {t('deaths.open')}
          </Button>
          <NoticesButton />
          {mayPractise ? (
            <Button component={Link} to="/practice" variant="default" size="sm">
              {t('practice.open')}
            </Button>
          ) : null}
        </Group>
      }
    >
      <OwnerCalls />
      <Chip.Group value={filter} onChange={(value) => setSearch({ show: value }, { replace: true })}>
        <Group gap="xs" role="radiogroup" aria-label={t('inbox.filter')}>
          {(Object.keys(FILTERS) as FilterName[]).map((name) => (
            // On a phone, empty filters would push the cases off the screen.
            <Box
              key={name}
              {...(name !== filter && first !== undefined && countOf(name, first) === 0 && { visibleFrom: 'sm' })}
            >
              <Chip value={name} variant="outline">
                {t(`inbox.filters.${name}`)}
                {first === undefined ? '' : ` (${String(countOf(name, first))})`}
              </Chip>
            </Box>
          ))}
        </Group>
      </Chip.Group>
      <TextInput
        type="search"
        label={t('inbox.search')}
        description={t('inbox.searchText')}
        leftSection={<Icon name="search" />}
        autoComplete="off"
        spellCheck={false}
        value={typed}
        onChange={(event) => setTyped(event.currentTarget.value)}
      />
      <ErrorNotice error={cases.error} />
      {cases.isPending ? <Loading /> : null}
      <Text role="status" size="sm" c="dimmed">
        {t('inbox.count', { count: shown.length })}
      </Text>
      {shown.length === 0 && cases.isSuccess && !hasNextPage ? (
        <EmptyState
          icon="inbox"
          title={t(isEmpty ? 'inbox.emptyTitle' : 'inbox.noneTitle')}
          text={t(isEmpty ? 'inbox.emptyText' : 'inbox.noneText')}
        />
      ) : (
        <>
          {shown.length > 0 && shown.length === unadmitted.length ? null : (
            <InboxTable
              cases={shown.filter(({ isUnadmitted }) => !isUnadmitted)}
              sorting={sorting}
              onSort={setSorting}
            />
          )}
          <Unadmitted cases={unadmitted} sorting={sorting} onSort={setSorting} />
        </>
      )}
      {hasNextPage ? (
        <Button variant="default" loading={isFetching} onClick={() => void fetchNextPage()}>
          {t('inbox.more')}
        </Button>
      ) : null}
    </Page>
  );
}
