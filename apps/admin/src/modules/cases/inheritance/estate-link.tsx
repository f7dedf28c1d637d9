import { Button } from '@mantine/core';
import type { CaseView } from '@wardkeep/operator';
import { useTranslation } from 'react-i18next';
import { Link } from 'react-router';

/** Leads from a case to its record, which exists from the quorum until the claim's details are erased. */
export function EstateLink({ caseView }: { readonly caseView: CaseView }): React.JSX.Element | null {
  const { t } = useTranslation();
  if (caseView.heirs?.mayMatch !== true || caseView.erasedAt !== undefined) return null;
  return (
    <Button component={Link} to={`/cases/${caseView.claimId}/estate`} variant="default" px="sm">
      {t('estateRecord.title')}
    </Button>
  );
}
