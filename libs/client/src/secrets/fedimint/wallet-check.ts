/** The check values by which a device recognises a wallet and its invites without storing either (docs/adr/wallets.md). */
import { concatBytes, decodeBase64url, encodeBase64url, equalBytes } from '@wardkeep/crypto/internal';
import { findFedimintWallet, usualFedimintInvites, type FedimintWallet } from '@wardkeep/protocol/internal';
import type { StoredSecret } from '../../core/state/contents-state.js';
import { byFederation, compareSummary, factsOf, summariseInvites, type InviteDifference } from './invite-summary.js';
import { findChanges, TAG_BYTES, tagOf, xor } from './wallet-tags.js';

/** Covers all subsets of 12 invites. */
const MAX_SUBSETS = 4096;
/** Covers three federations of four guardians whose invites have all changed. */
const MAX_REWRITINGS = 2048;

const sumOf = (backupId: string, wallet: FedimintWallet, invites: readonly string[]): Uint8Array =>
  invites.map((each) => tagOf(backupId, wallet, each)).reduce(xor, new Uint8Array(TAG_BYTES));

/**
 * `check` is the wallet's tag, then the XOR of the tags of its invites' texts.
 *
 * @returns null unless the bytes are a valid wallet
 */
export function findWalletChecks(
  backupId: string,
  bytes: Uint8Array,
): Record<'check' | 'inviteSummary', string> | null {
  const wallet = findFedimintWallet(bytes);
  if (wallet === null) return null;
  const check = encodeBase64url(concatBytes(tagOf(backupId, wallet, null), sumOf(backupId, wallet, wallet.invites)));
  return { check, inviteSummary: summariseInvites(backupId, wallet) };
}

/** Whether the check value is of this mnemonic, app and wallet number. */
export const isCheckOf = (check: string, backupId: string, wallet: FedimintWallet): boolean =>
  equalBytes(decodeBase64url(check).subarray(0, TAG_BYTES), tagOf(backupId, wallet, null));

/** Finds the backup's invites among the wallet's, or else among the usual ways to name the wallet's guardians. */
export function findStoredInvites(check: string, backupId: string, wallet: FedimintWallet): string[] | null {
  const tagged = wallet.invites.map((value) => ({ value, tag: tagOf(backupId, wallet, value) }));
  const difference = tagged.map(({ tag }) => tag).reduce(xor, decodeBase64url(check).subarray(TAG_BYTES));
  const without = (others: readonly string[]): string[] => wallet.invites.filter((each) => !others.includes(each));
  const additions = tagged.map((each) => [each]);
  const added = findChanges(difference, additions, MAX_SUBSETS);
  if (added !== null) return without(added);

  const rewritings = byFederation(wallet.invites.map(factsOf)).map((group) => {
    const now = group.map(({ code }) => code);
    const sum = sumOf(backupId, wallet, now);
    return [[], ...usualFedimintInvites(now)].map((before) => ({
      value: { before, now },
      tag: xor(sum, sumOf(backupId, wallet, before)),
    }));
  });
  const found = findChanges(difference, rewritings, MAX_REWRITINGS);
  return found && [...without(found.flatMap(({ now }) => now)), ...found.flatMap(({ before }) => before)];
}

/** Compares a wallet with its backup by what their invites say, not by their text. */
export function compareInvites(
  { check, inviteSummary }: Pick<StoredSecret, 'check' | 'inviteSummary'>,
  backupId: string,
  wallet: FedimintWallet,
): InviteDifference {
  const stored = check === undefined ? null : findStoredInvites(check, backupId, wallet);
  if (stored === null) {
    const summarised = inviteSummary === undefined ? null : compareSummary(inviteSummary, backupId, wallet);
    return summarised ?? { added: null, loses: 'federation' };
  }
  const known = new Set(stored.flatMap(allFactsOf));
  return {
    added: wallet.invites.filter((code) => allFactsOf(code).some((fact) => !known.has(fact))),
    loses: 'nothing',
  };
}

function allFactsOf(code: string): string[] {
  const { essentials, details } = factsOf(code);
  return [...essentials, ...details];
}
