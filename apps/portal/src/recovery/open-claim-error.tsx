import { Text } from '@mantine/core';
import { TooFewGuardiansError } from '@wardkeep/client/internal';
import { ErrorNotice } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';

/** Whether an admission code would let the claim in, so that the form must show its field. */
export const needsAdmissionCode = (error: unknown): error is TooFewGuardiansError =>
  error instanceof TooFewGuardiansError && error.acceptsAdmissionCode === true;

/** Why a claim could not be opened. A rate limit has the same text on every page, so the way in is added here. */
export function OpenClaimError({ error }: { readonly error: unknown }): React.JSX.Element {
  const { t } = useTranslation();
  const hasHint = needsAdmissionCode(error) && error.code === 'RATE_LIMITED';
  return (
    <ErrorNotice error={error}>{hasHint ? <Text size="sm">{t('shell.admissionHint')}</Text> : undefined}</ErrorNotice>
  );
}
