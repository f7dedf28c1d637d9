import { Alert, Button, List, Stack, Text } from '@mantine/core';
import type { RestoreResult } from '@wardkeep/operator';
import { CopyText, Icon, Page, useFormat } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';

/** The outcome of a restore, and what the operator does next. */
export function RestoredNotice(props: {
  readonly result: RestoreResult;
  /** A restore with a rescue sheet disables the accounts, and its next screens protect the key. */
  readonly isBySheet: boolean;
  /** The setup code that authorized the restore. It can still register one passkey. */
  readonly code: string;
  readonly onContinue: () => void;
}): React.JSX.Element {
  const { t } = useTranslation();
  const format = useFormat();
  const { header, versions, damaged } = props.result;
  const { guardian, place } = header;
  const time = format.time(header.createdAt);
  const text =
    place === null
      ? t('restore.done.alone', { time })
      : t('restore.done.member', { time, index: place.index, federation: place.federation, epoch: place.epoch });
  return (
    <Page title={t('restore.done.title', { guardian })} text={text}>
      <div className="ward-card">
        <Stack>
          {damaged === 0 ? null : (
            <Alert color="red" icon={<Icon name="warning" />} role="alert">
              {t('restore.done.damaged', { damaged, versions })}
            </Alert>
          )}
          {damaged === 0 && versions > 0 ? <Text>{t('restore.done.intact', { count: versions })}</Text> : null}
          <List size="sm" spacing="sm">
            <List.Item>
              <Text size="sm" mb="xs">
                {t(props.isBySheet ? 'restore.done.newSignIn' : 'restore.done.signIn')}
              </Text>
              <CopyText text={props.code} label={t('restore.done.copyCode')} />
            </List.Item>
            {place === null ? null : <List.Item>{t('shareFiles.afterRestore')}</List.Item>}
            {props.isBySheet ? null : <List.Item>{t('restore.done.key')}</List.Item>}
          </List>
          <Button onClick={props.onContinue}>{t('restore.done.continue')}</Button>
        </Stack>
      </div>
    </Page>
  );
}
