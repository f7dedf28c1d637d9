import { Alert } from '@mantine/core';
import type { ClaimSummary } from '@wardkeep/client/internal';
import { Icon } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';

/** Whether a new claim would open one of these backups. */
export const opensWithNewClaim = (backups: ClaimSummary['unavailable'] = []): boolean =>
  backups.some(({ reason }) => reason === 'after-release' || reason === 'expired');

/** Says why backups cannot be opened with this claim, and what to do. */
export function UnavailableNotice(props: { readonly backups: ClaimSummary['unavailable'] }): React.JSX.Element {
  const { t } = useTranslation();
  const reasons = new Set(props.backups?.map(({ reason }) => reason));
  return (
    <>
      {[...reasons].map((reason) => (
        <Alert key={reason} color="yellow" icon={<Icon name="warning" />} title={t(`unavailable.titles.${reason}`)}>
          {t(`unavailable.texts.${reason}`)}
        </Alert>
      ))}
    </>
  );
}
