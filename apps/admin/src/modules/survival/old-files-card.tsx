import { Alert, List, Stack, Text } from '@mantine/core';
import type { OldFilesView } from '@wardkeep/operator';
import { isDeletionRisky } from '@wardkeep/protocol/internal';
import { ErrorNotice, Icon, SectionCard, useFormat } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { useMe } from '../../api/queries.js';
import { useAction } from '../../api/use-action.js';
import { ConfirmButton } from '../../shell/confirm-button.js';
import { HiddenFiles, useDeletedText } from './trash-notice.js';

interface Props {
  readonly files: OldFilesView;
}

function Deletion({ files }: Props): React.JSX.Element {
  const { t } = useTranslation();
  const isAdmin = useMe().data?.role === 'admin';
  const done = useDeletedText(files.remote);
  const action = useAction('deleteOldShareFiles', { refetch: ['survival', 'conditions'], done });
  const { epoch, afterwards, leftBehind, local, remote } = files;
  const acceptsRisk = isDeletionRisky(files);
  return (
    <>
      <Alert color={acceptsRisk ? 'orange' : 'gray'} icon={<Icon name="info" />} role="status">
        {t(`oldFiles.afterwards.${afterwards}`)}{' '}
        {leftBehind === 0 ? null : t('oldFiles.leftBehind', { count: leftBehind })}
      </Alert>
      <details className="ward-details">
        <summary>{t('oldFiles.names')}</summary>
        <List size="sm" mt="sm" style={{ overflowWrap: 'anywhere' }}>
          {[...local, ...remote].map((name) => (
            <List.Item key={name}>{name}</List.Item>
          ))}
        </List>
      </details>
      <ErrorNotice error={action.error} />
      {isAdmin ? (
        <ConfirmButton
          // A risk that appears while the question is open needs a new answer.
          key={[epoch, afterwards, leftBehind].join()}
          label={t('oldFiles.delete')}
          question={t('oldFiles.ask')}
          yes={t(acceptsRisk ? 'oldFiles.yesRisk' : 'oldFiles.yes')}
          loading={action.isPending}
          onYes={() => action.mutate({ body: { epoch, acceptsRisk } })}
        />
      ) : (
        <Text size="sm">{t('conditions.needsAdmin')}</Text>
      )}
    </>
  );
}

/** This guardian's files from before a reshare, and what deleting them would put at risk. */
export function OldFilesCard({ files }: Props): React.JSX.Element {
  const { t } = useTranslation();
  const format = useFormat();
  const { local, remote, isOffered, isAfterTheft, waitingFor } = files;
  return (
    <SectionCard title={t(isOffered ? 'conditions.list.old-share-files.summary' : 'oldFiles.title')}>
      <Text>
        {t('oldFiles.count', { count: local.length + remote.length })}{' '}
        {t(isAfterTheft ? 'oldFiles.theft' : 'conditions.list.old-share-files.remedy')}
      </Text>
      <HiddenFiles remote={remote} />
      {isOffered ? null : <Text>{t('oldFiles.automatic')}</Text>}
      {waitingFor.length === 0 ? null : <Text>{t('oldFiles.waiting', { names: format.list(waitingFor) })}</Text>}
      {isOffered ? (
        <Deletion files={files} />
      ) : (
        <details className="ward-details">
          <summary>{t('oldFiles.sooner')}</summary>
          <Stack mt="sm">
            <Deletion files={files} />
          </Stack>
        </details>
      )}
      <Text size="sm">{t('oldFiles.byHand')}</Text>
    </SectionCard>
  );
}
