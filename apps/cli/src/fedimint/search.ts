/** Tries every known path of a seed in every federation (docs/adr/wallets.md). */
import type { MergedFedimintInvite } from '@wardkeep/protocol/internal';
import type { WalletPath } from './derivation.js';
import { nameOf, type FoundWallets, type WalletId } from './found-wallets.js';
import { finishPayments, isUnanswered, recoverBalance, type Balance, type Patience } from './settled-balance.js';

/** One failure may be the path's own. After a second in a row, the federation is given up. */
const MAX_FAILURES = 2;

interface Result extends Balance {
  readonly hasOpenPayment: boolean;
}

export interface Search extends Patience {
  readonly wallets: FoundWallets;
  readonly paths: readonly WalletPath[];
  readonly onBegin: (id: WalletId) => void;
  readonly onNextInvite: () => void;
  /** Null if the federation did not answer. */
  readonly onEnd: (result: Result | null) => void;
}

export interface FederationReport {
  readonly federationId: string;
  /** Null unless the federation answered for every path. */
  readonly msats: number | null;
  /** Those with money or an open payment. */
  readonly wallets: readonly (Omit<Result, 'unreadModules'> & { readonly name: string; readonly path: WalletPath })[];
  /** The kinds of the modules whose money `msats` leaves out. Empty also if the federation never answered. */
  readonly unreadModules: readonly string[];
  /** Why `msats` is null. */
  readonly failure: string | null;
}

/** The likeliest first. */
export const pathsToTry = (savedNumber: number, lastNumber: number): WalletPath[] => [
  ...new Set<WalletPath>([savedNumber, 0, 'web', ...Array.from({ length: lastNumber }, (_, at) => at + 1)]),
];

/** Tries the invites in turn, and moves the one that works to the front. None is dropped, because the path may be at fault. */
async function tryInvites<T>(search: Search, invites: string[], work: (invite: string) => Promise<T>): Promise<T> {
  for (let at = 0; ; at += 1) {
    try {
      const result = await work(invites[at] ?? '');
      invites.unshift(...invites.splice(at, 1));
      return result;
    } catch (error) {
      if (!isUnanswered(error) || at === invites.length - 1) throw error;
      search.onNextInvite();
    }
  }
}

/** Always recovers into a new database, because an existing one never learns what another heir has spent. */
async function tryPath(search: Search, id: WalletId, invites: string[]): Promise<Result> {
  const { wallets } = search;
  const empty = await wallets.findEmpty(id);
  if (empty !== null)
    return { msats: 0, mints: [], payCommands: [], unreadModules: empty.unreadModules, hasOpenPayment: false };
  const hasOpenPayment = wallets.has(id) && !(await finishPayments(wallets.access(id), search));
  return tryInvites(search, invites, (invite) =>
    wallets.withTrial(id, async (trial) => {
      const result = { ...(await recoverBalance(trial, invite, search)), hasOpenPayment };
      if (result.msats === 0 && !wallets.has(id)) await wallets.markEmpty(id, result.unreadModules);
      else if (!hasOpenPayment) await wallets.keep(id, trial);
      return result;
    }),
  );
}

async function searchFederation(search: Search, federationId: string, invites: string[]): Promise<FederationReport> {
  const wallets: FederationReport['wallets'][number][] = [];
  const unread = new Set<string>();
  let failure: string | null = null;
  let failuresInRow = 0;
  for (const path of search.paths) {
    if (failuresInRow === MAX_FAILURES) break;
    const id = { federationId, path };
    search.onBegin(id);
    try {
      const result = await tryPath(search, id, invites);
      const { unreadModules, ...found } = result;
      for (const kind of unreadModules) unread.add(kind);
      if (found.msats > 0 || found.hasOpenPayment) wallets.push({ name: nameOf(id), path, ...found });
      failuresInRow = 0;
      search.onEnd(result);
    } catch (error) {
      search.onEnd(null);
      if (!isUnanswered(error)) throw error;
      failure ??= error.message;
      failuresInRow += 1;
    }
  }
  const msats = failure === null ? wallets.reduce((sum, wallet) => sum + wallet.msats, 0) : null;
  return { federationId, msats, wallets, unreadModules: [...unread], failure };
}

/** Skips the paths that an unfinished search found empty. Money is always counted again, because it may be spent by now. */
export async function searchFederations(
  search: Search,
  all: readonly MergedFedimintInvite[],
): Promise<FederationReport[]> {
  const reports: FederationReport[] = [];
  for (const id of new Set(all.map(({ federationId }) => federationId))) {
    const invites = all.flatMap((each) => (each.federationId === id ? [each.invite, ...each.fallbacks] : []));
    reports.push(await searchFederation(search, id, [...new Set(invites)]));
  }
  for (const { federationId } of reports.filter(({ failure }) => failure === null))
    await search.wallets.forgetEmpty(federationId);
  return reports;
}
