/** The record of the estate on an heir's pages, and the notice that someone else already has an item. */
import { Alert, Button, Stack, Text } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { ErrorNotice, EstateSheet, Icon, markPaper, useFormat, useSaving } from '@wardkeep/ui';
import { useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { portalClient } from '../../device/client.js';
import '../../kit/paper.css';
import { fullName } from '../../shell/full-name.js';
import type { Item } from './claim-status.js';

/** @param news - whatever has changed the record since it was fetched, so that it is fetched again */
const useEstateRecord = (claimId: string, news: readonly unknown[]) =>
  useQuery({
    queryKey: ['estate', claimId, ...news],
    queryFn: ({ signal }) => portalClient().estateRecord(claimId, { signal }),
    // A sheet from an earlier visit could lack a release.
    gcTime: 0,
  });

const newsOf = (items: readonly Item[]): unknown[] =>
  items.map(({ backupId, condition, releasedToOtherAt }) => [backupId, condition, releasedToOtherAt !== undefined]);

interface EstateProps {
  readonly claimId: string;
  readonly items: readonly Item[];
  /** What the items that are open on this page hold, by backup id. */
  readonly contents?: ReadonlyMap<string, string>;
}

function PrintableRecord({ claimId, items, contents }: EstateProps): React.JSX.Element {
  const { t } = useTranslation();
  const saving = useSaving();
  const paper = useRef<HTMLDivElement>(null);
  const record = useEstateRecord(claimId, [...newsOf(items), contents?.size]);
  const titles = items.map(({ backupId, number }) => {
    const content = contents?.get(backupId);
    return [backupId, [t('heirs.item', { number }), ...(content === undefined ? [] : [content])].join(': ')] as const;
  });
  return (
    <Stack gap="md">
      <ErrorNotice error={record.error}>
        <Button variant="default" loading={record.isFetching} onClick={() => void record.refetch()}>
          {t('heirs.record.again')}
        </Button>
      </ErrorNotice>
      {record.isPending ? <Text role="status">{t('heirs.record.loading')}</Text> : null}
      {record.data === undefined ? null : (
        <>
          <Button
            variant="default"
            leftSection={<Icon name="print" />}
            onClick={() => saving.print(paper.current?.innerText)}
          >
            {t('heirs.record.print')}
          </Button>
          {saving.notice}
          <div ref={paper}>
            <div ref={markPaper} className="portal-papers">
              <EstateSheet record={record.data} reader="heir" titles={new Map(titles)} />
            </div>
          </div>
        </>
      )}
    </Stack>
  );
}

/** A folded section, which asks the guardians each time that it is opened. While it is open, the page prints only the record. */
export function EstateRecord(props: EstateProps): React.JSX.Element {
  const { t } = useTranslation();
  const [isOpen, setOpen] = useState(false);
  return (
    <details className="ward-details" onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary className="ward-no-print">{t('heirs.record.title')}</summary>
      {isOpen ? <PrintableRecord {...props} /> : null}
    </details>
  );
}

/** The status gives the date at once, and the record adds the name. */
function Releases({ claimId, items }: EstateProps): React.JSX.Element {
  const { t } = useTranslation();
  const format = useFormat();
  const record = useEstateRecord(claimId, newsOf(items));
  const lines = items.flatMap(({ backupId, number, releasedToOtherAt: at }) => {
    if (at === undefined) return [];
    const releases = record.data?.items.find((each) => each.backupId === backupId)?.releases ?? [];
    const names = releases.flatMap(({ claim, isComplete, to }) =>
      claim !== 'this' && isComplete && to !== null ? fullName(to) : [],
    );
    const facts = { number, date: format.date(at), names: format.list([...new Set(names)]) };
    return [t(names.length === 0 ? 'heirs.record.releasedToOther' : 'heirs.record.releasedTo', facts)];
  });
  return (
    <Alert color="yellow" role="status" className="ward-no-print">
      {[...lines, t('heirs.record.agree')].join(' ')}
    </Alert>
  );
}

/** Tells an heir which of her items another claim has already received. */
export function ReleasedNotice(props: EstateProps): React.JSX.Element | null {
  return props.items.some(({ releasedToOtherAt }) => releasedToOtherAt !== undefined) ? <Releases {...props} /> : null;
}
