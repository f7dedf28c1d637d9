// What the node needs from storage, and the checks that it builds on that.
import { createHash } from 'node:crypto';
import { createReadStream } from 'node:fs';
import { stat } from 'node:fs/promises';
import { copiesProblem } from './copies-problems.js';

export interface StoredFile {
  readonly name: string;
  readonly bytes: number;
}

export interface StoredVersions {
  /** A file's name occurs once for each of its versions. */
  readonly versions: readonly { readonly name: string; readonly isCurrent: boolean }[];
  /** False if the storage may have a trash or versions that the node cannot list. */
  readonly isComplete: boolean;
}

/** One folder. Every method throws a ProblemError with one of `COPY_PROBLEMS`, or the signal's reason. */
export interface Storage {
  /** Explains why a file that was uploaded is not listed. */
  readonly hasBucketInEndpoint?: boolean;
  /** Empty if the folder does not exist yet, but also if a proxy answers with 404 or with a page of its own. */
  list(signal: AbortSignal): Promise<StoredFile[]>;
  upload(path: string, name: string, signal: AbortSignal): Promise<void>;
  /**
   * Yields nothing after a 404, which only a listing can tell from a missing file.
   *
   * @param bytes - Reads only this many from the start.
   */
  read(name: string, signal: AbortSignal, bytes?: number): AsyncIterable<Uint8Array>;
  /** Deletes a file with its versions, or else at least hides it. Only {@link survey} shows which. */
  remove(name: string, signal: AbortSignal): Promise<void>;
  listVersions(signal: AbortSignal): Promise<StoredVersions>;
  /** Deletes every version of these files that the storage lets it. */
  removeVersions(names: readonly string[], signal: AbortSignal): Promise<void>;
  /** Deletes the parts that killed uploads of these files left, as far as the storage shows them and lets it. */
  removeParts(isOwn: (name: string) => boolean, signal: AbortSignal): Promise<void>;
}

/** The time for a listing, a deletion or a small file. */
export const CALL_MS = 5 * 60_000;
/** A transfer also gets the time that it takes at one megabit a second. */
const BYTES_PER_MS = 125;

/** Aborts work with STORAGE_SLOW after a time, or when `outer` aborts. */
export async function within<T>(
  limitMs: number,
  outer: AbortSignal,
  work: (signal: AbortSignal) => Promise<T>,
): Promise<T> {
  outer.throwIfAborted();
  const inner = new AbortController();
  const forward = (): void => inner.abort(outer.reason);
  const detail = `the storage did not finish within ${Math.ceil(limitMs / 1000)} s`;
  const timer = setTimeout(() => inner.abort(copiesProblem('STORAGE_SLOW', detail)), limitMs);
  outer.addEventListener('abort', forward);
  try {
    return await work(inner.signal);
  } finally {
    clearTimeout(timer);
    outer.removeEventListener('abort', forward);
  }
}

export interface Survey {
  readonly listed: readonly StoredFile[];
  /** Names of the files that were deleted, but of which the storage keeps a version. */
  readonly hidden: readonly string[];
  /** Whether a file that is in neither list is known to be gone. */
  readonly isComplete: boolean;
}

/** Finds all that the storage holds, as far as it shows that. */
export async function survey(storage: Storage, signal: AbortSignal): Promise<Survey> {
  const listed = await within(CALL_MS, signal, (limited) => storage.list(limited));
  const { versions, isComplete } = await within(CALL_MS, signal, (limited) => storage.listVersions(limited));
  const visible = new Set(listed.map(({ name }) => name));
  const hidden = versions.filter(({ name, isCurrent }) => !isCurrent && !visible.has(name)).map(({ name }) => name);
  // A server that ignores the request for versions seems to have none, not even current ones.
  const isIgnored = listed.length > 0 && versions.length === 0;
  return { listed, hidden: [...new Set(hidden)], isComplete: isComplete && !isIgnored };
}

/** @throws ProblemError STORAGE_FAILED for more than `limit` bytes. */
export async function gather(pieces: AsyncIterable<Uint8Array>, limit: number): Promise<Buffer> {
  const gathered: Uint8Array[] = [];
  let size = 0;
  for await (const piece of pieces) {
    size += piece.length;
    if (size > limit) throw copiesProblem('STORAGE_FAILED', `the storage's response exceeds ${limit} bytes`);
    gathered.push(piece);
  }
  return Buffer.concat(gathered);
}

/** Stops early on a stream that is longer than `size`. Null for an empty one. */
async function digestOf(pieces: AsyncIterable<Uint8Array>, size: number): Promise<string | null> {
  const hash = createHash('sha256');
  let read = 0;
  for await (const piece of pieces) {
    hash.update(piece);
    read += piece.length;
    if (read > size) break;
  }
  return read === 0 ? null : hash.digest('hex');
}

const transferMs = (size: number): number => CALL_MS + Math.ceil(size / BYTES_PER_MS);

/** The storage contradicts itself, which shows neither that the file is intact nor that it is lost. */
export const notReturned = (name: string): Error =>
  copiesProblem('STORAGE_FAILED', `the storage lists ${name}, but did not return it`);

/** Whether the storage returns exactly the bytes of a local file, which it has listed with that size. */
export async function holds(storage: Storage, path: string, name: string, signal: AbortSignal): Promise<boolean> {
  const { size } = await stat(path);
  const stored = await within(transferMs(size), signal, (limited) => digestOf(storage.read(name, limited), size));
  if (stored === null) throw notReturned(name);
  return stored === (await digestOf(createReadStream(path, { signal }), size));
}

/**
 * Uploads a file, finds it in a listing, and reads it back.
 *
 * @returns Its size.
 */
export async function send(storage: Storage, path: string, name: string, signal: AbortSignal): Promise<number> {
  const { size } = await stat(path);
  await within(transferMs(size), signal, (limited) => storage.upload(path, name, limited));
  const listed = await within(CALL_MS, signal, (limited) => storage.list(limited));
  if (listed.length === 0 && storage.hasBucketInEndpoint === true)
    throw copiesProblem('STORAGE_BUCKET_IN_ENDPOINT', "endpoint must not include the bucket's name");
  if (!listed.some((file) => file.name === name && file.bytes === size))
    throw copiesProblem('STORAGE_ALTERED', `the storage does not list ${name} as it was sent`);
  if (!(await holds(storage, path, name, signal)))
    throw copiesProblem('STORAGE_ALTERED', `the storage did not return ${name} as it was sent`);
  return size;
}
