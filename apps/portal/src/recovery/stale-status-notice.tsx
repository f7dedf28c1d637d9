import { Button, Text } from '@mantine/core';
import type { UseQueryResult } from '@tanstack/react-query';
import { isOtherKeysError } from '@wardkeep/client/internal';
import { errorCode, ErrorNotice } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { OtherKeysNotice } from '../shell/other-keys-notice.js';
import { PartialReportError } from './partial-report.js';

/** Explains why the claim status could not be refreshed. */
export function StaleStatusNotice(props: {
  readonly status: Pick<UseQueryResult, 'data' | 'error'>;
  readonly onRetry: () => void;
}): React.JSX.Element | null {
  const { t } = useTranslation();
  const { data, error } = props.status;
  if (error === null) return null;
  if (isOtherKeysError(error)) return <OtherKeysNotice reader="claimant" />;
  // The last status stays valid while guardians are unreachable. Other errors need the user's attention.
  if (data !== undefined && errorCode(error) === 'TOO_FEW_GUARDIANS') {
    return (
      <Text size="sm" c="dimmed" role="status">
        {t(error instanceof PartialReportError && error.isBusy ? 'claim.askedToWait' : 'claim.notReached')}
      </Text>
    );
  }
  return (
    <ErrorNotice error={error}>
      <Button onClick={props.onRetry}>{t('shell.tryAgain')}</Button>
    </ErrorNotice>
  );
}
