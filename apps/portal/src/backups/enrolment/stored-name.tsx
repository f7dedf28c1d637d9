import { Alert, Group, Text } from '@mantine/core';
import type { IdentityInput, NormalizedIdentity } from '@wardkeep/protocol/internal';
import { Icon, readableDisplay, readableIdentity } from '@wardkeep/ui';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';

interface StoredNameProps {
  readonly identity: IdentityInput;
  readonly normalized: Pick<NormalizedIdentity, 'display' | 'warnings'>;
  /** Shown opposite the name. */
  readonly children?: ReactNode;
}

/** The words of a text, whatever their case and order. */
const wordsOf = (text: string): string => (text.toLowerCase().match(/[\p{L}\p{M}]+/gu) ?? []).sort().join(' ');

/** A name as it was typed, and also as guardians will store it if that has other letters: without a title, or in Latin ones. */
export function StoredName({ identity, normalized, children }: StoredNameProps): React.JSX.Element {
  const { t } = useTranslation('later');
  const { display, warnings } = normalized;
  const typed = readableIdentity({ identity, display });
  const stored = readableDisplay(display);
  return (
    <>
      <Group justify="space-between" wrap="nowrap" gap="xs">
        <div style={{ overflowWrap: 'anywhere' }}>
          <Text fw={650} translate="no">
            {typed}
          </Text>
          {wordsOf(typed) === wordsOf(stored) ? null : (
            <Text size="sm">
              {t('identity.storedAs')} <span translate="no">{stored}</span>
            </Text>
          )}
        </div>
        {children}
      </Group>
      {warnings.map((warning) => (
        <Alert key={warning} color="yellow" variant="light" mt="sm" fw={400} icon={<Icon name="info" />}>
          {t(`identity.warnings.${warning}`)}
        </Alert>
      ))}
    </>
  );
}
