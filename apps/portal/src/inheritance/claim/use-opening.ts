import type { ClaimedBackupStatus, OpenedItems, Recovered } from '@wardkeep/client/internal';
import { openItems } from '@wardkeep/client/browser';
import { useState } from 'react';
import { useTask } from '../../device/use-task.js';

/** An opened item. It is never stored. */
export interface OpenedItem extends Pick<
  Recovered,
  'manifestId' | 'backupId' | 'label' | 'secrets' | 'createdAt' | 'doubt' | 'hasEarlier'
> {
  /** Milliseconds since 1970. */
  readonly openedAt: number;
}

/** The ways to unlock an item that need input. */
export type Unlock = 'phrase' | 'memorable';

const NOTHING_TYPED = Object.freeze({ phrase: '', memorable: '' });

export interface Opening extends Pick<ReturnType<typeof useTask>, 'isRunning' | 'progress' | 'error'> {
  readonly opened: readonly OpenedItem[];
  /** The typed text for each unlock method. It is cleared once it has nothing more to open. */
  readonly typed: Readonly<Record<Unlock, string>>;
  readonly type: (unlock: Unlock, text: string) => void;
  /** The outcome of the last attempt. */
  readonly result: OpenedItems | null;
  /** @param secret - null if no item needs input */
  readonly open: (items: readonly ClaimedBackupStatus[], secret: string | null) => void;
}

/** @param onTried - called after each attempt, because the guesses left may have changed */
export function useOpening(claimId: string, onTried: () => void): Opening {
  const task = useTask();
  const [opened, setOpened] = useState<readonly OpenedItem[]>([]);
  const [result, setResult] = useState<OpenedItems | null>(null);
  const [typed, setTyped] = useState<Opening['typed']>(NOTHING_TYPED);
  const open: Opening['open'] = (items, secret) => {
    void task.run(async (client, options) => {
      setResult(null);
      const input = secret === null ? { claimId } : { claimId, memorable: secret };
      const outcome = await openItems({
        items,
        known: secret === null ? [] : await client.recallGuess({ claimId, memorable: secret }, options),
        async open({ manifestId }) {
          const {
            backupId,
            label = '',
            secrets,
            createdAt,
            doubt,
            hasEarlier,
          } = await client.recover({ ...input, backup: manifestId }, options);
          setOpened((before) => [
            ...before,
            {
              manifestId,
              backupId,
              label,
              secrets,
              createdAt,
              ...(doubt && { doubt }),
              ...(hasEarlier && { hasEarlier }),
              openedAt: Date.now(),
            },
          ]);
        },
      });
      setResult(outcome);
      if (secret !== null && outcome.opened.length === items.length) setTyped(NOTHING_TYPED);
      onTried();
    });
  };
  const type: Opening['type'] = (unlock, text) => {
    setTyped({ ...NOTHING_TYPED, [unlock]: text });
    // The last outcome says nothing about a changed phrase.
    task.reset();
    setResult(null);
  };
  const error = task.error ?? result?.failed[0]?.error ?? null;
  return { opened, result, error, isRunning: task.isRunning, progress: task.progress, typed, type, open };
}
