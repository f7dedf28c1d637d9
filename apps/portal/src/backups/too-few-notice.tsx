import { Text } from '@mantine/core';
import type { FederationView } from '@wardkeep/client/browser';
import { ClaimOpenError } from '@wardkeep/client/internal';
import { ErrorNotice } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { ClaimQuestion } from './claim-question.js';
import { missingFrom } from './missing-guardians.js';

interface TooFewNoticeProps {
  readonly error: unknown;
  readonly federation: FederationView;
  /** Repeats the operation once she has answered the claims that held it up. */
  readonly onAnswered?: () => void;
}

/** An error, with the names of the guardians that were missing from the quorum. */
export function TooFewNotice({ error, federation, onAnswered }: TooFewNoticeProps): React.JSX.Element {
  const { t } = useTranslation();
  if (error instanceof ClaimOpenError) return <ClaimQuestion claims={error.claims} onAnswered={onAnswered} />;
  const missing = missingFrom(error, federation);
  return (
    <ErrorNotice error={error}>
      {missing.length === 0 ? null : <Text size="sm">{t('backups.missing', { names: missing.join(', ') })}</Text>}
    </ErrorNotice>
  );
}
