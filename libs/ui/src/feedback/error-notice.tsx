/** An alert that explains an error and what to do next. */
import { Alert, Group, Stack, Text } from '@mantine/core';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { Icon } from '../components/icon.js';
import { errorCode, errorDetail, isPendingError } from './error-code.js';
import { RetryWait } from './retry-wait.js';

interface ErrorNoticeProps {
  /** Nothing is rendered for null and undefined. */
  readonly error: unknown;
  /** A message namespace to try first, for pages where the app's usual advice does not apply. */
  readonly ownMessages?: string;
  /** Buttons under the text. */
  readonly children?: ReactNode;
}

/** Uses the messages `errors.<CODE>.title` and `errors.<CODE>.next`, from the app or else from this package. */
export function ErrorNotice({ error, ownMessages, children }: ErrorNoticeProps): React.JSX.Element | null {
  const { t } = useTranslation(['app', 'ui']);
  if (error === null || error === undefined) return null;
  const code = errorCode(error);
  const own = (name: string): string[] => (ownMessages === undefined ? [] : [`${ownMessages}:errors.${name}`]);
  const say = (part: 'title' | 'next'): string =>
    t([
      ...own(`${code}.${part}`),
      `app:errors.${code}.${part}`,
      `ui:errors.${code}.${part}`,
      ...own(`UNKNOWN.${part}`),
      `ui:errors.UNKNOWN.${part}`,
    ]);
  const detail = errorDetail(error);
  return (
    <Alert color="red" variant="light" role="alert" icon={<Icon name="warning" />} title={say('title')}>
      <Stack gap="xs">
        {isPendingError(error) ? (
          <Text size="sm" fw={600}>
            {t('mayTakeEffect', { ns: 'ui' })}
          </Text>
        ) : null}
        <Text size="sm">{say('next')}</Text>
        <RetryWait reason={error} />
        <details>
          <summary>{t('details', { ns: 'ui' })}</summary>
          <Text size="xs" c="dimmed" className="ward-mono">
            {detail === '' ? code : `${code}: ${detail}`}
          </Text>
        </details>
        {children === undefined ? null : <Group gap="sm">{children}</Group>}
      </Stack>
    </Alert>
  );
}
