import { createReadStream } from 'node:fs';
import { encodeBase64url, equalBytes, type Rng, sha256, utf8 } from '@wardkeep/crypto/internal';
import type { ChosenRestoreRequest, RestoreResult, RestoreStatus, SheetRestore } from '@wardkeep/operator';
import { isProtocolError } from '@wardkeep/protocol/internal';
import type { Log } from '../../../platform/logging/logger.js';
import { problem, ProblemError } from '../../../platform/problem/index.js';
import { StartError } from '../../../platform/start-error.js';
import { toStartError } from '../../../platform/system-fault.js';
import { PieceStream } from './piece-stream.js';
import { restoreRunning, uploadProblem } from './upload-problems.js';

/** A share file that is arriving. */
export interface UploadedFile {
  readonly bytes: AsyncIterable<Uint8Array>;
  readonly passphrase: string | null;
  readonly sheet: SheetRestore | undefined;
  /** Hash of the setup code that began the upload. */
  readonly codeHash: string;
  /** Aborted when the restore must be rolled back. */
  readonly signal: AbortSignal;
  /** Receives the share of the backups that are verified, from 0 to 1. */
  readonly onChecked: (done: number) => void;
}

interface Upload {
  readonly tokenHash: Uint8Array;
  readonly pieces: PieceStream;
  readonly ended: Promise<void>;
  checked: number | null;
  /** Null while the restore runs. */
  outcome: RestoreResult | ProblemError | null;
}

/** Runs one restore at a time from an upload. It outlives the node's applications, which a restore replaces. */
export class RestoreUploadService {
  #upload: Upload | null = null;

  /** @param restore - Settles once the node serves requests again, as the restored guardian or unchanged. */
  constructor(
    private readonly restore: (file: UploadedFile) => Promise<RestoreResult>,
    private readonly rng: Rng,
    private readonly log: Log,
  ) {}

  /**
   * @param path - A file on this machine to read, instead of uploaded pieces.
   * @returns The token of the new upload.
   * @throws ProblemError RESTORE_RUNNING.
   */
  start({ size, passphrase, sheet }: ChosenRestoreRequest, codeHash: string, path?: string): string {
    if (this.#upload?.outcome === null) throw restoreRunning();
    const token = encodeBase64url(this.rng.bytes(32));
    const pieces = new PieceStream(path === undefined ? size : 0);
    const bytes = path === undefined ? pieces : readStored(path, pieces.signal);
    const onChecked = (done: number): void => {
      upload.checked = Math.min(done, 1);
    };
    const ended = this.#run({ bytes, passphrase, sheet, codeHash, signal: pieces.signal, onChecked }).then(
      (outcome) => {
        upload.outcome = outcome;
        pieces.end();
      },
    );
    const upload: Upload = { tokenHash: sha256(utf8(token)), pieces, ended, checked: null, outcome: null };
    this.#upload = upload;
    this.log.info({ size }, 'share file upload started');
    return token;
  }

  /** @throws ProblemError RESTORE_NOT_FOUND. */
  requireToken(token: string): void {
    this.#get(token);
  }

  /** @throws ProblemError as {@link status} and `PieceStream.put`. */
  async put(token: string, offset: number, piece: Uint8Array): Promise<RestoreStatus> {
    const { pieces, ended } = this.#get(token);
    await pieces.put(offset, piece);
    // A discarded piece must not be acknowledged.
    if (pieces.signal.aborted) await ended;
    return this.status(token);
  }

  /** @throws ProblemError RESTORE_NOT_FOUND, or the error that ended the restore. */
  status(token: string): RestoreStatus {
    const { checked, outcome } = this.#get(token);
    if (outcome instanceof ProblemError) throw outcome;
    return { checked, result: outcome };
  }

  /** Rolls the current restore back, unless it is committed already. {@link status} reports which. */
  cancel(reason: Error = uploadProblem('RESTORE_CANCELLED', 'restore was cancelled')): void {
    this.#upload?.pieces.end(reason);
  }

  /** Cancels the current restore, and waits until it has ended. */
  async stop(reason?: Error): Promise<void> {
    this.cancel(reason);
    await this.#upload?.ended;
  }

  #get(token: string): Upload {
    if (this.#upload !== null && equalBytes(this.#upload.tokenHash, sha256(utf8(token)))) return this.#upload;
    throw uploadProblem('RESTORE_NOT_FOUND', 'no such upload: the node may have restarted');
  }

  async #run(file: UploadedFile): Promise<RestoreResult | ProblemError> {
    try {
      const { header, versions, damaged } = await this.restore(file);
      this.log.info({ guardian: header.guardian, versions, damaged }, 'restored from an uploaded share file');
      return { header, versions, damaged };
    } catch (error) {
      const known = findProblem(error);
      // The cause of a parse error may quote the file, so only unexpected errors are logged in full.
      if (known === null) this.log.error({ err: error }, 'restore failed');
      else this.log.warn({ code: known.code }, 'restore failed');
      return known ?? problem('INTERNAL');
    }
  }
}

async function* readStored(path: string, signal: AbortSignal): AsyncGenerator<Uint8Array> {
  try {
    yield* createReadStream(path, { signal }) as AsyncIterable<Buffer>;
  } catch (cause) {
    signal.throwIfAborted();
    throw toStartError(cause, 'cannot read the share file');
  }
}

/** Keeps the code and advice that `wardkeep guardian restore` prints for the same failure. */
function findProblem(error: unknown): ProblemError | null {
  if (error instanceof ProblemError) return error;
  if (error instanceof StartError) return new ProblemError(error.code, 409, error.message);
  return isProtocolError(error) ? new ProblemError(error.code, 422, error.message) : null;
}
