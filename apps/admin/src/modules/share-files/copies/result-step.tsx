import { Alert, Button, List, Text } from '@mantine/core';
import { useMutation, useQueryClient } from '@tanstack/react-query';
import type { CopiesResponse } from '@wardkeep/operator';
import type { RescueSheet } from '@wardkeep/protocol/internal';
import { ErrorNotice, Icon } from '@wardkeep/ui';
import { type ReactNode, useEffect } from 'react';
import { useTranslation } from 'react-i18next';
import { Loading } from '../../../shell/loading.js';
import { useStepUp } from '../../auth/step-up.js';
import { NewerFilesNotice } from '../../survival/newer-files-notice.js';
import { isDelivered } from './copy-state.js';
import { CopyNow, CopyStatus, ScheduleOffer } from './copy-status.js';
import { openNewestCopy } from './open-newest-copy.js';
import { StepCard } from './step-card.js';
import { StorageNotices } from './storage-notices.js';

interface ResultStepProps {
  readonly status: CopiesResponse;
  /** Null if the present sheet stays. */
  readonly sheet: RescueSheet | null;
  /** What is left to do about a former sheet or storage. */
  readonly chores: readonly string[];
  readonly onOpened: () => void;
  readonly onBack: () => void;
  /** The way out, shown after success. */
  readonly children: ReactNode;
}

/** Waits for a copy, and calls a new sheet good only once it has opened that copy. */
export function ResultStep({ status, sheet, chores, onOpened, onBack, children }: ResultStepProps): React.JSX.Element {
  const { t } = useTranslation();
  const withStepUp = useStepUp();
  const queries = useQueryClient();
  const isWorking = isDelivered(status);
  const { mutate: open, ...opening } = useMutation({
    gcTime: 0,
    mutationFn: (scanned: RescueSheet) => withStepUp(() => openNewestCopy(scanned)),
    onSuccess: onOpened,
    onError: () => queries.invalidateQueries({ queryKey: ['copies'] }),
  });
  const isDue = isWorking && opening.isIdle;
  useEffect(() => {
    if (isDue && sheet !== null) open(sheet);
  }, [isDue, sheet, open]);

  if (sheet === null ? isWorking : opening.isSuccess) {
    return (
      <StepCard step="result">
        {sheet === null ? (
          <CopyStatus status={status} />
        ) : (
          <>
            <Alert color="green" icon={<Icon name="check" />} role="status">
              {t('copies.result.opened')}
            </Alert>
            <List type="ordered" spacing="xs" style={{ overflowWrap: 'anywhere' }}>
              {[t('copies.result.date'), t('copies.result.building'), ...chores].map((chore) => (
                <List.Item key={chore}>{chore}</List.Item>
              ))}
            </List>
          </>
        )}
        <StorageNotices status={status} />
        <NewerFilesNotice />
        <ScheduleOffer />
        {children}
      </StepCard>
    );
  }
  return (
    <StepCard step="result">
      {isWorking ? null : <CopyStatus status={status} />}
      {sheet === null ? null : <Text>{t('copies.result.notYet')}</Text>}
      {status.isCopying || isWorking ? null : <NewerFilesNotice />}
      {opening.isPending || status.isCopying ? (
        <Loading />
      ) : (
        <>
          <ErrorNotice error={opening.error}>
            <Button variant="default" onClick={opening.reset}>
              {t('copies.result.again')}
            </Button>
          </ErrorNotice>
          {isWorking ? null : <CopyNow status={status} />}
          <Button variant="subtle" onClick={onBack}>
            {t('copies.confirm.back')}
          </Button>
        </>
      )}
    </StepCard>
  );
}
