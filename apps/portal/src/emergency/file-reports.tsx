import { Stack, Text } from '@mantine/core';
import type { ShareFileReport } from '@wardkeep/client/emergency';
import { errorCode, SectionCard, useFormat } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';

/** Each file's date and origin, or the reason why it was left out. */
export function FileReports({ files }: { readonly files: readonly ShareFileReport[] }): React.JSX.Element | null {
  const { t } = useTranslation('emergency');
  const format = useFormat();
  if (files.length === 0) return null;
  const describe = (file: ShareFileReport): string => {
    if (file.error !== null) return t('leftOut', { why: t([`errors.${errorCode(file.error)}.title`, 'unreadable']) });
    const { guardian, federation, epoch: set, needed } = file;
    const made = t('made', { date: format.time(file.createdAt), guardian, federation, set, needed });
    return file.matchesSheet ? `${made} ${t('matchesSheet')}` : made;
  };
  return (
    <SectionCard title={t('reports')}>
      <Stack gap="sm" style={{ overflowWrap: 'anywhere' }}>
        {files.map((file, at) => (
          <div key={at}>
            <Text size="sm" fw={600}>
              {file.name}
            </Text>
            <Text size="sm">{describe(file)}</Text>
          </div>
        ))}
      </Stack>
    </SectionCard>
  );
}
