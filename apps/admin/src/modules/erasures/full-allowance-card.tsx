import { Button, Text } from '@mantine/core';
import type { ClosedItem, FullAllowance } from '@wardkeep/operator';
import { ErrorNotice, SectionCard, useFormat } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { useAdminQuery, useMe } from '../../api/queries.js';
import { useAction } from '../../api/use-action.js';
import { ClosedItemCard } from './closed-item-card.js';

interface FullAllowanceCardProps {
  readonly allowance: FullAllowance;
  readonly shownAbove: readonly ClosedItem[];
}

/** An owner without room to renew, followed by her closed versions. */
export function FullAllowanceCard({ allowance, shownAbove }: FullAllowanceCardProps): React.JSX.Element {
  const { t } = useTranslation();
  const format = useFormat();
  const { ownerKey, usedBytes, quotaBytes, inviteLabel } = allowance;
  const isAdmin = useMe().data?.role === 'admin';
  const closed = useAdminQuery('erasures', { query: { ownerKey } });
  const items = closed.data?.items ?? [];
  const raise = useAction('raiseAllowance', { refetch: ['allowances'], done: t('erasures.full.raised') });
  const doubled = 2 * quotaBytes;
  return (
    <>
      <SectionCard title={t('erasures.full.title')} text={t('erasures.full.text', { used: format.bytes(usedBytes) })}>
        {inviteLabel === null ? null : <Text>{t('erasures.full.invite', { label: inviteLabel })}</Text>}
        {items.length === 0 ? null : <Text>{t('erasures.full.orErase')}</Text>}
        <ErrorNotice error={raise.error ?? closed.error} />
        {isAdmin ? (
          <div>
            <Button loading={raise.isPending} onClick={() => raise.mutate({ body: { ownerKey, quotaBytes: doubled } })}>
              {t('erasures.full.raise', { from: format.bytes(quotaBytes), to: format.bytes(doubled) })}
            </Button>
          </div>
        ) : null}
      </SectionCard>
      {items
        .filter((item) => shownAbove.every(({ backupId }) => backupId !== item.backupId))
        .map((item) => (
          <ClosedItemCard key={item.backupId} item={item} />
        ))}
    </>
  );
}
