import {
  claimStatus,
  finishRecovery,
  readState,
  recover,
  restoreBackups,
  type RestoreItem,
  type ClientContext,
  type Ownership,
  type Recovered,
} from '@wardkeep/client/internal';
import { parseEnvelopeOf } from '@wardkeep/protocol/internal';
import { CliError } from '../command/cli-error.js';
import type { Call, CommandOutcome } from '../command/define-command.js';
import { withDevice } from '../command/device-state.js';
import { failureOf } from '../command/failure.js';
import { confirmPhrase } from '../inheritance/confirm-phrase.js';
import { recoverAll } from '../inheritance/recover-all.js';
import { readMemorable } from '../input/ask-secret.js';
import { restoreLines } from './restore-lines.js';
import { SecretFiles, MAX_SECRETS, writeSecrets, writtenLines, type WrittenSecret } from './secret-files.js';

interface RecoverOptions {
  readonly state?: string | undefined;
  readonly claim?: string | undefined;
  readonly backup?: string | undefined;
  readonly memorableFile?: string | undefined;
  readonly out: string;
  readonly keepKeys: boolean;
  readonly ownVersion?: boolean;
  readonly all: boolean;
}

/** Runs `claim recover`. The secrets are on disk before the owner key or the backup changes. */
export async function runRecover(call: Call<RecoverOptions>): Promise<CommandOutcome> {
  const { out } = call.options;
  const outputs = await SecretFiles.reserve(out, MAX_SECRETS);
  try {
    return await recoverInto(outputs, call);
  } finally {
    await outputs.release();
  }
}

async function recoverInto(outputs: SecretFiles, call: Call<RecoverOptions>): Promise<CommandOutcome> {
  const { state, claim, backup, memorableFile, all } = call.options;
  const isHeir = await withDevice(call, state, (context) => isInheritanceClaim(context, claim));
  const mayNeedNone = isHeir && memorableFile === undefined;
  // Standard input can be read only once.
  let asked: Promise<string> | undefined;
  const read = async (): Promise<string> => {
    const typed = await readMemorable(memorableFile, call.terminal, { isNew: false });
    return isHeir ? confirmPhrase(typed, call.terminal) : typed;
  };
  const ask = (): Promise<string> => (asked ??= read());
  if (all && (!outputs.isFolder || (isHeir && backup !== undefined)))
    throw new CliError('USAGE', '--all needs an existing folder as --out, and for heirs no --backup');
  if (!isHeir) return restoreWith(await ask(), outputs, call);
  if (all) {
    const opened = await recoverAll(call, outputs, ask);
    // If nothing could be tried, the attempt below reports why.
    if (opened !== null) return opened;
  }
  try {
    return await inheritWith(mayNeedNone ? null : await ask(), outputs, call);
  } catch (error) {
    // Whether heirs need a phrase is known only after the guardians have decided.
    if (!mayNeedNone || failureOf(error).code !== 'MEMORABLE_MISSING') throw error;
    return inheritWith(await ask(), outputs, call);
  }
}

async function isInheritanceClaim(context: ClientContext, claimId: string | undefined): Promise<boolean> {
  const { claims } = await readState(context);
  const [newest] = [...claims].sort((a, b) => b.openedAt - a.openedAt);
  const selected = claimId === undefined ? newest : claims.find((each) => each.claimId === claimId);
  return selected !== undefined && parseEnvelopeOf(selected.claim, 'claim').body.kind === 'inheritance';
}

async function inheritWith(
  phrase: string | null,
  outputs: SecretFiles,
  call: Call<RecoverOptions>,
): Promise<CommandOutcome> {
  const { recovered, written } = await recoverWith(phrase, outputs, call);
  return outcome(recovered, written);
}

/** Anyone can enrol under a name, so with backups of several keys only the owner can say where to start. */
function firstOf(items: readonly RestoreItem[]): string | undefined {
  const ready = items.filter(({ status }) => status === 'ready');
  if (new Set(items.map(({ madeBy }) => madeBy)).size > 1)
    throw new CliError(
      'USAGE',
      'several devices made backups under this name: add --backup with one of yours from "wardkeep claim status"',
    );
  return ready[0]?.backupId;
}

/** Opens one of an owner's backups, or with `--all` the others too, and lists what is left. */
async function restoreWith(
  memorable: string,
  outputs: SecretFiles,
  call: Call<RecoverOptions>,
): Promise<CommandOutcome> {
  const { state, claim, all } = call.options;
  const listed = all ? ((await withDevice(call, state, (context) => claimStatus(context, claim))).items ?? []) : [];
  const chosen = call.options.backup ?? firstOf(listed);
  if (!all || chosen === undefined) {
    const { recovered, written } = await recoverWith(memorable, outputs, call);
    const { json, text } = outcome(recovered, written);
    const { others = [] } = recovered;
    const hints = others.map(
      (id) => `Not restored yet. If it is yours, run: wardkeep claim recover --backup=${id} --out FILE`,
    );
    return { json: { ...json, left: others }, text: [...text, ...hints, STILL_CONTROLLED] };
  }
  const outcomes: ReturnType<typeof outcome>[] = [];
  const open = async (backup: string): Promise<Recovered> => {
    const options = { ...call.options, backup, ownVersion: call.options.ownVersion === true && backup === chosen };
    const { recovered, written } = await recoverWith(memorable, outputs, { ...call, options });
    outcomes.push(outcome(recovered, written));
    return recovered;
  };
  const { items, stopped } = await restoreBackups({ items: listed, backup: chosen, open });
  if (call.signal.aborted) throw new CliError('INTERRUPTED', 'interrupted');
  const closed = stopped === null ? [] : [{ backupId: stopped.backupId, reason: failureOf(stopped.error).code }];
  const left = items.filter(({ status }) => status !== 'restored').map(({ backupId }) => backupId);
  return {
    json: { opened: outcomes.length, backups: outcomes.map(({ json }) => json), closed, left },
    text: [
      ...outcomes.flatMap(({ text }) => text),
      ...closed.map(({ backupId, reason }) => `Stopped at backup ${backupId} (${reason}).`),
      ...restoreLines(items),
      STILL_CONTROLLED,
    ],
  };
}

const STILL_CONTROLLED =
  'The lost device can still change or delete a will, and any backup that you have not restored.';

async function recoverWith(
  memorable: string | null,
  outputs: SecretFiles,
  call: Call<RecoverOptions>,
): Promise<{ recovered: Recovered; written: readonly WrittenSecret[] }> {
  const { state, claim, backup, keepKeys, ownVersion = false } = call.options;
  let written: readonly WrittenSecret[] = [];
  const recovered = await withDevice(call, state, (context) =>
    recover(context, {
      ...(memorable === null ? {} : { memorable }),
      afterwards: keepKeys ? 'nothing' : 'rotate',
      isOwnVersion: ownVersion,
      onSecrets: async (secrets) => {
        written = await writeSecrets(secrets, outputs);
      },
      ...(claim === undefined ? {} : { claimId: claim }),
      ...(backup === undefined ? {} : { backup }),
    }),
  );
  for (const { bytes } of recovered.secrets) bytes.wipe();
  if (!call.signal.aborted)
    await withDevice(call, state, (context) => finishRecovery(context, { ...recovered, claimId: claim }));
  return { recovered, written };
}

function outcome(
  { backupId, backupVersion, createdAt, culprits, ownership }: Recovered,
  secrets: readonly WrittenSecret[],
) {
  const { status, error } = ownership;
  const code = error === undefined ? null : failureOf(error).code;
  return {
    json: { backupId, backupVersion, createdAt, secrets, ownership: status, ownershipError: code, culprits },
    text: [
      ...writtenLines(secrets),
      ...culprits.map(({ index, reason }) => `Guardian ${String(index)} sent an invalid response: ${reason}.`),
      ...ownershipLines(status, code),
    ],
  };
}

function ownershipLines(status: Ownership['status'], code: string | null): string[] {
  const owner = 'This device is now the owner of this backup; the lost device has no rights over it.';
  const later = `Some guardians do not have new keys yet (${code ?? 'not requested'}). When all are online, run: wardkeep rotate --resume`;
  if (status === 'rotated') return [owner, 'Every guardian has new keys for it.'];
  if (status === 'installed') return [owner, later];
  if (code === 'CONDITIONS_UNCONFIRMED')
    return [
      'The backup was not renewed, because a thief may have made this version and set its conditions.',
      'Recover the version from before the theft (--backup), or this one with --own-version if you made it.',
    ];
  return code === null ? [] : [`The lost device's key is still valid (${code}): recover again, into another file.`];
}
