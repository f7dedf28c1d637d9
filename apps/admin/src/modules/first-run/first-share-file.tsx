import { Alert, Button, Text } from '@mantine/core';
import type { CopiesResponse } from '@wardkeep/operator';
import { ErrorNotice, Icon } from '@wardkeep/ui';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Link } from 'react-router';
import { useAdminQuery, useFederation } from '../../api/queries.js';
import { ConfirmButton } from '../../shell/confirm-button.js';
import { Loading } from '../../shell/loading.js';
import { findSelf } from '../federation/find-self.js';
import { EVERY_MS } from '../federation/founding-page.js';
import { CopiesCard } from '../share-files/copies/copies-card.js';
import { CopySetup } from '../share-files/copies/copy-setup.js';
import { copyStateOf, isSetUp } from '../share-files/copies/copy-state.js';
import { useUnfinishedSheet } from '../share-files/copies/unfinished-sheet.js';
import { useCopies } from '../share-files/copies/use-copies.js';

interface LastStepProps {
  readonly onDone: () => void;
}

/** Ends the wizard, with a warning unless a share file has left this machine. */
function Finish({ isDone, onDone }: LastStepProps & { readonly isDone: boolean }): React.JSX.Element {
  const { t } = useTranslation();
  if (isDone) return <Button onClick={onDone}>{t('firstRun.finish')}</Button>;
  return (
    <ConfirmButton
      label={t('firstRun.skip')}
      question={t('firstRun.skipAsk')}
      yes={t('firstRun.skipYes')}
      loading={false}
      onYes={onDone}
    />
  );
}

function Copies({ status, onDone }: LastStepProps & { readonly status: CopiesResponse }): React.JSX.Element {
  const [unfinished] = useUnfinishedSheet(status.fingerprint);
  const [wasSetUp] = useState(isSetUp(status) && unfinished === null);
  const isDownloaded = useAdminQuery('shareFiles').data?.kept?.isOutdated === false;
  const isWorking = copyStateOf(status) === 'working' && unfinished === null;
  if (wasSetUp) {
    return (
      <>
        <CopiesCard status={status} />
        <Finish isDone={isWorking} onDone={onDone} />
      </>
    );
  }
  return (
    <>
      <CopySetup status={status} goal="storage" />
      <Finish isDone={isSetUp(status) ? isWorking : isDownloaded} onDone={onDone} />
    </>
  );
}

/** The wizard's last step. It waits until a newcomer has its shares: an earlier file would lack them. */
export function FirstShareFile({ onDone }: LastStepProps): React.JSX.Element {
  const { t } = useTranslation();
  const copies = useCopies();
  const reshares = useAdminQuery('reshares', { everyMs: EVERY_MS });
  const status = useFederation(EVERY_MS).data;
  if (status === undefined || copies.isPending || reshares.isPending) return <Loading />;
  if (copies.data === undefined) return <ErrorNotice error={copies.error} />;
  const { config } = status;
  const newest = reshares.data?.reshares[0];
  const self = findSelf(config)?.index;
  const isMoving = newest?.stage === 'moving' && newest.active.every((index) => index !== self);
  const isJoining = self === undefined || isMoving || newest?.transfer !== undefined;
  if (isJoining || !status.acting) {
    return (
      <>
        <Alert color="gray" icon={<Icon name="clock" />} role="status">
          <Text size="sm">{t('firstRun.share-file.waiting')}</Text>
          <Link to={isJoining ? '/renewal' : '/federation'}>{t('firstRun.share-file.progress')}</Link>
        </Alert>
        <Finish isDone={false} onDone={onDone} />
      </>
    );
  }
  return (
    <>
      <Text fw={600} role="status">
        {t('firstRun.share-file.member', { name: config?.name })}
      </Text>
      <Copies status={copies.data} onDone={onDone} />
    </>
  );
}
