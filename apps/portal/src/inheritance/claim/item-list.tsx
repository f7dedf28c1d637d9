import { Text } from '@mantine/core';
import { SectionCard, useFormat } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import type { Item } from './claim-status.js';

/** Says when each item opens, or what it still needs. */
export function ItemList(props: { readonly title: string; readonly items: readonly Item[] }): React.JSX.Element | null {
  const { t } = useTranslation();
  const format = useFormat();
  if (props.items.length === 0) return null;
  return (
    <SectionCard title={props.title}>
      <ul className="portal-rows" style={{ margin: 0 }}>
        {props.items.map(({ backupId, number, condition, at, joined, together, claimAgainAt }) => (
          <li key={backupId}>
            <strong>{t('heirs.item', { number })}</strong>
            <Text w="100%">
              {t(`heirs.missing.${condition}`, { joined, together, when: at === null ? '' : format.time(at) })}
              {claimAgainAt === undefined ? null : ` ${t('heirs.claimAgain', { when: format.time(claimAgainAt) })}`}
            </Text>
          </li>
        ))}
      </ul>
    </SectionCard>
  );
}
