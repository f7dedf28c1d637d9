import { Text } from '@mantine/core';
import type { FederationSize } from '@wardkeep/protocol/internal';
import { useTranslation } from 'react-i18next';

/** Fault tolerance: how many guardians may be lost, offline or Byzantine. */
export function SizeFacts({ size }: { readonly size: FederationSize }): React.JSX.Element {
  const { t } = useTranslation();
  const { guardians, recoverThreshold: parts, approvalThreshold: approvals, minReceipts: receipts } = size;
  const facts = [
    ['lost', guardians - parts],
    ['awayRecovery', size.tolerableAbsences],
    ['awayEnrolment', guardians - receipts],
    ['liars', size.tolerableLiars],
  ] as const;
  return (
    <section aria-label={t('bears.title')}>
      <Text fw={600} mb="xs">
        {t('bears.title')}
      </Text>
      <dl className="admin-facts">
        {facts.map(([fact, count]) => (
          <div key={fact}>
            <dt>{t(`bears.${fact}`)}</dt>
            <dd>{t('config.of', { count, guardians })}</dd>
            <Text component="dd" size="sm" fw={400} c="dimmed">
              {t(`bears.${fact}Text`, { guardians, parts, approvals, receipts })}
            </Text>
          </div>
        ))}
      </dl>
    </section>
  );
}
