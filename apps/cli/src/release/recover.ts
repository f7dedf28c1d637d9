import { readState, type ClientContext } from '@wardkeep/client/internal';
import { parseEnvelopeOf } from '@wardkeep/protocol/internal';
import { CliError } from '../command/cli-error.js';
import type { Call, CommandOutcome } from '../command/define-command.js';
import { withDevice } from '../command/device-state.js';
import { failureOf } from '../command/failure.js';
import { confirmPhrase } from '../inheritance/confirm-phrase.js';
import { recoverAll } from '../inheritance/recover-all.js';
import { readMemorable } from '../input/ask-secret.js';
import { openBackup, type RecoverOptions } from './open-backup.js';
import { restoreWith } from './restore.js';
import { SecretFiles, MAX_SECRETS } from './secret-files.js';
import { chooseSpelling } from '../claims/spellings.js';

const WHICH_WORDS =
  "Type the secret phrase that was left for you. The owner's own memorable information opens only a backup that has no inheritance plan.";

/** Runs `claim recover`. */
export async function runRecover(call: Call<RecoverOptions>): Promise<CommandOutcome> {
  const { out } = call.options;
  const outputs = await SecretFiles.reserve(out, MAX_SECRETS);
  try {
    const claim = call.options.claim ?? (await withDevice(call, call.options.state, chooseSpelling));
    return await recoverInto(outputs, { ...call, options: { ...call.options, claim } });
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
    if (mayNeedNone && call.terminal.isInteractive) call.terminal.err(`${WHICH_WORDS}\n`);
    const typed = await readMemorable(memorableFile, call.terminal, { isNew: false });
    return isHeir ? confirmPhrase(typed, call.terminal) : typed;
  };
  const ask = (): Promise<string> => (asked ??= read());
  if (all && (!outputs.isFolder || (isHeir && backup !== undefined)))
    throw new CliError('USAGE', '--all needs an existing folder as --out, and for heirs no --backup');
  if (!isHeir) return restoreWith(ask, outputs, call);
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
  const { json, text } = await openBackup(phrase, outputs, call);
  return { json, text };
}
