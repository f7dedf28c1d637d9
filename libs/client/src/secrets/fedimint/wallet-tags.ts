/** A device stores a set as the XOR of its members' tags, and later searches for the changes that explain another XOR. */
import { hkdfSha512, utf8 } from '@wardkeep/crypto/internal';
import type { FedimintWallet } from '@wardkeep/protocol/internal';

export const TAG_BYTES = 4;

/** Derives a part of a wallet's check values. Only someone who has the mnemonic can test it. */
export function tagOf(backupId: string, wallet: FedimintWallet, subject: string | string[] | null): Uint8Array {
  const secret = utf8(JSON.stringify([wallet.mnemonic, wallet.app, wallet.walletNumber, subject]));
  const tag = hkdfSha512(secret, utf8(backupId), utf8('wardkeep/1/wallet-check'), TAG_BYTES);
  secret.fill(0);
  return tag;
}

export const xor = (a: Uint8Array, b: Uint8Array): Uint8Array => a.map((byte, at) => byte ^ (b[at] ?? 0));

/**
 * Finds the fewest changes whose tags add up to the difference, taking at most one from each list of choices.
 *
 * @param maxTries - each try matches falsely with a chance of 2⁻³²
 */
export function findChanges<T>(
  difference: Uint8Array,
  choices: readonly (readonly { readonly value: T; readonly tag: Uint8Array }[])[],
  maxTries: number,
): T[] | null {
  const queue = [{ changes: [] as T[], rest: difference, from: 0 }];
  for (const { changes, rest, from } of queue) {
    if (rest.every((byte) => byte === 0)) return changes;
    for (let at = from; at < choices.length && queue.length < maxTries; at++)
      for (const { value, tag } of choices[at]?.slice(0, maxTries - queue.length) ?? [])
        queue.push({ changes: [...changes, value], rest: xor(rest, tag), from: at + 1 });
  }
  return null;
}
