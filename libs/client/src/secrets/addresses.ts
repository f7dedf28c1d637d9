/** Finds the addresses in a text. People take an address for a key, but it only receives money. */
import { isBase58Address } from '@wardkeep/crypto/internal';

/** SegWit addresses of Bitcoin, its test networks and Litecoin, and Ethereum's. A mistyped one is no secret either. */
const PREFIXED = /^(?:(?:bc|tb|bcrt|ltc)1[qp][a-z\d]{36,60}|0x[a-f\d]{40})$/i;
const CANDIDATE = /[a-z\d]{26,}/gi;
const MAX_BASE58_LENGTH = 35;

const isAddress = (text: string): boolean =>
  PREFIXED.test(text) || (text.length <= MAX_BASE58_LENGTH && isBase58Address(text));

/** @returns the number of addresses, and the text without them */
export function splitAddresses(text: string): { readonly count: number; readonly rest: string } {
  const count = (text.match(CANDIDATE) ?? []).filter(isAddress).length;
  return { count, rest: text.replace(CANDIDATE, (each) => (isAddress(each) ? '' : each)) };
}
