/** Recovers one wallet through `fedimint-cli`, and reads its balance once every note has arrived. */
import * as z from 'zod';
import { CliError } from '../command/cli-error.js';
import { findJson, runFedimintCli, type WalletAccess } from './fedimint-cli.js';
import { findPayCommand, isMint, MODULES, unreadModulesOf } from './modules.js';

/** How long to wait for a federation. `fedimint-cli` itself would wait for ever. */
export interface Patience {
  readonly signal: AbortSignal;
  /** Counts from the last progress. */
  readonly timeoutSeconds: number;
  readonly onProgress?: (percent: number) => void;
}

export interface Balance {
  readonly msats: number;
  /** The kinds of the mints that hold the money. */
  readonly mints: readonly string[];
  /** For each of those mints that this `fedimint-cli` can pay from, its arguments before the amount. */
  readonly payCommands: readonly string[];
  /** The kinds of the federation's modules that may hold further money. */
  readonly unreadModules: readonly string[];
}

/** A payment can stay open for a week, so there is no point in waiting long. */
const OPEN_PAYMENT_SECONDS = 20;
const PROGRESS = /Recovery (?:progress|complete) .*progress="?(\d+)\/([1-9]\d*)/;
const COUNT = z.int().nonnegative();

/** The command that reads each kind of mint, in millisatoshis. `info` ignores `mintv2` in a federation that has both. */
const BALANCES: Readonly<Record<string, readonly [string[], z.ZodType<number>]>> = {
  mint: [['info'], z.object({ total_amount_msat: COUNT }).transform((info) => info.total_amount_msat)],
  mintv2: [
    ['module', 'mintv2', 'count'],
    z
      .record(z.string().regex(/^\d\d?$/), COUNT)
      .transform((notes) => Object.entries(notes).reduce((sum, [power, count]) => sum + count * 2 ** Number(power), 0)),
  ],
};

async function run(wallet: WalletAccess, patience: Patience, args: readonly string[]): Promise<string> {
  const stall = new AbortController();
  const message = `fedimint-cli made no progress for ${String(patience.timeoutSeconds)} seconds`;
  const timer = setTimeout(
    () => stall.abort(new CliError('FEDIMINT_UNANSWERED', message)),
    1000 * patience.timeoutSeconds,
  );
  const seen = new Set<string>();
  const onLog = (line: string): void => {
    const [step, done, total] = PROGRESS.exec(line) ?? [];
    if (step === undefined || seen.has(step)) return;
    seen.add(step);
    timer.refresh();
    if (step.includes('mint')) patience.onProgress?.(Math.floor((100 * Number(done)) / Number(total)));
  };
  const signal = AbortSignal.any([patience.signal, stall.signal]);
  return runFedimintCli(args, { wallet, signal, onLog }).finally(() => clearTimeout(timer));
}

async function ask<T>(wallet: WalletAccess, patience: Patience, args: string[], schema: z.ZodType<T>): Promise<T> {
  const answer = findJson(await run(wallet, patience, args), schema);
  if (answer !== null) return answer;
  throw new CliError(
    'FEDIMINT_CLI_FAILED',
    `cannot read the output of fedimint-cli ${args[0] ?? ''}: try version 0.13`,
  );
}

const DONE = z.unknown().transform(() => true);

/** Whether an error concerns one question to a federation, so that a search can go on. */
export const isUnanswered = (error: unknown): error is CliError =>
  error instanceof CliError && ['FEDIMINT_UNANSWERED', 'FEDIMINT_CLI_FAILED'].includes(error.code);

/**
 * @param wallet - its folder is empty
 * @throws CliError FEDIMINT_UNANSWERED, FEDIMINT_CLI_FAILED if the balance is unknown
 */
export async function recoverBalance(wallet: WalletAccess, invite: string, patience: Patience): Promise<Balance> {
  await ask(wallet, patience, ['restore', '--invite-code', invite], DONE);
  await ask(wallet, patience, ['dev', 'wait-complete'], DONE);
  const { list } = await ask(wallet, patience, ['module'], MODULES);
  const modules = list.filter(isMint);
  if (modules.length === 0) throw new CliError('FEDIMINT_CLI_FAILED', 'fedimint-cli lists no mint in this federation');
  const balance = { msats: 0, mints: [] as string[], payCommands: [] as string[] };
  for (const [kind, status] of new Map(modules.map((module) => [module.kind, module.status]))) {
    const command = BALANCES[kind];
    if (status !== 'Active' || command === undefined)
      throw new CliError('FEDIMINT_CLI_FAILED', `cannot read the module ${kind}: update fedimint-cli and wardkeep`);
    const msats = await ask(wallet, patience, ...command);
    balance.msats += msats;
    if (msats === 0) continue;
    balance.mints.push(kind);
    const payCommand = await findPayCommand(kind, (args) => run(wallet, patience, args));
    if (payCommand !== null) balance.payCommands.push(payCommand);
  }
  return { ...balance, unreadModules: unreadModulesOf(list) };
}

/** Lets a wallet finish its payments. False if one stays open: only this database could take its refund. */
export async function finishPayments(wallet: WalletAccess, { signal, timeoutSeconds }: Patience): Promise<boolean> {
  const patience = { signal, timeoutSeconds: Math.min(timeoutSeconds, OPEN_PAYMENT_SECONDS) };
  return ask(wallet, patience, ['dev', 'wait-complete'], DONE).catch((error: unknown) => {
    if (!isUnanswered(error)) throw error;
    // A database that no longer opens can finish nothing, and must not block its replacement.
    return error.code === 'FEDIMINT_CLI_FAILED';
  });
}
