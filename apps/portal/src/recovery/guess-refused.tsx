import { Alert } from '@mantine/core';
import { errorCode, ErrorNotice, Icon } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';

/** The result of a failed guess: the remaining guesses, a lockout, or another error. */
export function GuessRefused(props: {
  readonly error: unknown;
  /** Null if no guess is needed. */
  readonly left: number | null;
  /** Whether the form offers other backups. */
  readonly hasOthers: boolean;
}): React.JSX.Element {
  const { t } = useTranslation();
  const { error, left, hasOthers } = props;
  if (left === 0) {
    return (
      <Alert color="red" variant="light" icon={<Icon name="lock" />} title={t('errors.PATH_LOCKED.title')}>
        {t('errors.PATH_LOCKED.next')}
      </Alert>
    );
  }
  if (left === null || errorCode(error) !== 'WRONG_MEMORABLE') return <ErrorNotice error={error} />;
  return (
    <Alert color="red" variant="light" role="alert" icon={<Icon name="warning" />} title={t('guess.wrongTitle')}>
      {t('guess.wrongText', { count: left })}
      {hasOthers ? ` ${t('guess.wrongBackup')}` : null}
    </Alert>
  );
}
