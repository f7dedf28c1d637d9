import { useMutation } from '@tanstack/react-query';
import { systemRng } from '@wardkeep/crypto/internal';
import { type CopiesResponse, describeStorage } from '@wardkeep/operator';
import { createRescueSheet, type RescueSheet } from '@wardkeep/protocol/internal';
import { useEffect, useState } from 'react';
import { call } from '../../../api/request.js';
import { useSheetStorage } from './sheet-storage.js';
import type { ChosenStorage } from './storage-step.js';
import { sheetIdOf, type UnfinishedSheet, useUnfinishedSheet } from './unfinished-sheet.js';

/** What the guardian came to change. The other is asked for too where it is needed. */
export type SetupGoal = 'sheet' | 'storage';

/** `sheet` is the only place that holds the key. */
type SetupState =
  | { readonly step: 'storage'; readonly storage: ChosenStorage | null; readonly sheet: null }
  | { readonly step: 'print'; readonly storage: ChosenStorage; readonly sheet: RescueSheet }
  | {
      readonly step: 'named' | 'scan' | 'confirm' | 'result';
      readonly storage: ChosenStorage;
      readonly sheet: RescueSheet | null;
    };

interface CopySetup {
  readonly state: SetupState;
  readonly go: (state: SetupState) => void;
  readonly unfinished: UnfinishedSheet | null;
  /** After a restore, the storage line of the sheet that was scanned for it. */
  readonly restoredLine: string | null;
  readonly onSaved: () => void;
  readonly finishSheet: () => void;
  /** Goes on from a storage that has passed its test. */
  readonly choose: (storage: ChosenStorage) => Promise<void>;
  readonly printNew: (storage: ChosenStorage) => void;
  readonly printError: Error | null;
}

/** The order of the steps: storage, print, scan, confirm, result. A sheet that stays needs no printing or scanning. */
export function useCopySetup(status: CopiesResponse, goal: SetupGoal): CopySetup {
  const [state, go] = useState<SetupState>({ step: 'storage', storage: null, sheet: null });
  const [unfinished, setUnfinished] = useUnfinishedSheet(status.fingerprint);
  const { lineOf, note } = useSheetStorage();
  const restoredLine = status.storage === null ? lineOf(status.fingerprint) : null;
  useEffect(() => () => state.sheet?.identity.wipe(), [state.sheet]);
  const makeSheet = async (storage: ChosenStorage): Promise<void> => {
    const { name: guardian } = await call('card');
    const madeAt = Date.now();
    const about = { fingerprint: status.fingerprint, guardian, storage: storage.name, now: madeAt };
    const sheet = createRescueSheet(about, systemRng);
    setUnfinished({
      id: await sheetIdOf(sheet),
      storage: storage.name,
      madeAt,
      formerSetAt: status.sheet?.setAt ?? null,
    });
    go({ step: 'print', storage, sheet });
  };
  const print = useMutation({ gcTime: 0, mutationFn: makeSheet });
  const choose = async (storage: ChosenStorage): Promise<void> => {
    const canKeepSheet = goal === 'storage' && status.sheet?.mustBeReplaced === false;
    const isSame = storage.name === (status.storage === null ? restoredLine : describeStorage(status.storage));
    if (unfinished?.storage === storage.name) go({ step: 'scan', storage, sheet: null });
    else if (canKeepSheet && isSame) go({ step: 'confirm', storage, sheet: null });
    else if (canKeepSheet && status.storage === null) go({ step: 'named', storage, sheet: null });
    else await makeSheet(storage);
  };
  const onSaved = (): void => {
    if (lineOf(status.fingerprint) !== null) note(null);
    if (state.step === 'confirm') go({ ...state, step: 'result' });
  };
  const finishSheet = (): void => setUnfinished(null);
  const printing = { printNew: print.mutate, printError: print.error };
  return { state, go, unfinished, restoredLine, onSaved, finishSheet, choose, ...printing };
}
