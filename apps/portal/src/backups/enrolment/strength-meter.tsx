import { List, Stack, Text } from '@mantine/core';
import type { FederationView } from '@wardkeep/client/browser';
import { ErrorText, Hint } from '@wardkeep/ui';
import { useDeferredValue, useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import { loadGuessEstimator } from './guess-estimator.js';
import { collusionTime, rate, RENTED_CORES, type Strength } from './strength.js';
import { useOptionalChunk } from './use-optional-chunk.js';

const FULL_BITS = 60;

interface StrengthMeterProps {
  readonly strength: Strength;
  readonly federation: FederationView;
}

/** A strength bar, with folded text on what a single guardian, an outsider and colluding guardians could do. */
export function StrengthMeter({ strength: typed, federation }: StrengthMeterProps): React.JSX.Element | null {
  const { t } = useTranslation('later');
  const { data: estimator, isLoading: isPending } = useOptionalChunk('guess-estimator', loadGuessEstimator);
  const strength = useDeferredValue(typed);
  const rating = useMemo(
    () => (strength.kind === 'assessed' ? rate(strength, estimator) : null),
    [strength, estimator],
  );
  if (strength.kind === 'refused') return <ErrorText>{t('strength.refused')}</ErrorText>;
  if (rating === null) return null;
  const { level, bits, warnings } = rating;
  // The word lists can only lower a rating, so a low one and every warning are shown at once.
  const isUnsure = isPending && level !== 'name' && level !== 'weak';
  const warningList =
    warnings.length === 0 ? null : (
      <List size="sm">
        {warnings.map((warning) => (
          <List.Item key={warning}>{t(`strength.warnings.${warning}`)}</List.Item>
        ))}
      </List>
    );
  if (isUnsure) {
    return (
      <Stack gap="xs" aria-live="polite">
        <Hint>{t('strength.checking')}</Hint>
        {warningList}
      </Stack>
    );
  }
  const { unit, count } = collusionTime(bits);
  const needed = federation.size.recoverThreshold;
  const width = `${String(Math.max(4, Math.min(100, (bits / FULL_BITS) * 100)))}%`;
  return (
    <div>
      <div className="portal-meter" data-level={level} aria-hidden>
        <div style={{ width }} />
      </div>
      <details className="ward-details">
        <summary>
          <Text span fw={650} c="var(--mantine-color-text)" mr="xs" aria-live="polite">
            {t(`strength.levels.${level}`)}
          </Text>{' '}
          <span>{t('strength.details')}</span>
        </summary>
        <Stack gap="xs">
          <Text size="sm">{t('strength.alone')}</Text>
          {level === 'name' ? null : (
            <Text size="sm">
              {t('strength.collusion', { needed, cores: RENTED_CORES, time: t(`strength.times.${unit}`, { count }) })}
            </Text>
          )}
          <Text size="sm">{t('strength.stolenFiles', { needed })}</Text>
          <Hint>{t('strength.credit')}</Hint>
        </Stack>
      </details>
      <Stack gap="xs" aria-live="polite">
        {warningList}
        {level === 'name' ? <Text size="sm">{t('strength.collusionAtOnce', { needed })}</Text> : null}
        {estimator === undefined && !isPending ? <Hint>{t('strength.rough')}</Hint> : null}
      </Stack>
    </div>
  );
}
