import { Alert, Button, Checkbox, Stack, Text } from '@mantine/core';
import { useMutation, useQueryClient } from '@tanstack/react-query';
import { shareFileRequest } from '@wardkeep/protocol/internal';
import { ErrorNotice, Form, Icon } from '@wardkeep/ui';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Link } from 'react-router';
import { useAdminQuery, useFederation } from '../../api/queries.js';
import { send } from '../../api/request.js';
import { ConfirmButton } from '../../shell/confirm-button.js';
import { Loading } from '../../shell/loading.js';
import { useStepUp } from '../auth/step-up.js';
import { findSelf } from '../federation/find-self.js';
import { EVERY_MS } from '../federation/founding-page.js';
import { isExplained, RollbackNotice } from '../federation/rollback-notice.js';
import { downloadShareFile } from '../share-files/download-share-file.js';
import { PassphraseField } from '../share-files/passphrase-field.js';

/** One passphrase serves the download and, if the installation has a folder for them, the daily files. */
function ShareFileForm({ folder }: { readonly folder: string | null }): React.JSX.Element {
  const { t } = useTranslation();
  const queries = useQueryClient();
  const withStepUp = useStepUp();
  const [passphrase, setPassphrase] = useState('');
  const [isKept, setKept] = useState(false);
  const make = useMutation({
    mutationFn: async () => {
      // The download comes first, so that an unusable folder does not leave the guardian without any file.
      await withStepUp(() => downloadShareFile({ passphrase }));
      if (folder === null) return;
      const schedule = { folder, everyHours: 24, keep: 7, passphrase };
      await withStepUp(() => send('scheduleShareFiles', { body: { schedule } }));
    },
    onSettled: () => queries.invalidateQueries({ queryKey: ['shareFiles'] }),
  });
  const isValid = shareFileRequest.safeParse({ passphrase }).success;
  const change = (value: string): void => {
    setPassphrase(value);
    setKept(false);
    make.reset();
  };
  return (
    <Form noValidate onSubmit={() => make.mutate()}>
      <Stack className="ward-card">
        <PassphraseField
          value={passphrase}
          onChange={change}
          error={isKept && !isValid ? t('shareFiles.tooShort') : null}
        />
        <Checkbox
          label={t('firstRun.share-file.kept')}
          checked={isKept}
          onChange={(event) => setKept(event.currentTarget.checked)}
        />
        <Text size="sm">{t('firstRun.share-file.apart')}</Text>
        <Text size="sm" style={{ overflowWrap: 'anywhere' }}>
          {folder === null ? t('firstRun.share-file.byHand') : t('firstRun.share-file.daily', { folder })}
        </Text>
        <ErrorNotice error={make.error} />
        {make.isSuccess ? (
          <Alert color="green" icon={<Icon name="check" />} role="status">
            {t('shareFiles.made')}
          </Alert>
        ) : null}
        <Button
          type="submit"
          variant={make.isSuccess ? 'default' : 'filled'}
          disabled={!isKept || !isValid}
          loading={make.isPending}
        >
          {t('shareFiles.save')}
        </Button>
      </Stack>
    </Form>
  );
}

/** The wizard's last step. It waits until a newcomer has its shares, or a restore is acknowledged: an earlier file would lack them. */
export function FirstShareFile({ onDone }: { readonly onDone: () => void }): React.JSX.Element {
  const { t } = useTranslation();
  const folder = useAdminQuery('firstRun').data?.shareFilesFolder ?? null;
  const files = useAdminQuery('shareFiles');
  const reshares = useAdminQuery('reshares', { everyMs: EVERY_MS });
  const status = useFederation(EVERY_MS).data;
  if (status === undefined || files.isPending || reshares.isPending) return <Loading />;
  if (files.data === undefined) return <ErrorNotice error={files.error} />;
  const { config } = status;
  const newest = reshares.data?.reshares[0];
  const self = findSelf(config)?.index;
  const isMoving = newest?.stage === 'moving' && newest.active.every((index) => index !== self);
  const isJoining = self === undefined || isMoving || newest?.transfer !== undefined;
  const { kept, schedule } = files.data;
  const isDone = kept?.isOutdated === false && (folder === null || schedule?.folder === folder);
  return (
    <>
      {isExplained(status) ? (
        <RollbackNotice status={status} isAdmin />
      ) : isJoining || !status.acting ? (
        <Alert color="gray" icon={<Icon name="clock" />} role="status">
          <Text size="sm">{t('firstRun.share-file.waiting')}</Text>
          <Link to={isJoining ? '/renewal' : '/federation'}>{t('firstRun.share-file.progress')}</Link>
        </Alert>
      ) : (
        <>
          <Alert color="green" icon={<Icon name="check" />} role="status">
            {t('firstRun.share-file.member', { name: config?.name })}
          </Alert>
          <ShareFileForm folder={folder} />
        </>
      )}
      {isDone ? (
        <Button onClick={onDone}>{t('firstRun.finish')}</Button>
      ) : (
        <ConfirmButton
          label={t('firstRun.skip')}
          question={t('firstRun.skipAsk')}
          yes={t('firstRun.skipYes')}
          loading={false}
          onYes={onDone}
        />
      )}
    </>
  );
}
