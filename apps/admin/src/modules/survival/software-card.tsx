import { Text } from '@mantine/core';
import type { SurvivalResponse } from '@wardkeep/operator';
import { SectionCard, useFormat } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';

export function SoftwareCard({ endedRuntime, newerRelease }: SurvivalResponse): React.JSX.Element | null {
  const { t } = useTranslation();
  const format = useFormat();
  if (endedRuntime === null && newerRelease === null) return null;
  return (
    <SectionCard title={t('software.title')}>
      {newerRelease === null ? null : <Text>{t('software.release', { version: newerRelease })}</Text>}
      {endedRuntime === null ? null : (
        <Text>{t('software.runtime', { version: endedRuntime.version, date: format.date(endedRuntime.endedAt) })}</Text>
      )}
    </SectionCard>
  );
}
