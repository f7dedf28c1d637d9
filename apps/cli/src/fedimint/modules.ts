/** What a search knows of a federation's modules, and which of their commands the installed `fedimint-cli` has. */
import * as z from 'zod';

const MODULE = z.object({ kind: z.string(), status: z.string() });
type Module = z.infer<typeof MODULE>;
/** The output of `fedimint-cli module`. */
export const MODULES = z.object({ list: z.array(MODULE) });

/** Modules that never hold money. */
const WITHOUT_MONEY = ['meta', 'unknown'];
/** Modules that turn Lightning and on-chain payments into e-cash, if `fedimint-cli` runs them. */
const PAYMENTS = ['ln', 'lnv2', 'wallet', 'walletv2'];

/** The subcommand of each kind of mint that hands out e-cash, and its useful options. The `mintv2` of 0.11 has no options. */
const PAY: Readonly<Record<string, readonly [string, ...string[]]>> = {
  mint: ['spend', '--allow-overpay', '--include-invite'],
  mintv2: ['send', '--include-invite'],
};

export const isMint = ({ kind }: Module): boolean => kind.startsWith('mint');

/** Any other module may hold money, even if this `fedimint-cli` runs it, because a search counts only the mints. */
export function unreadModulesOf(modules: readonly Module[]): string[] {
  const isCovered = ({ kind, status }: Module): boolean =>
    WITHOUT_MONEY.includes(kind) || (PAYMENTS.includes(kind) && status === 'Active');
  return [...new Set(modules.filter((module) => !isMint(module) && !isCovered(module)).map(({ kind }) => kind))];
}

/**
 * Reads the program's help, because its version does not tell what a fork or a later release has.
 *
 * @param run - runs `fedimint-cli` on a wallet of the federation, without which it shows no module's help
 * @returns the arguments before the amount; null if the program lacks that subcommand
 */
export async function findPayCommand(
  kind: string,
  run: (args: readonly string[]) => Promise<string>,
): Promise<string | null> {
  const [subcommand, ...options] = PAY[kind] ?? [];
  if (subcommand === undefined) return null;
  // Help lists one subcommand or option at the start of each line.
  const listedBy = async (...args: string[]): Promise<string[]> =>
    (await run(['module', kind, ...args, '--help'])).match(/(?<=^ +(?:-\w, )?)[\w-]+/gm) ?? [];
  if (!(await listedBy()).includes(subcommand)) return null;
  const offered = await listedBy(subcommand);
  return ['module', kind, subcommand, ...options.filter((option) => offered.includes(option))].join(' ');
}
