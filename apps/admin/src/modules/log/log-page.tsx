import { Alert, Button, Collapse, Group, NativeSelect, SimpleGrid, Text, TextInput } from '@mantine/core';
import { useDebouncedValue } from '@mantine/hooks';
import { useInfiniteQuery, useMutation } from '@tanstack/react-query';
import { ADMIN_API, type LogResponse } from '@wardkeep/operator';
import { STATEMENT_SCHEMAS } from '@wardkeep/protocol/internal';
import { EmptyState, ErrorNotice, Hint, Icon, Page, SectionCard, useFormat, useSaving } from '@wardkeep/ui';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useGuardianKeys } from '../../api/guardian-keys.js';
import { useAdminQuery, useCard, useFederation } from '../../api/queries.js';
import { call, send } from '../../api/request.js';
import { Loading } from '../../shell/loading.js';
import { NumberField } from '../../shell/number-field.js';
import { type LogVerdict, verifyLog } from './verify-log.js';

const PAGE = 50;

interface Search {
  readonly type: string;
  readonly guardian: string;
  readonly about: string;
}

type Entry = LogResponse['entries'][number];

/** Statement types that a node signs before it has an index. */
const OF_NODES: readonly string[] = ['guardian-card', 'url-announcement'];

function Verdict({ verdict }: { readonly verdict: LogVerdict }): React.JSX.Element {
  const { t } = useTranslation();
  const isGood = verdict.rootMatches && verdict.checkpointSigned && verdict.badStatements.length === 0;
  if (isGood) {
    return (
      <Alert color="green" icon={<Icon name="check" />} role="status" title={t('log.good')}>
        {t('log.goodText', { count: verdict.size })}
      </Alert>
    );
  }
  return (
    <Alert color="red" icon={<Icon name="warning" />} role="alert" title={t('log.bad')}>
      <ul>
        {verdict.checkpointSigned ? null : <li>{t('log.badCheckpoint')}</li>}
        {verdict.rootMatches ? null : <li>{t('log.badRoot')}</li>}
        {verdict.badStatements.length === 0 ? null : (
          <li>{t('log.badStatements', { list: verdict.badStatements.slice(0, 20).join(', ') })}</li>
        )}
      </ul>
    </Alert>
  );
}

function LogVerification(): React.JSX.Element {
  const { t } = useTranslation();
  const saving = useSaving();
  const format = useFormat();
  const card = useCard();
  const checkpoint = useAdminQuery('checkpoint');
  const [done, setDone] = useState(0);
  const key = card.data?.signingKey ?? '';
  const self = useFederation().data?.self;
  const laterKeys = useGuardianKeys()?.get(self ?? 0) ?? [];
  const verify = useMutation({
    mutationFn: async () => {
      const text = await (await send('exportLog')).text();
      return verifyLog(text.trimEnd().split('\n'), [key, ...laterKeys], setDone);
    },
  });
  return (
    <SectionCard title={t('log.verify')} text={t('log.verifyText')}>
      {checkpoint.data === undefined ? null : (
        <Text size="sm">
          {t('log.checkpoint', { count: checkpoint.data.size, time: format.time(checkpoint.data.createdAt) })}
        </Text>
      )}
      <Group gap="sm">
        <Button loading={verify.isPending} disabled={key === ''} onClick={() => verify.mutate()}>
          {t('log.verifyNow')}
        </Button>
        <Button
          onClick={() => saving.downloadFrom(ADMIN_API.exportLog.path, 'wardkeep-log.ndjson')}
          variant="default"
          leftSection={<Icon name="download" />}
        >
          {t('log.export')}
        </Button>
      </Group>
      {saving.notice}
      {verify.isPending ? <Hint>{t('log.verifying', { count: done })}</Hint> : null}
      {verify.data === undefined ? null : <Verdict verdict={verify.data} />}
      <ErrorNotice error={verify.error} />
    </SectionCard>
  );
}

function pretty(text: string): string {
  try {
    return JSON.stringify(JSON.parse(text), null, 2);
  } catch {
    return text;
  }
}

function LogEntry({ entry }: { readonly entry: Entry }): React.JSX.Element {
  const { t } = useTranslation();
  const format = useFormat();
  const [isOpen, setOpen] = useState(false);
  return (
    <li className="admin-row">
      <Group justify="space-between" gap="xs">
        <Text fw={600}>
          {entry.index} · {t(`statement.${entry.type}`, entry.type)}
        </Text>
        <Hint>{format.time(entry.receivedAt)}</Hint>
      </Group>
      <Hint>
        {entry.signerIndex === null
          ? t(OF_NODES.includes(entry.type) ? 'timeline.node' : 'timeline.notGuardian')
          : t('timeline.guardian', { number: entry.signerIndex })}
      </Hint>
      <Text size="xs" c="dimmed" className="ward-mono">
        {entry.id}
      </Text>
      <Button variant="subtle" size="compact-sm" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
        {t(isOpen ? 'timeline.hide' : 'timeline.show')}
      </Button>
      <Collapse expanded={isOpen}>
        <pre className="admin-statement" tabIndex={0} aria-label={t('timeline.statement')}>
          {isOpen ? pretty(entry.text) : ''}
        </pre>
      </Collapse>
    </li>
  );
}

function usePages({ type, guardian, about }: Search) {
  const query = {
    ...(type === '' ? {} : { type }),
    ...(guardian === '' ? {} : { guardian }),
    ...(/^[A-Za-z0-9_-]{22,43}$/.test(about) ? { about } : {}),
  };
  return useInfiniteQuery({
    queryKey: ['log', query],
    queryFn: ({ pageParam, signal }) => call('log', { query: { ...query, after: pageParam, limit: PAGE }, signal }),
    initialPageParam: 0,
    getNextPageParam: ({ entries }) => (entries.length < PAGE ? undefined : (entries.at(-1)?.index ?? 0) + 1),
  });
}

/** Every statement that this node has signed or received, in order of arrival. */
export default function LogPage(): React.JSX.Element {
  const { t } = useTranslation();
  const [search, setSearch] = useState<Search>({ type: '', guardian: '', about: '' });
  const [asked] = useDebouncedValue(search, 300);
  const pages = usePages(asked);
  const equivocations = useAdminQuery('equivocations');
  const entries = pages.data?.pages.flatMap((page) => page.entries) ?? [];
  const found = equivocations.data?.equivocations.length ?? 0;
  return (
    <Page title={t('log.title')} text={t('log.text')}>
      {found === 0 ? null : (
        <Alert color="red" icon={<Icon name="warning" />} title={t('log.equivocations', { count: found })}>
          {t('log.equivocationsText')}
        </Alert>
      )}
      <LogVerification />
      <SectionCard title={t('log.entries')}>
        <SimpleGrid cols={{ base: 1, sm: 3 }} role="search">
          <NativeSelect
            size="md"
            label={t('log.type')}
            value={search.type}
            data={[
              { value: '', label: t('log.anyType') },
              ...Object.keys(STATEMENT_SCHEMAS).map((type) => ({ value: type, label: t(`statement.${type}`, type) })),
            ]}
            onChange={(event) => setSearch({ ...search, type: event.currentTarget.value })}
          />
          <NumberField
            label={t('log.signer')}
            min={1}
            max={255}
            allowDecimal={false}
            value={search.guardian}
            onChange={(value) => setSearch({ ...search, guardian: String(value) })}
          />
          <TextInput
            label={t('log.about')}
            spellCheck={false}
            value={search.about}
            onChange={(event) => setSearch({ ...search, about: event.currentTarget.value.trim() })}
          />
        </SimpleGrid>
        <ErrorNotice error={pages.error} />
        {pages.isPending ? <Loading /> : null}
        <Text role="status" size="sm" c="dimmed">
          {t('log.size', { shown: entries.length, size: pages.data?.pages[0]?.size ?? 0 })}
        </Text>
        {pages.isSuccess && entries.length === 0 ? (
          <EmptyState icon="book" title={t('log.emptyTitle')} text={t('log.emptyText')} />
        ) : null}
        <ol className="admin-list">
          {entries.map((entry) => (
            <LogEntry key={entry.id} entry={entry} />
          ))}
        </ol>
        {pages.hasNextPage ? (
          <Group>
            <Button variant="default" loading={pages.isFetchingNextPage} onClick={() => void pages.fetchNextPage()}>
              {t('log.more')}
            </Button>
          </Group>
        ) : null}
      </SectionCard>
    </Page>
  );
}
