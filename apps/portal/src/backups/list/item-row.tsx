import { useQuery } from '@tanstack/react-query';
import { Icon, useFormat } from '@wardkeep/ui';
import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { portalClient } from '../../device/client.js';
import { beneficiaryNames } from '../../inheritance/plan/use-plan-name.js';
import { useStoredPolicy } from '../use-stored-policy.js';
import { isTrouble, type Item } from './item-state.js';

/** Names the item's heirs. Another device may have changed them, so the guardians' policy replaces the stored policy. */
function Heirs({ backup, health }: Pick<Item, 'backup' | 'health'>): ReactNode {
  const { t } = useTranslation('later');
  const format = useFormat();
  const { backupId, federationId, heirs, signedAt } = backup;
  const stored = useStoredPolicy(backup);
  const { data: policy = stored } = useQuery({
    queryKey: ['newest-policy', backupId, signedAt],
    queryFn: ({ signal }) => portalClient().fetchPolicy(backupId, federationId, { signal }),
    enabled: heirs !== null && health?.hasOtherPolicy === true,
    gcTime: 0,
    staleTime: Infinity,
  });
  if (heirs === null) return t('list.nobody');
  if (policy === undefined) return t('list.inherited');
  if (policy.paths.inheritance?.namesNobody === true) return t('list.nobody');
  const names = beneficiaryNames(policy, (count) => t('plan.unread', { count }));
  return names.length === 0 ? t('list.anyone') : t('letter.to', { name: format.list(names) });
}

interface ItemRowProps {
  readonly item: Item;
  /** Opens the row, unless she has closed it. It stays open afterwards. */
  readonly isMostUrgent: boolean;
  /** Whose item it is, on a device that several people share. */
  readonly owner: string | null;
  readonly children: ReactNode;
}

/** An item's name, with who gets it or what is wrong with it. Opens in place, so that alarms stay on the page. */
export function ItemRow({
  item: { backup, health, state },
  isMostUrgent,
  owner,
  children,
}: ItemRowProps): React.JSX.Element {
  const { t } = useTranslation('later');
  const [isOpen, setOpen] = useState<boolean | null>(null);
  if (isMostUrgent && isOpen === null) setOpen(true);
  // The status line already says how many guardians responded.
  const isOrdinary = state === 'held' || state === 'unchecked';
  return (
    <li data-trouble={isTrouble(state)}>
      <h2>
        <button type="button" aria-expanded={isOpen === true} onClick={() => setOpen(isOpen !== true)}>
          <Icon name={isTrouble(state) ? 'warning' : backup.isWill ? 'file' : 'key'} />
          <span>
            <strong translate="no">{backup.label}</strong>
            {owner === null ? null : <small>{t('list.whose', { name: owner })}</small>}
            <small>{isOrdinary ? <Heirs backup={backup} health={health} /> : t(`list.states.${state}`)}</small>
          </span>
          <Icon name="next" />
        </button>
      </h2>
      {isOpen === true ? children : null}
    </li>
  );
}
