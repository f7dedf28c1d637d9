import { Button, Text } from '@mantine/core';
import type { UseQueryResult } from '@tanstack/react-query';
import type { FederationView } from '@wardkeep/client/browser';
import { isOtherKeysError } from '@wardkeep/client/internal';
import { errorCode, ErrorNotice } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { useIsCrowded } from '../device/crowded-queries.js';
import { ReachGuardians } from '../links/reach-guardians.js';
import { OtherKeysNotice } from '../shell/other-keys-notice.js';
import { PartialReportError } from './partial-report.js';

/** Explains why the claim status could not be refreshed. */
export function StaleStatusNotice(props: {
  readonly status: Pick<UseQueryResult, 'data' | 'error'>;
  readonly federation: Pick<FederationView, 'federationId'>;
  readonly onRetry: () => void;
}): React.JSX.Element | null {
  const { t } = useTranslation();
  const { data, error } = props.status;
  const isCrowded = useIsCrowded();
  if (error === null)
    return isCrowded ? (
      <Text size="sm" c="dimmed" role="status">
        {t('progress.crowded')}
      </Text>
    ) : null;
  if (isOtherKeysError(error)) return <OtherKeysNotice reader="claimant" />;
  const isUnreached = errorCode(error) === 'TOO_FEW_GUARDIANS';
  const isBusy = error instanceof PartialReportError && error.isBusy;
  return (
    <>
      {/* The last status stays valid while guardians are unreachable. Other errors need the user's attention. */}
      {data !== undefined && isUnreached ? (
        <Text size="sm" c="dimmed" role="status">
          {t(isBusy ? 'claim.askedToWait' : 'claim.notReached')}
        </Text>
      ) : (
        <ErrorNotice error={error}>
          <Button onClick={props.onRetry}>{t('shell.tryAgain')}</Button>
        </ErrorNotice>
      )}
      {isUnreached && !isBusy ? <ReachGuardians federationId={props.federation.federationId} /> : null}
    </>
  );
}
