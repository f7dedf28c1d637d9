import { Alert, List, Stack, Text } from '@mantine/core';
import { ErrorNotice, Icon, useFormat } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { useAdminQuery, useMe } from '../../api/queries.js';
import { useAction } from '../../api/use-action.js';
import { ConfirmButton } from '../../shell/confirm-button.js';
import { HiddenFiles, useDeletedText } from './trash-notice.js';

function Names({
  text,
  names,
}: {
  readonly text: string;
  readonly names: readonly string[];
}): React.JSX.Element | null {
  if (names.length === 0) return null;
  return (
    <>
      <Text size="sm">{text}</Text>
      <List size="sm" translate="no" style={{ overflowWrap: 'anywhere' }}>
        {names.map((name) => (
          <List.Item key={name}>{name}</List.Item>
        ))}
      </List>
    </>
  );
}

/** The files and databases that may be newer than the restored file, if there are any, and the consent to delete them. */
export function NewerFilesNotice(): React.JSX.Element | null {
  const { t } = useTranslation();
  const format = useFormat();
  const isAdmin = useMe().data?.role === 'admin';
  const files = useAdminQuery('survival', { everyMs: 5000 }).data?.newerFiles ?? null;
  const action = useAction('deleteNewerShareFiles', {
    refetch: ['survival', 'conditions'],
    done: useDeletedText(files?.remote ?? []),
  });
  if (files === null) return null;
  const { listId, restoredFileAt, local, remote, databases } = files;
  const names = [...local, ...remote];
  return (
    <Alert
      color="yellow"
      icon={<Icon name="warning" />}
      title={t('conditions.list.newer-share-files.summary')}
      role="status"
    >
      <Stack gap="sm">
        <Names
          text={`${t('newerFiles.count', { count: names.length })} ${t('conditions.list.newer-share-files.remedy')}`}
          names={names}
        />
        <Names text={t('newerFiles.databases')} names={databases.map(({ name }) => name)} />
        <HiddenFiles remote={remote} />
        {restoredFileAt === null ? null : (
          <Text size="sm">{t('newerFiles.restored', { time: format.time(restoredFileAt) })}</Text>
        )}
        <Text size="sm">{t('newerFiles.rescue')}</Text>
        <Text size="sm">{t('newerFiles.later')}</Text>
        <ErrorNotice error={action.error} />
        {isAdmin ? (
          <ConfirmButton
            // A file that appears while the question is open needs a new answer.
            key={listId}
            label={t('newerFiles.delete')}
            question={t('newerFiles.ask')}
            yes={t('oldFiles.yesRisk')}
            loading={action.isPending}
            onYes={() => action.mutate({ body: { listId } })}
          />
        ) : (
          <Text size="sm">{t('conditions.needsAdmin')}</Text>
        )}
      </Stack>
    </Alert>
  );
}
