/** Says how long a server has asked to wait. */
import { Text } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { useFormat } from '../text/format.js';

const MINUTE_MS = 60_000;
const HOUR_MS = 60 * MINUTE_MS;

/** Renders nothing unless `reason` has a `retryAfterMs`. The wait is rounded up, so that it is over when she tries again. */
export function RetryWait({ reason }: { readonly reason: unknown }): React.JSX.Element | null {
  const { t } = useTranslation('ui');
  const format = useFormat();
  const ms = typeof reason === 'object' && reason !== null && 'retryAfterMs' in reason ? reason.retryAfterMs : null;
  if (typeof ms !== 'number' || ms <= 0) return null;
  const unit = ms > HOUR_MS ? HOUR_MS : MINUTE_MS;
  return (
    <Text size="sm" fw={600}>
      {t('retryWait', { wait: format.duration(Math.ceil(ms / unit) * unit) })}
    </Text>
  );
}
