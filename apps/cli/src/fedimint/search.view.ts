import type { Terminal } from '../terminal/terminal.js';
import type { WalletPath } from './derivation.js';
import type { FederationReport, Search } from './search.js';

export const ONE_HEIR =
  'If there are several heirs, one restores the wallet and pays the others. Each copy shows the whole balance, even after another has spent it.';

/** The command of `fedimint-cli` that hands out e-cash, by the kind of mint. */
const PAY: Readonly<Record<string, string>> = {
  mint: 'module mint spend --allow-overpay --include-invite',
  mintv2: 'module mintv2 send --include-invite',
};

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

function walletLines(wallet: FederationReport['wallets'][number], runCommand: string): string[] {
  const { name, path, msats, mints, hasOpenPayment } = wallet;
  const run = `    ${runCommand} --wallet ${name} --`;
  const amount = mints.length === 1 ? String(msats) : 'MSATS';
  return [
    `  ${formatAmount(msats)} in ${describePath(path)}.${msats === 0 ? '' : ' To take it out as e-cash:'}`,
    ...mints.map((kind) => `${run} ${PAY[kind] ?? ''} ${amount}`),
    ...(hasOpenPayment ? OPEN_PAYMENT : []),
  ];
}

/** @param runCommand - `wardkeep fedimint run`, with the user's file and state folder */
export function reportLines(reports: readonly FederationReport[], runCommand: string, folder: string): string[] {
  const lines = reports.flatMap((report) => [
    headline(report),
    ...report.wallets.flatMap((wallet) => walletLines(wallet, runCommand)),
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
      'Where nothing was found, the money may be spent or under a higher wallet number (--last-number). Only e-cash is counted, so keep the words.',
      'Words in another order can open another, empty wallet. If you copied them from a card with columns, type each with its number.',
    );
  return lines;
}
