import { Text } from '@mantine/core';
import { SectionCard, useFormat } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { useDisputeStep } from '../../recovery/use-dispute-step.js';
import { isClaimants, type Item } from './claim-status.js';

interface ItemListProps {
  readonly title: string;
  readonly items: readonly Item[];
}

function OwnItems(props: ItemListProps): React.JSX.Element | null {
  const { t } = useTranslation();
  const format = useFormat();
  const disputeStep = useDisputeStep('inheritance');
  if (props.items.length === 0) return null;
  return (
    <SectionCard title={props.title}>
      <ul className="portal-rows" style={{ margin: 0 }}>
        {props.items.map(({ backupId, number, condition, at, joined, together, claimAgainAt, dispute }) => (
          <li key={backupId}>
            <strong>{t('heirs.item', { number })}</strong>
            <Text w="100%">
              {t(`heirs.missing.${condition}`, {
                joined,
                together,
                step: disputeStep(dispute),
                when: at === null ? '' : format.time(at),
              })}
              {claimAgainAt === undefined ? null : ` ${t('heirs.claimAgain', { when: format.time(claimAgainAt) })}`}
            </Text>
          </li>
        ))}
      </ul>
    </SectionCard>
  );
}

/** Says when each of the claimant's items opens, or what it still needs, and what to do if guardians have overlooked one. */
export function ItemList({ title, items }: ItemListProps): React.JSX.Element {
  const { t } = useTranslation();
  const reasons = new Set(items.filter((item) => !isClaimants(item)).map(({ condition }) => condition));
  return (
    <>
      <OwnItems title={title} items={items.filter(isClaimants)} />
      {reasons.size === 0 ? null : (
        <details className="ward-details">
          <summary>{t('heirs.expectedMore')}</summary>
          <Text size="sm">{[...reasons].map((reason) => t(`heirs.missing.${reason}`)).join(' ')}</Text>
        </details>
      )}
    </>
  );
}
