// @tier ci
import { readFileSync } from 'node:fs';
import { constants, createContext, runInContext, Script } from 'node:vm';
import { describe, expect, it } from '@jest/globals';
import * as node from '@wardkeep/crypto/internal';
import type { Json } from './embedded-client.js';
import { SCRIPT } from './programs.js';

const script = new Script(readFileSync(SCRIPT, 'utf8'));
const TEXTS = [
  '',
  'A',
  'AA',
  'AB',
  'AAB',
  'AA==',
  'A A',
  'AAAA\n',
  '-_8',
  '+/8',
  '\0',
  'é',
  '東🛶',
  '\ud800',
  '{"a":1}',
];

function outcomesOf({ decodeBase64url, encodeBase64url, utf8 }: Json): string[] {
  const decode = (text: string) => {
    try {
      return decodeBase64url(text);
    } catch (error) {
      return (error as Json).code;
    }
  };
  return TEXTS.flatMap((text) => [decode(text), utf8(text), encodeBase64url(utf8(text).subarray(1))]).map(String);
}

describe("the portable build's codecs", () => {
  it("give the results of Node.js beside an app's own Buffer and TextDecoder", () => {
    const realm: Json = Object.assign(createContext(constants.DONT_CONTEXTIFY), { Buffer, TextDecoder });
    script.runInContext(realm);
    expect(outcomesOf(realm.Wardkeep)).toEqual(outcomesOf(node));
  });

  // Buffer is more lenient than the standard allows.
  it.each([
    ['is lenient', 'options.alphabet', true],
    ['ignores its options', "'base64'", false],
    ['throws', "'unknown'", false],
  ])("give the results of Node.js if the engine's base64 %s", (_, encoding, isUsed) => {
    const realm: Json = Object.assign(createContext(constants.DONT_CONTEXTIFY), {
      from: Buffer.from.bind(Buffer),
      btoa,
    });
    runInContext(
      `Uint8Array.fromBase64 = (text) => new Uint8Array(from(text, 'base64'));
      Uint8Array.prototype.toBase64 = function (options) { globalThis.isUsed = true; return from(this).toString(${encoding}) };`,
      realm,
    );
    script.runInContext(realm);
    realm.isUsed = false;
    expect(outcomesOf(realm.Wardkeep)).toEqual(outcomesOf(node));
    expect(realm.isUsed).toBe(isUsed);
  });
});
