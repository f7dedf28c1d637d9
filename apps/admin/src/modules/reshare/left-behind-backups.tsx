import { Code, List, ScrollArea, Text } from '@mantine/core';
import type { ReshareView } from '@wardkeep/protocol';
import { useFormat } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { useNames } from './use-names.js';

/** Names each backup that would be left behind, and the guardians that cannot deal it. */
export function LeftBehindBackups({ reshare }: { readonly reshare: ReshareView }): React.JSX.Element | null {
  const { t } = useTranslation();
  const format = useFormat();
  const namesOf = useNames(reshare);
  const backups = reshare.question?.backups;
  if (backups === undefined) return null;
  const cause = (key: 'lacking' | 'silent', guardians: readonly number[]): string =>
    guardians.length === 0 ? '' : t(`reshare.lost.${key}`, { names: format.list(namesOf(guardians)) });
  return (
    <>
      <ScrollArea.Autosize
        mah={320}
        type="auto"
        scrollbars="y"
        viewportProps={{ tabIndex: 0, role: 'group', 'aria-label': t('reshare.lost.title') }}
      >
        <List size="sm" spacing="xs" listStyleType="none" p={0}>
          {backups.map(({ manifestId, backupId, version, lacking, silent }) => (
            <List.Item key={manifestId}>
              <Code style={{ overflowWrap: 'anywhere' }}>{backupId ?? manifestId}</Code>{' '}
              {version === null ? t('reshare.lost.unknown') : t('reshare.lost.version', { version })}
              <Text size="sm">
                {cause('lacking', lacking)} {cause('silent', silent)}
              </Text>
            </List.Item>
          ))}
        </List>
      </ScrollArea.Autosize>
      <Text size="sm">{t('reshare.lost.advice')}</Text>
    </>
  );
}
