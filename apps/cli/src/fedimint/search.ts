/** Tries every known path of a seed in every federation (docs/adr/wallets.md). */
import type { MergedFedimintInvite } from '@wardkeep/protocol/internal';
import type { WalletPath } from './derivation.js';
import { nameOf, type FoundWallets, type Result, type WalletId } from './found-wallets.js';
import { finishPayments, isUnanswered, recoverBalance, type Patience } from './settled-balance.js';

/** One failure may be the path's own. After a second in a row, the federation is given up. */
const MAX_FAILURES = 2;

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
  readonly wallets: readonly (Result & { readonly name: string; readonly path: WalletPath })[];
  /** Why `msats` is null. */
  readonly failure: string | null;
}

/** The likeliest first. */
export const pathsToTry = (savedNumber: number, lastNumber: number): WalletPath[] => [
  ...new Set<WalletPath>([savedNumber, 0, 'web', ...Array.from({ length: lastNumber }, (_, at) => at + 1)]),
];

/** Always recovers into a new database, because an existing one never learns what another heir has spent. */
async function tryPath(search: Search, id: WalletId, invite: string): Promise<Result> {
  const { wallets } = search;
  const hasOpenPayment = wallets.has(id) && !(await finishPayments(wallets.access(id), search));
  return wallets.withTrial(id, async (trial) => {
    const result = { ...(await recoverBalance(trial, invite, search)), hasOpenPayment };
    if (!hasOpenPayment && (result.msats > 0 || wallets.has(id))) await wallets.keep(id, trial);
    await wallets.saveResult(id, result);
    return result;
  });
}

/** Tries the invites in turn, and drops each that fails from the list, except the last. */
async function tryInvites(search: Search, id: WalletId, invites: string[]): Promise<Result> {
  for (; ; invites.shift()) {
    try {
      return await tryPath(search, id, invites[0] ?? '');
    } catch (error) {
      if (!isUnanswered(error) || invites.length === 1) throw error;
      search.onNextInvite();
    }
  }
}

async function searchFederation(search: Search, federationId: string, invites: string[]): Promise<FederationReport> {
  const wallets: FederationReport['wallets'][number][] = [];
  let failure: string | null = null;
  let failuresInRow = 0;
  for (const path of search.paths) {
    if (failuresInRow === MAX_FAILURES) break;
    const id = { federationId, path };
    search.onBegin(id);
    try {
      const result = (await search.wallets.findResult(id)) ?? (await tryInvites(search, id, invites));
      if (result.msats > 0 || result.hasOpenPayment) wallets.push({ name: nameOf(id), path, ...result });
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
  return { federationId, msats, wallets, failure };
}

/** Resumes an interrupted search. A federation whose balance has been reported is searched afresh the next time. */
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
    await search.wallets.forgetResults(search.paths.map((path) => ({ federationId, path })));
  return reports;
}
