/** The check value by which a device recognises a wallet and its invites without storing either (docs/adr/wallets.md). */
import { concatBytes, decodeBase64url, encodeBase64url, equalBytes, hkdfSha512, utf8 } from '@wardkeep/crypto/internal';
import { findFedimintWallet, type FedimintWallet } from '@wardkeep/protocol/internal';

const HALF_BYTES = 4;
/** Covers all subsets of 12 invites, and keeps the chance of a false match below one in a million. */
const MAX_SUBSETS = 4096;

/** Derives half of a wallet's check value. Only someone who has the mnemonic can test it. */
function tagOf(backupId: string, { mnemonic, app, walletNumber }: FedimintWallet, invite: string | null): Uint8Array {
  const secret = utf8(JSON.stringify([mnemonic, app, walletNumber, invite]));
  const tag = hkdfSha512(secret, utf8(backupId), utf8('wardkeep/1/wallet-check'), HALF_BYTES);
  secret.fill(0);
  return tag;
}

const xor = (a: Uint8Array, b: Uint8Array): Uint8Array => a.map((byte, at) => byte ^ (b[at] ?? 0));

/** The wallet's tag, then the XOR of its invites' tags. Null unless the bytes are a valid wallet. */
export function findWalletCheck(backupId: string, bytes: Uint8Array): string | null {
  const wallet = findFedimintWallet(bytes);
  if (wallet === null) return null;
  const invites = wallet.invites.map((each) => tagOf(backupId, wallet, each)).reduce(xor, new Uint8Array(HALF_BYTES));
  return encodeBase64url(concatBytes(tagOf(backupId, wallet, null), invites));
}

/** Whether the check value is of this mnemonic, app and wallet number. */
export const isCheckOf = (check: string, backupId: string, wallet: FedimintWallet): boolean =>
  equalBytes(decodeBase64url(check).subarray(0, HALF_BYTES), tagOf(backupId, wallet, null));

/**
 * Finds the invites that a wallet has gained since its check value was made, trying the fewest first.
 *
 * @returns null if it has lost one, or gained too many to tell
 */
export function findAddedInvites(check: string, backupId: string, wallet: FedimintWallet): string[] | null {
  const tagged = wallet.invites.map((invite, at) => ({ invite, at, tag: tagOf(backupId, wallet, invite) }));
  const difference = tagged.map(({ tag }) => tag).reduce(xor, decodeBase64url(check).subarray(HALF_BYTES));
  const queue = [{ added: [] as string[], rest: difference, from: 0 }];
  for (const { added, rest, from } of queue) {
    if (rest.every((byte) => byte === 0)) return added;
    for (const { invite, at, tag } of tagged.slice(from, from + MAX_SUBSETS - queue.length))
      queue.push({ added: [...added, invite], rest: xor(rest, tag), from: at + 1 });
  }
  return null;
}
