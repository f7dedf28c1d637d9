/** Seeded property tests for parsers. */
import { CryptoError } from '@wardkeep/crypto/internal';
import { KitError, ProtocolError } from '@wardkeep/protocol/internal';
import * as fc from 'fast-check';

const SEED = 20_240_229;
/** Values that tend to be lengths, markers and separators. */
const EDGE_BYTES = [0x00, 0x01, 0x0a, 0x20, 0x22, 0x7f, 0x80, 0xff];

/** A valid sample after up to four edits: an item replaced, inserted or removed, a range repeated, or the end cut off. */
function mutated<T>(samples: readonly (readonly T[])[], item: fc.Arbitrary<T>): fc.Arbitrary<T[]> {
  const kind = fc.constantFrom('replace', 'replace', 'replace', 'insert', 'remove', 'repeat', 'cut');
  const edit = fc.record({ kind, place: fc.noBias(fc.nat()), length: fc.integer({ min: 1, max: 40 }), item });
  return fc.tuple(fc.constantFrom(...samples), fc.array(edit, { maxLength: 4 })).map(([sample, edits]) => {
    const items = [...sample];
    for (const each of edits) {
      const at = each.place % (items.length + 1);
      if (each.kind === 'replace') items.splice(at, 1, each.item);
      else if (each.kind === 'insert') items.splice(at, 0, each.item);
      else if (each.kind === 'remove') items.splice(at, 1);
      else if (each.kind === 'repeat') items.splice(at, 0, ...items.slice(at, at + each.length));
      else items.length = at;
    }
    return items;
  });
}

/** Mutations of the samples, and some arbitrary bytes. */
export function mutatedBytes(...samples: readonly Uint8Array[]): fc.Arbitrary<Uint8Array> {
  const byte = fc.oneof(fc.nat(255), fc.constantFrom(...EDGE_BYTES));
  const lists = samples.map((sample) => [...sample]);
  const near = mutated(lists, byte).map((bytes) => Uint8Array.from(bytes));
  return fc.oneof({ arbitrary: near, weight: 7 }, { arbitrary: fc.uint8Array({ size: 'medium' }), weight: 1 });
}

/** Mutations of the samples, and some arbitrary text. */
export function mutatedText(...samples: readonly string[]): fc.Arbitrary<string> {
  const own = fc.constantFrom(...new Set(samples.join('')), ' ', '\n', '\ud800');
  const character = fc.oneof(own, own, fc.string({ unit: 'binary', minLength: 1, maxLength: 1 }));
  const lists = samples.map((sample) => [...sample]);
  const near = mutated(lists, character).map((characters) => characters.join(''));
  const any = fc.string({ unit: 'binary', size: 'medium' });
  return fc.oneof({ arbitrary: near, weight: 7 }, { arbitrary: any, weight: 1 });
}

export type CodedErrorClass = abstract new (...args: never[]) => Error & { readonly code: string };

/**
 * The code of one of the project's errors. The errors of Node.js have codes too, so the class decides.
 *
 * @param errors - the parser's own classes, besides those of the crypto and protocol packages
 * @throws any other error, which is a finding
 */
export function requireCode(error: unknown, errors: readonly CodedErrorClass[]): string {
  for (const coded of [CryptoError, KitError, ProtocolError, ...errors]) if (error instanceof coded) return error.code;
  throw error;
}

/**
 * Runs a parser on generated inputs, always the same ones, and fails with a minimal input if it throws an error without
 * one of the project's codes. Assert the result, so that a generator that never reaches a branch is noticed.
 *
 * @param parse - returns a name for the outcome, and may assert more about the value
 * @returns the outcomes and error codes that occurred, sorted
 */
export async function outcomesOf<T>(
  inputs: fc.Arbitrary<T>,
  parse: (input: T) => string | Promise<string>,
  runs = 500,
  errors: readonly CodedErrorClass[] = [],
): Promise<string[]> {
  const outcomes = new Set<string>();
  const property = fc.property(inputs, async (input) => {
    try {
      outcomes.add(await parse(input));
    } catch (error) {
      outcomes.add(requireCode(error, errors));
    }
  });
  await fc.assert(property, { seed: SEED, numRuns: runs });
  return [...outcomes].toSorted();
}
