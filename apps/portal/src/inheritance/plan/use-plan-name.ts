import { useFormat } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { fullName, unreadableExecutors } from './family-draft.js';
import type { InheritancePlan } from './plans.js';

/** Returns a function that names a plan after its beneficiaries. */
export function usePlanName(): (plan: InheritancePlan) => string {
  const { t } = useTranslation('later');
  const format = useFormat();
  return ({ people, items: [first] }) => {
    const count = unreadableExecutors(first.policy).length;
    const names = [
      ...people.map(({ identity }) => fullName(identity)),
      ...(count === 0 ? [] : [t('plan.unread', { count })]),
    ];
    return names.length === 0 ? t('family.way.anyone') : format.list(names);
  };
}
