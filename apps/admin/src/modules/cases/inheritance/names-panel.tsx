import { Text } from '@mantine/core';
import type { CaseView } from '@wardkeep/operator';
import { Hint, SectionCard } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';

/** Shows which names of the deceased are searched. */
export function NamesPanel(props: { readonly caseView: CaseView }): React.JSX.Element | null {
  const { t } = useTranslation();
  const { heirs, approvals, approvalsNeeded: needed, erasedAt } = props.caseView;
  if (heirs === null || heirs.names.length < 2 || approvals === 0 || erasedAt !== undefined) return null;
  return (
    <SectionCard title={t('names.title')} text={t('names.text', { needed })}>
      <ul className="admin-list">
        {heirs.names.map(({ digest, identity, isSearched, confirmedBy }) => (
          <li key={digest} className="admin-row">
            <Text fw={650}>
              {identity === null ? t('case.nameUnreadable') : `${identity.givenNames} ${identity.surname}`}
            </Text>
            <Hint>
              {t(isSearched ? 'names.searched' : 'names.unsearched', {
                confirmed: confirmedBy.length,
                needed,
              })}
            </Hint>
          </li>
        ))}
      </ul>
    </SectionCard>
  );
}
