import {
  isPendingError,
  recoverReviewed,
  type OwnPolicy,
  type Ownership,
  type Recovered,
  type RecoverInput,
} from '@wardkeep/client/internal';
import { choiceLines, offerLines } from '../backups/choose-conditions.command.js';
import { doubtLine, doubtSteps, earlierLine, HEIRS_DOUBT_STEP } from '../backups/name-lock.view.js';
import { policyLines } from '../backups/policy.view.js';
import type { Call } from '../command/define-command.js';
import { withDevice } from '../command/device-state.js';
import { failureOf } from '../command/failure.js';
import { joinLines } from '../terminal/safe-terminal.js';
import type { Terminal } from '../terminal/terminal.js';
import { formatTime } from '../terminal/time.js';
import { type SecretFiles, writeSecrets, writtenLines, type WrittenSecret } from './secret-files.js';

export interface RecoverOptions {
  readonly state?: string | undefined;
  readonly claim?: string | undefined;
  readonly backup?: string | undefined;
  readonly memorableFile?: string | undefined;
  readonly out: string;
  readonly keepKeys: boolean;
  readonly ownVersion?: boolean;
  readonly conditions?: string | undefined;
  readonly all: boolean;
}

/** Prints the conditions that a recovery signs again, unless the owner set none. On a terminal she confirms her heirs. */
export async function reviewConditions(terminal: Terminal, backupId: string, policy: OwnPolicy): Promise<boolean> {
  const { recovery = {}, inheritance } = policy.paths;
  if (policy.plan === null && inheritance === undefined && Object.keys(recovery).length === 0) return true;
  terminal.err(joinLines(['The renewal signs these conditions again:', ...policyLines(backupId, policy, null)]));
  if (inheritance === undefined || !terminal.isInteractive) return true;
  return (await terminal.ask('Type yes if they are yours: ')).toLowerCase() === 'yes';
}

export interface BackupOutcome {
  readonly recovered: Recovered;
  readonly json: Record<string, unknown>;
  readonly text: readonly string[];
}

/** Recovers one backup into files. The secrets are on disk before the owner key or the backup changes. */
export async function openBackup(
  memorable: string | null,
  outputs: SecretFiles,
  call: Call<RecoverOptions>,
): Promise<BackupOutcome> {
  const { state, claim, backup, keepKeys, conditions, ownVersion = false } = call.options;
  let written: readonly WrittenSecret[] = [];
  const input: RecoverInput = {
    ...(memorable === null ? {} : { memorable }),
    afterwards: keepKeys ? 'nothing' : 'rotate',
    isOwnVersion: ownVersion,
    conditions,
    onSecrets: async (secrets) => {
      written = await writeSecrets(secrets, outputs);
    },
    ...(claim === undefined ? {} : { claimId: claim }),
    ...(backup === undefined ? {} : { backup }),
  };
  const recovered = await withDevice(call, state, (context) =>
    recoverReviewed(context, input, (backupId, policy) => reviewConditions(call.terminal, backupId, policy)),
  );
  for (const { bytes } of recovered.secrets) bytes.wipe();
  return { recovered, ...outcome(recovered, written) };
}

function outcome(
  { backupId, backupVersion, label, createdAt, deletedAt, doubt, hasEarlier, culprits, ownership }: Recovered,
  secrets: readonly WrittenSecret[],
) {
  const { status, error, conditions } = ownership;
  const code = error === undefined ? null : failureOf(error).code;
  return {
    json: {
      backupId,
      backupVersion,
      label,
      createdAt,
      deletedAt,
      doubt,
      hasEarlier,
      secrets,
      ownership: status,
      ownershipError: code,
      conditions,
      culprits,
    },
    text: [
      ...(label === undefined || label === secrets[0]?.label ? [] : [`Opened “${label}”.`]),
      ...writtenLines(secrets),
      ...culprits.map(({ index, reason }) => `Guardian ${String(index)} sent an invalid response: ${reason}.`),
      ...(doubt === undefined || status === 'unchanged' ? ownershipLines(backupId, ownership, code) : []),
      ...(hasEarlier === true ? [earlierLine(backupId)] : []),
      ...(doubt === undefined
        ? []
        : [doubtLine(backupId, doubt), ...(status === 'unchanged' ? [HEIRS_DOUBT_STEP] : doubtSteps(backupId))]),
      ...(deletedAt === undefined || status === 'unchanged'
        ? []
        : [
            `Its deletion of ${formatTime(deletedAt)} is CANCELLED, also for heirs. To delete it again: wardkeep delete --backup=${backupId}`,
          ]),
    ],
  };
}

function ownershipLines(
  backupId: string,
  { status, conditions = [], error }: Ownership,
  code: string | null,
): string[] {
  const owner = 'This device is now the owner of this backup; the lost device has no rights over it.';
  const later =
    code === null
      ? 'It is not renewed, and its conditions still apply. Correct them with "wardkeep policy set", then run: wardkeep renew'
      : `Some guardians do not have new keys yet (${code}). When all are online, run: wardkeep renew --resume`;
  if (status === 'rotated') return [owner, 'Every guardian has new keys for it.'];
  if (status === 'installed' && conditions.length > 0)
    return [
      owner,
      'It is NOT renewed, because someone else may have changed its conditions.',
      ...choiceLines(backupId, conditions),
      'To choose and renew in one step, recover it again with --conditions=ID.',
    ];
  if (status === 'installed') return [owner, later];
  if (code === 'CONDITIONS_UNCONFIRMED')
    return [
      'The backup was not renewed, because a thief may have made this version and set its conditions.',
      ...offerLines(backupId, conditions),
      'Recover the version from before the theft (--backup), or this one with --own-version if you made it.',
    ];
  if (isPendingError(error))
    return [
      `PENDING: the take-over is not confirmed (${code ?? ''}), but may still take effect. Until it does, the lost device keeps its rights: recover again, into another file.`,
    ];
  return code === null
    ? []
    : [`The lost device's key is not replaced yet (${code}): recover again, into another file.`];
}
