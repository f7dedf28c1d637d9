/** The interface of a fuzz target, and the oracle that judges each input (docs/development/fuzzing.md). */
import { ClientError } from '@wardkeep/client/internal';
import { concatBytes } from '@wardkeep/crypto/internal';
import { type CodedErrorClass, requireCode } from '../../libs/testing/src/fuzz.js';

export interface Parser {
  /** Inputs from which the fuzzer starts. The first is valid. */
  readonly seeds: readonly Uint8Array[];
  /** Adds any checksum, signature or encryption that stands before the parser, and calls it. */
  read(input: Uint8Array): unknown;
}

export interface FuzzTarget {
  /** Parts of the paths of the source files whose coverage guides the fuzzer. */
  readonly covers: readonly string[];
  /** The fuzzer's first byte chooses one of these. */
  readonly parsers: Readonly<Record<string, Parser>>;
  /** Error classes of the parsers' own, besides those of the libraries. */
  readonly errors?: readonly CodedErrorClass[];
}

export const textOf = (bytes: Uint8Array): string => new TextDecoder('utf-8', { ignoreBOM: true }).decode(bytes);

/** A parser of text. Bytes that are not UTF-8 reach it as U+FFFD. */
export function textParser(seeds: readonly string[], read: (text: string) => unknown): Parser {
  return { seeds: seeds.map((seed) => new TextEncoder().encode(seed)), read: (input) => read(textOf(input)) };
}

/** Each parser's seeds, behind the byte that chooses it. */
export function seedsOf({ parsers }: FuzzTarget): Uint8Array[] {
  return Object.values(parsers).flatMap(({ seeds }, at) => seeds.map((seed) => concatBytes(Uint8Array.of(at), seed)));
}

/**
 * The oracle: a parser gives a value or one of the project's coded errors.
 *
 * @returns `value`, or the error's code
 * @throws any other error, which is a finding
 */
export async function outcomeOf(target: FuzzTarget, data: Uint8Array): Promise<string> {
  const parsers = Object.values(target.parsers);
  const parser = parsers[(data[0] ?? 0) % parsers.length];
  if (parser === undefined) throw new Error('a fuzz target needs a parser');
  try {
    // A copy, because some parsers wipe their input, and the fuzzer's buffer must not change.
    await parser.read(new Uint8Array(data.subarray(1)));
    return 'value';
  } catch (error) {
    return requireCode(error, [ClientError, ...(target.errors ?? [])]);
  }
}
