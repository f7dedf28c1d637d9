import { Alert } from '@mantine/core';
import type { ClaimStatusReport } from '@wardkeep/client/internal';
import { useTranslation } from 'react-i18next';

/** Tells a claimant why she has to ask the guardians again. */
export function VoidedNotice(props: {
  readonly report: Pick<ClaimStatusReport, 'voidedBy'> | undefined;
}): React.JSX.Element | null {
  const { t } = useTranslation('later');
  const cause = props.report?.voidedBy;
  if (cause === undefined) return null;
  return (
    <Alert color="yellow" role="status" title={t('voided.title')}>
      {t(`voided.${cause}`)} {t('voided.next')}
    </Alert>
  );
}
