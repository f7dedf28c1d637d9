import { mergeFedimintInvites } from '@wardkeep/protocol/internal';
import type { Command } from 'commander';
import * as z from 'zod';
import { CliError } from '../command/cli-error.js';
import { defineCommand, wholeNumber, type Call, type CommandOutcome, type Session } from '../command/define-command.js';
import { STATE_OPTION, stateField, stateFolder } from '../command/device-state.js';
import { requireOneStandardInput } from '../input/read-input.js';
import { joinLines } from '../terminal/safe-terminal.js';
import { requireFedimintCli, runFedimintCli } from './fedimint-cli.js';
import { FoundWallets, nameOf, type WalletId } from './found-wallets.js';
import { pathsToTry, searchFederations } from './search.js';
import { KEEP_THE_WORDS, reportLines, searchProgress } from './search.view.js';
import { readInvites, readWallet } from './wallet-input.js';
import { isReadable } from './wallet-text.js';

const LAST_NUMBER = 4;
const TIMEOUT_SECONDS = 180;
const WALLET_FILE = 'the saved wallet, a file with its seed words and any invites, or - to type them';
const FIND_OPTIONS = z.strictObject({
  inviteFile: z.string().min(1).optional(),
  lastNumber: wholeNumber(0, 1000).default(LAST_NUMBER),
  timeout: wholeNumber(1, 86_400).default(TIMEOUT_SECONDS),
  state: stateField,
});
const RUN_OPTIONS = z.strictObject({ wallet: z.string().optional(), state: stateField });

export function addFedimintCommands(group: Command, session: Session): void {
  defineCommand(group, session, {
    usage: 'find <file>',
    args: [WALLET_FILE],
    summary: "find a wallet's e-cash with fedimint-cli, whichever app made the wallet",
    help: 'Needs fedimint-cli 0.13 or newer on the PATH. It pays nobody. After an interruption, run it again to continue.',
    options: {
      '--invite-file <file>': 'Fedimint invites, one per line, to try before the saved ones',
      '--last-number <n>': `highest wallet number to try besides the saved one (default: ${String(LAST_NUMBER)})`,
      '--timeout <seconds>': `how long to wait without progress (default: ${String(TIMEOUT_SECONDS)})`,
      ...STATE_OPTION,
    },
    schema: FIND_OPTIONS,
    run: findMoney,
  });

  defineCommand(group, session, {
    usage: 'run <file> <arguments...>',
    args: [WALLET_FILE, 'the arguments of fedimint-cli, after --'],
    summary: 'run fedimint-cli on a wallet that find has found',
    help: 'Example: wardkeep fedimint run wallet.txt -- info',
    options: { '--wallet <name>': 'the name that find printed, if it found several', ...STATE_OPTION },
    passesOptionsOn: true,
    schema: RUN_OPTIONS,
    run: runOnWallet,
  });

  defineCommand(group, session, {
    usage: 'merge-invites <files...>',
    args: ["files with Fedimint invites, such as each guardian's invite-code"],
    summary: 'make one Fedimint invite that names all guardians',
    help: 'Prints one line for each federation. A merged invite still works when one of its guardians is gone.',
    options: {},
    schema: z.strictObject({}),
    async run({ args, terminal }) {
      const given: string[] = [];
      for (const file of args) given.push(...(await readInvites(file, terminal)));
      const invites = mergeFedimintInvites(given);
      for (const { federationId, guardians } of invites)
        terminal.err(`Guardians in the invite of federation ${federationId.slice(0, 8)}: ${String(guardians)}\n`);
      return { json: { invites }, text: invites.map(({ invite }) => invite) };
    },
  });
}

const forShell = (word: string): string => (/^[\w./:-]+$/.test(word) ? word : `'${word.replaceAll("'", `'\\''`)}'`);

async function findMoney(call: Call<z.infer<typeof FIND_OPTIONS>>): Promise<CommandOutcome> {
  const { options, terminal, signal } = call;
  const [file = ''] = call.args;
  if (!terminal.isInteractive) requireOneStandardInput(file, options.inviteFile);
  await requireFedimintCli(signal);
  const { mnemonic, invites, walletNumber, doubt, hasOtherSeed } = await readWallet(file, terminal);
  if (hasOtherSeed === true)
    terminal.err(
      'Warning: other seed words stand beside the saved wallet. They are not searched: put them in a file of their own.\n',
    );
  const inviteFile = options.inviteFile ?? (invites.length === 0 && terminal.isInteractive ? '-' : undefined);
  const given = inviteFile === undefined ? [] : await readInvites(inviteFile, terminal);
  // Given invites come first, because the saved one may have an old address or API secret.
  const merged = [given, invites].flatMap((each) => mergeFedimintInvites(each));
  if (!invites.every(isReadable))
    terminal.err(
      'Warning: a saved invite cannot be read, so its federation may be missing below. Ask its guardians for another.\n',
    );
  if (merged.length === 0) throw new CliError('USAGE', 'pass --invite-file with the invite of any Fedimint guardian');

  return FoundWallets.use(stateFolder(options.state), mnemonic, async (wallets) => {
    const paths = pathsToTry(walletNumber, options.lastNumber);
    const search = { wallets, paths, signal, timeoutSeconds: options.timeout, ...searchProgress(terminal, paths) };
    const federations = await searchFederations(search, merged);
    const isRefused = doubt !== undefined && federations.every((report) => report.wallets.length === 0);
    // Otherwise the report says it.
    if (isRefused || call.isJson) terminal.err(`${KEEP_THE_WORDS}\n`);
    if (isRefused)
      throw new CliError('FILE_INVALID', `no money was seen with the words in the order typed, and ${doubt}`);
    const same = [file, ...(options.state === undefined ? [] : ['--state', options.state])].map(forShell);
    const text = reportLines(federations, `wardkeep fedimint run ${same.join(' ')}`, wallets.folder);
    if (federations.every(({ failure }) => failure === null)) return { json: { federations }, text };
    if (!call.isJson) terminal.out(joinLines(text));
    const advice =
      'check the connection and run this again, with a longer --timeout or another guardian’s --invite-file';
    throw new CliError('FEDIMINT_UNANSWERED', `the search is not complete: ${advice}`, { extras: { federations } });
  });
}

function selectWallet(found: readonly WalletId[], name: string | undefined): WalletId {
  if (found.length === 0)
    throw new CliError('USAGE', 'this state folder has no wallet with these words: run wardkeep fedimint find first');
  const [only, other] = found.filter((id) => name === undefined || nameOf(id) === name);
  if (only !== undefined && other === undefined) return only;
  throw new CliError('AMBIGUOUS', `pass --wallet with one of ${found.map(nameOf).join(', ')}`);
}

async function runOnWallet(call: Call<z.infer<typeof RUN_OPTIONS>>): Promise<CommandOutcome> {
  const { options, terminal, signal } = call;
  const [file = '', ...args] = call.args;
  const { mnemonic } = await readWallet(file, terminal);
  return FoundWallets.use(stateFolder(options.state), mnemonic, async (wallets) => {
    const id = selectWallet(await wallets.list(), options.wallet);
    const output = await runFedimintCli(args, {
      wallet: wallets.access(id),
      signal,
      onLog: (line) => terminal.err(`${line}\n`),
      ...(!call.isJson && { onOutput: (line) => terminal.out(`${line}\n`) }),
    });
    return { json: { output }, text: [] };
  });
}
