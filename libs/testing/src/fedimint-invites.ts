/** Writes Fedimint invites, without the code that reads and merges them. */
import { encodeBech32m, utf8 } from '@wardkeep/crypto/internal';

export interface TestInvite {
  /** The ID, or the byte that it repeats. */
  readonly federation: number | Uint8Array;
  /** Each guardian's number, or his number and address. */
  readonly guardians: readonly (number | readonly [number, string])[];
  readonly secret?: string | undefined;
  /** Further parts, each a type and then its content. */
  readonly extra?: readonly (readonly [number, ...number[]])[];
  readonly form?: 'fed1' | 'fedimint';
}

const bigSize = (value: number): number[] => (value < 253 ? [value] : [253, value >> 8, value & 0xff]);
const sized = (bytes: Uint8Array | readonly number[]): number[] => [...bigSize(bytes.length), ...bytes];

export function fedimintInvite({ federation, guardians, secret, extra = [], form = 'fed1' }: TestInvite): string {
  const parts = [
    ...guardians.map((each) => {
      const [peer, address] = typeof each === 'number' ? [each, `wss://guardian-${each}.example/`] : each;
      return [0, ...sized([...sized(utf8(address)), ...bigSize(peer)])];
    }),
    [1, ...sized(typeof federation === 'number' ? new Uint8Array(32).fill(federation) : federation)],
    ...(secret === undefined ? [] : [[2, ...sized(sized(utf8(secret)))]]),
    ...extra.map(([type, ...content]) => [...bigSize(type), ...sized(content)]),
  ];
  const bytes = [...bigSize(parts.length), ...parts.flat()];
  if (form === 'fed1') return encodeBech32m('fed1', Uint8Array.from(bytes));
  const number = bytes.reduceRight((sum, byte) => sum * 256n + BigInt(byte), 0n);
  const digits = number.toString(32).padStart(Math.ceil((bytes.length * 8) / 5), '0');
  return `fedimint${digits.split('').reverse().join('')}`;
}
