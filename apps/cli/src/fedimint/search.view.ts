import type { Terminal } from '../terminal/terminal.js';
import type { WalletPath } from './derivation.js';
import type { FederationReport, Search } from './search.js';

export const ONE_HEIR =
  'If there are several heirs, one restores the wallet and pays the others. Each copy shows the whole balance, even after another has spent it.';

export const KEEP_THE_WORDS =
  'Keep the seed words, also after taking the money out. Only e-cash is counted here, and the same words may open other money.';

const STABLE_BALANCE = "Fedi's Stable Balance";
/** What users know a module as. */
const MODULE_NAMES = new Map([
  ['stability_pool', STABLE_BALANCE],
  ['multi_sig_stability_pool', `${STABLE_BALANCE} and Multispend`],
]);

const NO_INVITE =
  '  E-cash from this fedimint-cli names no guardian, so first join this federation in the wallet that receives it.';
const NO_COMMAND =
  '  This fedimint-cli has no known command that takes all of it out. Install version 0.13, and search again.';

const OPEN_PAYMENT = [
  '  fedimint-cli still watches an earlier payment from here for a refund, so it keeps using its earlier records.',
  '  If those show too little money, or their e-cash is refused, search again with a new --state folder, and keep this one.',
];

/** Whole sats and millisatoshis apart, because a point or a comma means different things in different countries. */
const formatAmount = (msats: number): string =>
  `${String(Math.floor(msats / 1000))} sats${msats % 1000 === 0 ? '' : ` and ${String(msats % 1000)} msats`}`;
const describePath = (path: WalletPath): string => (path === 'web' ? 'web wallet' : `wallet number ${String(path)}`);
const titleOf = (federationId: string): string => `Federation ${federationId.slice(0, 8)}`;

/** Writes one line for each path. */
export function searchProgress(
  terminal: Terminal,
  paths: readonly WalletPath[],
): Pick<Search, 'onBegin' | 'onProgress' | 'onNextInvite' | 'onEnd'> {
  let title = '';
  const redraw = (): string => (terminal.showsProgress ? `\r\u001B[2K${title}` : '');
  return {
    onBegin({ federationId, path }) {
      const place = `${String(paths.indexOf(path) + 1)} of ${String(paths.length)}`;
      title = `${titleOf(federationId)}, ${describePath(path)} (${place}) … `;
      terminal.err(title);
    },
    onProgress(percent) {
      if (terminal.showsProgress) terminal.err(`${redraw()}${String(percent)} %`);
    },
    onNextInvite: () => terminal.err(`${redraw()}failed, trying another invite\n${title}`),
    onEnd: (result) => terminal.err(`${redraw()}${result === null ? 'unknown' : formatAmount(result.msats)}\n`),
  };
}

function headline({ federationId, msats, failure }: FederationReport): string {
  if (msats === null) return `${titleOf(federationId)}: could not ask, so the balance is unknown (${failure ?? ''})`;
  return `${titleOf(federationId)}: ${msats === 0 ? 'nothing found' : formatAmount(msats)}`;
}

function unreadLines({ unreadModules }: FederationReport): string[] {
  if (unreadModules.length === 0) return [];
  const names = unreadModules.map((kind) =>
    MODULE_NAMES.has(kind) ? `${kind} (${MODULE_NAMES.get(kind) ?? ''})` : kind,
  );
  return [
    `  Not counted, because this search cannot read these modules: ${names.join(', ')}.`,
    '  They may hold money. To see it, restore the words in the app that made the wallet, or ask the guardians which app can.',
  ];
}

function walletLines(wallet: FederationReport['wallets'][number], runCommand: string): string[] {
  const { name, path, msats, mints, payCommands, hasOpenPayment } = wallet;
  const run = `    ${runCommand} --wallet ${name} --`;
  const amount = mints.length === 1 ? String(msats) : 'MSATS';
  return [
    `  ${formatAmount(msats)} in ${describePath(path)}.${payCommands.length === 0 ? '' : ' To take it out as e-cash:'}`,
    ...payCommands.map((command) => `${run} ${command} ${amount}`),
    ...(payCommands.every((command) => command.includes('--include-invite')) ? [] : [NO_INVITE]),
    ...(payCommands.length < mints.length ? [NO_COMMAND] : []),
    ...(hasOpenPayment ? OPEN_PAYMENT : []),
  ];
}

/** @param runCommand - `wardkeep fedimint run`, with the user's file and state folder */
export function reportLines(reports: readonly FederationReport[], runCommand: string, folder: string): string[] {
  const lines = reports.flatMap((report) => [
    headline(report),
    ...report.wallets.flatMap((wallet) => walletLines(wallet, runCommand)),
    ...unreadLines(report),
  ]);
  if (reports.some(({ wallets }) => wallets.length > 0))
    lines.push(
      'This search paid nobody. The e-cash is a long text: paste it, without its quotation marks, into a Fedimint wallet of your own.',
      'Until it arrives there it still counts here, so search again if you lose the text.',
      ONE_HEIR,
      `Anyone who can read ${folder} can take the money. Delete that folder once all of it has arrived.`,
    );
  if (reports.some(({ msats }) => msats === 0))
    lines.push(
      'Where nothing was found, the money may be spent or under a higher wallet number (--last-number).',
      'Words in another order can open another, empty wallet. If you copied them from a card with columns, type each with its number.',
    );
  return [...lines, KEEP_THE_WORDS];
}
