import { Text } from '@mantine/core';
import type { CaseView } from '@wardkeep/operator';
import { useTranslation } from 'react-i18next';
import { meaningOf } from './case-state.js';

/** What a case's stage means. While no date is known, that is whom the claimant is waiting for. */
export function CaseMeaning({ caseView }: { readonly caseView: CaseView }): React.JSX.Element {
  const { t } = useTranslation();
  const { awaitedGuardians: awaited } = caseView;
  if (awaited === undefined) return <Text>{t(meaningOf(caseView))}</Text>;
  const names = awaited.guardians.map(({ name }) => name).join(', ');
  return <Text>{t('case.awaited', { needed: awaited.needed, names })}</Text>;
}
