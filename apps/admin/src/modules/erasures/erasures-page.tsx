import { EmptyState, ErrorNotice, Page } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { useAdminQuery } from '../../api/queries.js';
import { Loading } from '../../shell/loading.js';
import { ClosedItemCard } from './closed-item-card.js';
import { FullAllowanceCard } from './full-allowance-card.js';

/** Polled, because a node erases in the background, without a statement. */
const AGAIN_MS = 30_000;

/** Owners' requests to erase closed versions, and owners who have run out of room. */
export default function ErasuresPage(): React.JSX.Element {
  const { t } = useTranslation();
  const erasures = useAdminQuery('erasures', { query: {}, everyMs: AGAIN_MS });
  const allowances = useAdminQuery('allowances', { everyMs: AGAIN_MS });
  const items = erasures.data?.items ?? [];
  const full = allowances.data?.full ?? [];
  return (
    <Page title={t('erasures.title')} text={t('erasures.text')}>
      <ErrorNotice error={erasures.error ?? allowances.error} />
      {erasures.isPending ? <Loading /> : null}
      {items.map((item) => (
        <ClosedItemCard key={item.backupId} item={item} />
      ))}
      {full.map((allowance) => (
        <FullAllowanceCard key={allowance.ownerKey} allowance={allowance} shownAbove={items} />
      ))}
      {erasures.isSuccess && allowances.isSuccess && items.length + full.length === 0 ? (
        <EmptyState icon="trash" title={t('erasures.emptyTitle')} text={t('erasures.emptyText')} />
      ) : null}
    </Page>
  );
}
