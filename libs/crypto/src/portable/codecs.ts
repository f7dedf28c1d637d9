/**
 * Base64url and UTF-8 through an engine's built-in base64 (ECMAScript 2026), because an interpreter spends a quarter of
 * its remaining time in loops over characters. The codecs of `bytes.ts` handle other engines, malformed input and all but ASCII.
 */
import * as own from '../bytes.js';

const { fromBase64 } = Uint8Array as { fromBase64?: (text: string, options?: object) => own.Bytes };
const { toBase64 } = Uint8Array.prototype as { toBase64?: (this: Uint8Array, options: object) => string };
const { btoa } = globalThis as { btoa?: (text: string) => string };

const URL_SAFE = { alphabet: 'base64url', omitPadding: true };

/** An app may have installed a partial polyfill, so a function is used only if it agrees with ours on a sample. */
function ifCorrect<Input, Output>(
  builtIn: ((input: Input) => Output | null) | undefined,
  ours: (input: Input) => Output,
  sample: Input,
) {
  if (builtIn === undefined) return ours;
  const attempt = (input: Input): Output | null => {
    try {
      return builtIn(input);
    } catch {
      // Our codec then handles the input, or throws a coded error.
      return null;
    }
  };
  return String(attempt(sample)) === String(ours(sample)) ? (input: Input) => attempt(input) ?? ours(input) : ours;
}

export const encodeBase64url = ifCorrect<Uint8Array, string>(
  toBase64 && ((bytes: Uint8Array) => toBase64.call(bytes, URL_SAFE)),
  own.encodeBase64url,
  Uint8Array.of(1, 0xfb, 0xff, 0, 0x80).subarray(1),
);

export const decodeBase64url = ifCorrect<string, own.Bytes>(
  fromBase64 &&
    ((text: string) => {
      const bytes = fromBase64(text, URL_SAFE);
      // The built-in also accepts padding, spaces and trailing bits.
      return encodeBase64url(bytes) === text ? bytes : null;
    }),
  own.decodeBase64url,
  '-_8AgA',
);

export const utf8 = ifCorrect(
  fromBase64 && btoa && ((text: string) => (text.length > 0 && !/[^ -~\n]/.test(text) ? fromBase64(btoa(text)) : null)),
  own.utf8,
  ' ~~???\n',
);
