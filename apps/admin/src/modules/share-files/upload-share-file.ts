/** Uploads a share file to a fresh node, one piece at a time, and follows the restore to its end. */
import {
  RESTORE_IDLE_MS,
  RESTORE_PIECE_BYTES,
  type RestoreChoices,
  type RestoreResult,
  type RestoreStatus,
  type SheetRestore,
} from '@wardkeep/operator';
import { toAsciiDigits } from '@wardkeep/protocol/internal';
import { ApiError, call, send } from '../../api/request.js';

/** Longer than the node waits for a piece: committing a large database can keep it from responding for minutes. */
const MAX_SILENCE_MS = 5 * 60_000;
const PAUSE_MS = 500;
const TRANSIENT = new Set(['BODY_TOO_SLOW', 'OVERLOADED', 'RATE_LIMITED', 'REQUEST_TIMEOUT']);

export interface UploadProgress {
  readonly step: 'upload' | 'read' | 'check' | 'reconnect';
  /** From 0 to 1. */
  readonly done: number;
}

export interface Upload {
  readonly token: string;
  readonly file: Blob;
}

interface Piece {
  readonly offset: number;
  readonly payload: Uint8Array;
}

/** The page's timers, which tests replace. */
const realTime = {
  now: (): number => performance.now(),
  pause: (): Promise<void> => new Promise((resolve) => setTimeout(resolve, PAUSE_MS)),
};

const unreachable = (status = 0): ApiError =>
  new ApiError('RESTORE_UNREACHABLE', status, status === 0 ? '' : `HTTP ${String(status)}`);

/** A share file that is on the node's machine already. */
export type StoredFile = RestoreChoices['files'][number];

/** The node ignores all other characters, and a header cannot hold most of them. */
const tokenOf = (code: string): string =>
  toAsciiDigits(code)
    .toUpperCase()
    .replace(/[^0-9A-Z]/g, '');

/** @throws ApiError SETUP_REFUSED, RESTORE_NOT_FRESH, RESTORE_RUNNING */
export const loadChoices = (code: string): Promise<RestoreChoices> => call('restoreChoices', { token: tokenOf(code) });

/** @throws ApiError as {@link loadChoices}, or RESTORE_UNREACHABLE */
export async function startUpload(
  code: string,
  chosen: Blob | StoredFile,
  secret: string | SheetRestore,
  url?: string,
): Promise<Upload> {
  const [file, stored] = 'madeAt' in chosen ? [new Blob(), { stored: chosen.name }] : [chosen, {}];
  const opener = typeof secret === 'string' ? { passphrase: secret || null } : { passphrase: null, sheet: secret };
  const { token } = await call('startRestore', {
    token: tokenOf(code),
    body: { size: chosen.size, ...opener, ...stored, ...(url && { url }) },
  }).catch((error: unknown) => {
    throw error instanceof ApiError && error.code === 'UNREACHABLE' ? unreachable(error.status) : error;
  });
  return { token, file };
}

/** Asks the node to roll back. {@link finishUpload} then throws RESTORE_CANCELLED, unless it was too late. */
export async function cancelUpload({ token }: Upload): Promise<void> {
  await send('cancelRestore', { token });
}

/** @throws ApiError RESTORE_UNREACHABLE, FILE_UNREADABLE, or the error that ended the restore on the node */
export async function finishUpload(
  upload: Upload,
  onProgress: (progress: UploadProgress) => void,
  time = realTime,
): Promise<RestoreResult> {
  const { token, file } = upload;
  /** Both requests are idempotent, so they are repeated after a lost connection. */
  const request = async (done: number, piece?: Piece): Promise<RestoreStatus> => {
    const deadline = time.now() + MAX_SILENCE_MS;
    for (;;) {
      const signal = AbortSignal.timeout(RESTORE_IDLE_MS);
      try {
        return await (piece
          ? call('sendRestorePiece', { token, signal, body: piece })
          : call('restoreStatus', { token, signal }));
      } catch (error) {
        if (!signal.aborted) requireTransient(error);
        if (time.now() >= deadline) throw unreachable();
        onProgress({ step: 'reconnect', done });
        await time.pause();
      }
    }
  };
  for (let offset = 0; offset < file.size; offset += RESTORE_PIECE_BYTES) {
    const sent = offset / file.size;
    onProgress({ step: 'upload', done: sent });
    const { result } = await request(sent, await readPiece(upload, offset));
    if (result !== null) return result;
  }
  let done = 0;
  for (;;) {
    const { checked, result } = await request(done);
    if (result !== null) return result;
    const isStored = file.size === 0;
    done = checked ?? (isStored ? 0 : 1);
    onProgress({ step: checked === null ? (isStored ? 'read' : 'upload') : 'check', done });
    await time.pause();
  }
}

function requireTransient(error: unknown): void {
  if (!(error instanceof ApiError)) throw error;
  if (error.code !== 'UNREACHABLE') {
    if (!TRANSIENT.has(error.code)) throw error;
  } else if (error.status >= 400 && error.status < 500) {
    // A proxy has rejected the request, and would do so again.
    throw unreachable(error.status);
  }
}

/** Reads the piece before sending it, because `fetch` reports an unreadable file as a network error. */
async function readPiece(upload: Upload, offset: number): Promise<Piece> {
  try {
    const bytes = await upload.file.slice(offset, offset + RESTORE_PIECE_BYTES).arrayBuffer();
    return { offset, payload: new Uint8Array(bytes) };
  } catch (cause) {
    await cancelUpload(upload);
    throw new ApiError('FILE_UNREADABLE', 0, cause instanceof Error ? cause.name : '');
  }
}
