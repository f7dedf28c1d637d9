import { useFormat } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { draftOf, namesNobody, unreadableExecutors } from './family-draft.js';
import type { InheritancePlan, PlanItem } from './plans.js';
import { fullName } from '../../shell/full-name.js';

/** @param unread - describes the people whom another device has named */
export function beneficiaryNames(policy: PlanItem['policy'], unread: (count: number) => string): readonly string[] {
  const count = unreadableExecutors(policy).length;
  return [
    ...draftOf(policy).executors.map(({ identity }) => fullName(identity)),
    ...(count === 0 ? [] : [unread(count)]),
  ];
}

/** Returns a function that names a plan after its beneficiaries. */
export function usePlanName(): (plan: InheritancePlan) => string {
  const { t } = useTranslation('later');
  const format = useFormat();
  return ({ items: [first] }) => {
    if (namesNobody(first.policy)) return t('family.way.nobody');
    const names = beneficiaryNames(first.policy, (count) => t('plan.unread', { count }));
    return names.length === 0 ? t('family.way.anyone') : format.list(names);
  };
}
