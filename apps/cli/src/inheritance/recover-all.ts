import {
  claimStatus,
  openItems,
  opensNow,
  recallGuess,
  recover,
  WrongMemorableError,
  type ClaimedBackupStatus,
  type OpenedItems,
} from '@wardkeep/client/internal';
import { isWordless, type SeedDoubt } from '@wardkeep/protocol/internal';
import { doubtLine, earlierLine, HEIRS_DOUBT_STEP } from '../backups/name-lock.view.js';
import { UNMATCHED_STEP } from '../command/name-lock-advice.js';
import { CliError } from '../command/cli-error.js';
import type { Call, CommandOutcome } from '../command/define-command.js';
import { withDevice } from '../command/device-state.js';
import { failureOf } from '../command/failure.js';
import { writeSecrets, writtenLines, type SecretFiles, type WrittenSecret } from '../release/secret-files.js';
import { openedLines } from './claim.view.js';

function reasonOf({ manifestId, guessesLeft }: ClaimedBackupStatus, result: OpenedItems): string {
  const failure = result.failed.find((each) => each.manifestId === manifestId);
  if (failure !== undefined) return failureOf(failure.error).code;
  if (result.wrong.includes(manifestId)) return 'WRONG_MEMORABLE';
  return guessesLeft === 0 ? 'PATH_LOCKED' : 'NOT_TRIED';
}

/**
 * Runs `claim recover --all`: opens every releasable backup of an inheritance, and stops at the first that the phrase does not open.
 *
 * @param ask - reads the phrase; called only if a backup needs one
 * @returns null if no backup is releasable, or none could be tried
 * @throws WrongMemorableError or the first failure, if nothing was opened
 */
export async function recoverAll(
  call: Call<{ readonly state?: string | undefined; readonly claim?: string | undefined }>,
  outputs: SecretFiles,
  ask: () => Promise<string>,
): Promise<CommandOutcome | null> {
  const { state, claim } = call.options;
  const { claimId, backups, heirs, awaitedGuardians, hasUnmatched } = await withDevice(call, state, (context) =>
    claimStatus(context, claim),
  );
  const ready = backups.filter(opensNow);
  const needed = (['phrase', 'memorable'] as const).find((kind) => ready.some(({ unlock }) => unlock === kind));
  const items = ready.filter(({ unlock }) => unlock !== null && (unlock === needed || isWordless(unlock)));
  const input = needed === undefined ? null : { claimId, memorable: await ask() };
  const secrets: WrittenSecret[] = [];
  const doubted: { readonly backupId: string; readonly doubt: SeedDoubt }[] = [];
  const result = await withDevice(call, state, async (context) =>
    openItems({
      items,
      known: input === null ? [] : await recallGuess(context, input),
      async open({ manifestId }) {
        const recovered = await recover(context, { claimId, ...input, backup: manifestId });
        if (recovered.doubt !== undefined) doubted.push({ backupId: recovered.backupId, doubt: recovered.doubt });
        try {
          secrets.push(...(await writeSecrets(recovered.secrets, outputs)));
        } finally {
          for (const { bytes } of recovered.secrets) bytes.wipe();
        }
      },
    }),
  );
  if (call.signal.aborted) throw new CliError('INTERRUPTED', 'interrupted');
  if (result.opened.length === 0) {
    if (result.failed[0] !== undefined) throw result.failed[0].error;
    const wrong = result.counted ?? items.find(({ manifestId }) => result.wrong.includes(manifestId));
    if (wrong === undefined) return null;
    throw new WrongMemorableError(wrong.guessesLeft);
  }
  const closed = ready
    .filter(({ manifestId }) => !result.opened.includes(manifestId))
    .map((backup) => ({ backupId: backup.backupId, reason: reasonOf(backup, result) }));
  const blocked = (heirs ?? []).filter(({ backupId }) => ready.every((each) => each.backupId !== backupId));
  return {
    json: {
      opened: result.opened.length,
      secrets,
      closed,
      blocked,
      ...(doubted.length > 0 && { doubted }),
      hasUnmatched,
    },
    text: [
      ...writtenLines(secrets),
      ...doubted.flatMap(({ backupId, doubt }) => [doubtLine(backupId, doubt), HEIRS_DOUBT_STEP]),
      ...ready.flatMap(({ backupId, hasEarlier }) => (hasEarlier === true ? earlierLine(backupId) : [])),
      ...(hasUnmatched ? [`Also, ${UNMATCHED_STEP}`] : []),
      ...openedLines(result.opened.length, ready.length, blocked, awaitedGuardians !== undefined),
      ...closed.map(({ backupId, reason }) => `Not opened (${reason}); to try it alone, pass --backup ${backupId}`),
    ],
  };
}
