import { Button } from '@mantine/core';
import { type CopiesResponse, describeStorage } from '@wardkeep/operator';
import { ErrorNotice } from '@wardkeep/ui';
import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { ConfirmStep } from './confirm-step.js';
import { isSetUp } from './copy-state.js';
import { CopyStatus } from './copy-status.js';
import { ResultStep } from './result-step.js';
import { NamedStep, PrintStep, ScanStep } from './sheet-steps.js';
import { StorageStep } from './storage-step.js';
import { UnfinishedNotice } from './unfinished-notice.js';
import type { UnfinishedSheet } from './unfinished-sheet.js';
import { type SetupGoal, useCopySetup } from './use-copy-setup.js';

/** What a new sheet leaves to do about the sheet and the storage that the node had at first. */
function useChores(status: CopiesResponse, unfinished: UnfinishedSheet | null, chosen: string | undefined): string[] {
  const { t } = useTranslation();
  const [storage] = useState(status.storage);
  // After a reload, the node's sheet may already be the unfinished one.
  const [isFirst] = useState(status.sheet === null || unfinished?.formerSetAt === null);
  if (isFirst) return [];
  const isMoved = storage === null || describeStorage(storage) !== chosen;
  return [t(isMoved ? 'copies.result.oldStorage' : 'copies.result.oldFiles'), t('copies.result.oldSheet')];
}

/** Sets up copies, replaces the sheet or changes the storage. `children` are the way out after success. */
export function CopySetup(props: {
  readonly status: CopiesResponse;
  readonly goal: SetupGoal;
  readonly children?: ReactNode;
}): React.JSX.Element {
  const { t } = useTranslation();
  const { status, goal } = props;
  const { state, go, unfinished, restoredLine, onSaved, finishSheet, choose, printNew, printError } = useCopySetup(
    status,
    goal,
  );
  const { step, storage, sheet } = state;
  const chores = useChores(status, unfinished, storage?.name);
  const back = (): void => go({ step: 'storage', storage, sheet: null });
  switch (step) {
    case 'storage': {
      const wanted = unfinished?.storage ?? null;
      const isSame =
        wanted === null ? goal === 'sheet' : wanted === (status.storage && describeStorage(status.storage));
      return (
        <>
          <UnfinishedNotice sheet={unfinished} />
          {status.sheet === null || isSetUp(status) ? null : <CopyStatus status={status} />}
          <StorageStep
            status={status}
            earlier={storage?.form}
            line={wanted ?? restoredLine}
            keepsStorage={isSame && isSetUp(status)}
            onTested={choose}
          />
        </>
      );
    }
    case 'named':
      return (
        <>
          <NamedStep
            storage={storage.name}
            line={restoredLine}
            onBack={back}
            onYes={() => go({ ...state, step: 'confirm' })}
            onNo={() => printNew(storage)}
          />
          <ErrorNotice error={printError} />
        </>
      );
    case 'print':
      return <PrintStep sheet={sheet} storage={storage.name} onPrinted={() => go({ ...state, step: 'scan' })} />;
    case 'scan':
      return (
        <ScanStep expectedId={unfinished?.id} onScanned={(scanned) => go({ step: 'confirm', storage, sheet: scanned })}>
          <Button
            variant="subtle"
            onClick={() => (sheet === null ? printNew(storage) : go({ step: 'print', storage, sheet }))}
          >
            {t(sheet === null ? 'copies.scan.another' : 'copies.scan.back')}
          </Button>
          <ErrorNotice error={printError} />
        </ScanStep>
      );
    case 'confirm':
      return <ConfirmStep storage={storage} sheet={sheet} onSaved={onSaved} onBack={back} />;
    case 'result':
      return (
        <ResultStep status={status} sheet={sheet} chores={chores} onOpened={finishSheet} onBack={back}>
          {props.children}
        </ResultStep>
      );
  }
}
