import type { HomeRequest, HomeView } from '@wardkeep/operator';
import { type HomeChoice, parseNodeAddress } from '@wardkeep/protocol/internal';
import type { Command } from 'commander';
import * as z from 'zod';
import { CliError } from '../command/cli-error.js';
import { type CommandOutcome, defineCommand, type Session } from '../command/define-command.js';
import { consoleOf, DIR_OPTION, dirField } from '../node/node-console.js';
import { confirmSigning } from '../terminal/confirm.js';
import type { Terminal } from '../terminal/terminal.js';

export const HOME_OPTIONS = {
  '--home <url>': "address at which owners open the app; not a guardian's host",
  '--holder <name>': 'who runs that address, and so could read what owners type there',
} as const;
export const homeFields = { home: z.string().optional(), holder: z.string().optional() };

interface HomeOptions {
  readonly home?: string | undefined;
  readonly holder?: string | undefined;
}

export const homeLines = ({ url, holder }: HomeChoice): string[] => [
  `The app's home: ${url}`,
  `  It is run by ${holder}, who could read everything that owners type there.`,
];

/**
 * Completes the options with the address that the build offers, or by asking.
 *
 * @throws CliError USAGE if one is missing and nobody can be asked
 */
export async function askHome(options: HomeOptions, offered: string | null, terminal: Terminal): Promise<HomeRequest> {
  const ask = async (question: string, fallback: string | null = null): Promise<string> => {
    const answer = (terminal.isInteractive ? (await terminal.ask(question)).trim() : '') || fallback;
    if (answer !== null) return answer;
    throw new CliError(
      'USAGE',
      'pass --home with the address at which the app is published, and --holder with who runs it',
    );
  };
  const url = options.home ?? (await ask(`Address of the app${offered === null ? '' : ` [${offered}]`}: `, offered));
  return { url, holder: options.holder ?? (await ask(`Who runs ${url}? They could read what owners type there: `)) };
}

/**
 * The fingerprint does not cover the home, so a founder who passes the words also names the address, or is asked.
 *
 * @throws CliError USAGE, NOT_CONFIRMED
 */
export async function confirmHome(
  home: HomeChoice | null,
  named: string | undefined,
  terminal: Terminal,
): Promise<void> {
  if (named !== undefined) {
    if (parseNodeAddress(named) === home?.url) return;
    throw new CliError('NOT_CONFIRMED', `not signed: the proposal's home is ${home?.url ?? 'missing'}`);
  }
  if (home === null) return;
  if (terminal.isInteractive) return confirmSigning(false, homeLines(home), terminal);
  const risk = `${home.holder} could read what owners type at the app's home`;
  throw new CliError('USAGE', `${risk}: to agree, pass --home ${home.url}`);
}

export function homeViewLines({ inForce, proposals }: HomeView): string[] {
  const missing =
    'The app has no home, so nobody can be invited. To name one: wardkeep federation home --home URL --holder NAME';
  return [
    ...(inForce === null ? [missing] : homeLines(inForce)),
    ...proposals.flatMap(({ url, holder, signedBy, isSigned }) => [
      '',
      `Proposed home, signed by guardian ${signedBy.join(', ')}: ${url}, run by ${holder}`,
      isSigned ? '  You have signed it.' : '  To sign it, pass its address: wardkeep federation home --home URL',
    ]),
  ];
}

const outcome = (view: HomeView): CommandOutcome => ({ json: { ...view }, text: homeViewLines(view) });

export function addHomeCommand(group: Command, session: Session): void {
  defineCommand(group, session, {
    usage: 'home',
    summary: "show the app's home; with --home, propose or sign one",
    help: 'A home takes effect once an approval quorum has signed the same address and holder. To sign a proposal, its address is enough.',
    options: { ...DIR_OPTION, ...HOME_OPTIONS, '--yes': 'sign without asking for confirmation' },
    schema: z.strictObject({ dir: dirField, ...homeFields, yes: z.boolean().default(false) }),
    async run({ options: { dir, home, holder, yes }, terminal }) {
      const node = consoleOf(dir);
      const view = await node.send('home');
      if (home === undefined && holder === undefined) return outcome(view);
      const url = home === undefined ? view.inForce?.url : parseNodeAddress(home);
      const [proposal, rival] = view.proposals.filter((each) => each.url === url);
      const known = { home: url, holder: holder ?? (rival === undefined ? proposal?.holder : undefined) };
      const body = await askHome(known, view.offered, terminal);
      await confirmSigning(yes, homeLines(body), terminal);
      return outcome(await node.send('signHome', { body }));
    },
  });
}
