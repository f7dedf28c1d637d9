/** Files encrypted with a passphrase, in the age v1 format: https://age-encryption.org/v1. `age -d` opens them. */
import { Decrypter, Encrypter } from 'age-encryption';
import { addPassphrase, setPassphrase } from '#age-passphrase';
import { utf8 } from './bytes.js';
import { CryptoError } from './errors.js';

/** The first line of every age file. */
export const AGE_FIRST_LINE = utf8('age-encryption.org/v1\n');
/** log₂ of scrypt's N: a guess costs 256 MiB and about a second. */
const WORK_FACTOR = 18;

/** A byte stream in chunks of any size. */
export type Chunks = AsyncIterable<Uint8Array>;

/** Whether a file is an age file, judged by its first 22 bytes or more. */
export function isAgeFile(start: Uint8Array): boolean {
  return AGE_FIRST_LINE.every((byte, at) => byte === start[at]);
}

/** Encrypts a stream in constant memory. `workFactor` is log₂ of scrypt's N. */
export async function* encryptAge(
  plain: Chunks,
  passphrase: string,
  workFactor = WORK_FACTOR,
): AsyncGenerator<Uint8Array> {
  const encrypter = new Encrypter();
  setPassphrase(encrypter, passphrase, workFactor);
  yield* encryptWith(encrypter, plain);
}

/** Streams a file through an encrypter that has its passphrase or recipient. */
export async function* encryptWith(encrypter: Encrypter, plain: Chunks): AsyncGenerator<Uint8Array> {
  yield* chunksOf(await encrypter.encrypt(streamOf(plain)));
}

/**
 * Decrypts a stream in constant memory. Every chunk is authenticated, but truncation is detected only at the end.
 *
 * @param passphrase - one, or several to try in turn
 * @throws CryptoError PASSPHRASE_WRONG; FILE_MALFORMED when it is not a passphrase-encrypted age file; FILE_TRUNCATED
 *   when it ends early or its last chunk is altered; FILE_ALTERED; any error of the input stream
 */
export async function* decryptAge(file: Chunks, passphrase: string | readonly string[]): AsyncGenerator<Uint8Array> {
  const decrypter = new Decrypter();
  for (const each of [passphrase].flat()) addPassphrase(decrypter, each);
  yield* decryptWith(decrypter, file, wrongPassphrase);
}

const wrongPassphrase = (): CryptoError =>
  new CryptoError('PASSPHRASE_WRONG', 'passphrase does not open this file, or the file is altered at its beginning');

/** Streams a file through a decrypter. `wrongKey` makes the error for a file that none of its keys opens. */
export async function* decryptWith(
  decrypter: Decrypter,
  file: Chunks,
  wrongKey: () => CryptoError,
): AsyncGenerator<Uint8Array> {
  const source = watch(file);
  let plain: ReadableStream<Uint8Array>;
  try {
    plain = await decrypter.decrypt(streamOf(source.chunks));
  } catch (error) {
    source.rethrow();
    throw headerError(error, source.hasEnded(), wrongKey);
  }
  try {
    yield* chunksOf(plain);
  } catch {
    source.rethrow();
    throw bodyError(source.hasEnded());
  }
}

/** The library has no error codes, so this matches its messages. */
export function headerError(error: unknown, hasEnded: boolean, wrongKey: () => CryptoError): CryptoError {
  const message = error instanceof Error ? error.message : '';
  if (message.startsWith('no identity matched')) return wrongKey();
  if (message === 'invalid header HMAC') return altered();
  if (hasEnded && /^invalid (stanza|header)$/.test(message)) return truncated();
  return new CryptoError('FILE_MALFORMED', 'file is not an age file, or is damaged at its beginning');
}

/** An altered last chunk is indistinguishable from a truncated one. */
const bodyError = (hasEnded: boolean): CryptoError => (hasEnded ? truncated() : altered());
const truncated = (): CryptoError =>
  new CryptoError(
    'FILE_TRUNCATED',
    'file ends too early or is damaged at its end: copy it again from where it was made',
  );
const altered = (): CryptoError =>
  new CryptoError('FILE_ALTERED', 'file was altered after it was made: use another copy');

/** Distinguishes read errors and the end of the input from decryption errors. */
function watch(file: Chunks): { chunks: Chunks; rethrow: () => void; hasEnded: () => boolean } {
  let fault: { readonly error: unknown } | undefined;
  let isOver = false;
  async function* chunks(): AsyncGenerator<Uint8Array> {
    try {
      yield* file;
      isOver = true;
    } catch (error) {
      fault = { error };
      throw error;
    }
  }
  const rethrow = (): void => {
    if (fault !== undefined) throw fault.error;
  };
  return { chunks: chunks(), rethrow, hasEnded: () => isOver };
}

/** `ReadableStream.from`, which browsers lack. */
function streamOf(chunks: Chunks): ReadableStream<Uint8Array> {
  const iterator = chunks[Symbol.asyncIterator]();
  return new ReadableStream({
    async pull(controller) {
      const next = await iterator.next();
      if (next.done === true) controller.close();
      else controller.enqueue(next.value);
    },
    async cancel() {
      await iterator.return?.();
    },
  });
}

/** Replaces async iteration over streams, which some browsers lack. */
async function* chunksOf(stream: ReadableStream<Uint8Array>): AsyncGenerator<Uint8Array> {
  const reader = stream.getReader();
  let isOver = false;
  try {
    for (;;) {
      const { done, value } = await reader.read();
      isOver = done;
      if (done) return;
      yield value;
    }
  } finally {
    // A consumer that stops early also cancels the source.
    if (!isOver) await reader.cancel().catch(() => undefined);
    reader.releaseLock();
  }
}
