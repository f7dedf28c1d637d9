import { Alert, List, Stack, Text } from '@mantine/core';
import type { SurvivalResponse, TrashView } from '@wardkeep/operator';
import { Hint, Icon } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { useAdminQuery } from '../../api/queries.js';

const useTrash = (): TrashView | null => useAdminQuery('survival', { everyMs: 5000 }).data?.trash ?? null;

/** The text after a deletion. It says "deleted" only if the node has seen that the storage keeps nothing. */
export function useDeletedText(remote: readonly string[]): (after: SurvivalResponse) => string {
  const { t } = useTranslation();
  return ({ trash }) => t(remote.length === 0 || trash?.isSeen === true ? 'trash.deleted' : 'trash.removed');
}

/** Explains why some of the listed files are not in the folder on the provider's website. */
export function HiddenFiles({ remote }: { readonly remote: readonly string[] }): React.JSX.Element | null {
  const { t } = useTranslation();
  const count = useTrash()?.hidden.filter((name) => remote.includes(name)).length ?? 0;
  return count === 0 ? null : <Text size="sm">{t('trash.hidden', { count })}</Text>;
}

/** Names the copies that the storage only hid when the node deleted them. */
export function UndeletedNotice(): React.JSX.Element | null {
  const { t } = useTranslation();
  const names = useTrash()?.undeleted ?? [];
  if (names.length === 0) return null;
  return (
    <Alert color="yellow" icon={<Icon name="warning" />} title={t('trash.title')} role="status">
      <Stack gap="sm">
        <Text size="sm">
          {t('trash.undeleted', { count: names.length })} {t('trash.remedy')}
        </Text>
        <details className="ward-details">
          <summary>{t('oldFiles.names')}</summary>
          <List size="sm" mt="sm" translate="no" style={{ overflowWrap: 'anywhere' }}>
            {names.map((name) => (
              <List.Item key={name}>{name}</List.Item>
            ))}
          </List>
        </details>
      </Stack>
    </Alert>
  );
}

/** Says what the storage keeps, or may keep, of the copies that the node removes. */
export function TrashNotice(): React.JSX.Element {
  const { t } = useTranslation();
  const isUnseen = useTrash()?.isSeen === false;
  return (
    <>
      <UndeletedNotice />
      {isUnseen ? <Hint>{t('trash.unseen')}</Hint> : null}
    </>
  );
}
