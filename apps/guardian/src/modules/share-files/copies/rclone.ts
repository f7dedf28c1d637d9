// Runs rclone with fixed options and a clean environment, and turns its failures into codes.
import { spawn } from 'node:child_process';
import { accessSync, constants } from 'node:fs';
import { delimiter, isAbsolute, join } from 'node:path';
import { type CopyProblem, tieToParent } from '@wardkeep/operator';
import { codeOf } from '../../../platform/system-fault.js';
import { copiesProblem } from './copies-problems.js';

const OPTIONS = [
  '--ask-password=false',
  '--log-level=ERROR',
  '--retries=1',
  '--low-level-retries=2',
  '--contimeout=15s',
  '--timeout=5m',
  // These three bound its memory.
  '--buffer-size=0',
  '--multi-thread-streams=0',
  '--s3-upload-concurrency=1',
  '--s3-env-auth=false',
  '--s3-no-check-bucket',
  // rclone 1.60 would ask for a new file by its version, which Cloudflare R2 refuses. The node reads it back anyway.
  '--s3-no-head',
  // A killed upload in parts leaves them behind, and rclone cannot delete SeaweedFS's. Providers take 5 GB in one request.
  '--s3-upload-cutoff=4600M',
  '--b2-upload-cutoff=4600M',
  // For remotes in node.json, which would keep deleted copies.
  '--drive-use-trash=false',
  '--b2-hard-delete',
];
/** Only where programs and trusted certificates are. `RCLONE_…`, `AWS_…` and proxies could redirect a copy. */
const INHERITED = new Set(['PATH', 'SSL_CERT_FILE', 'SSL_CERT_DIR']);
/** Without `RCLONE_INPLACE`, a killed rclone leaves a `.partial` file on a disk. Version 1.60 would reject it as an option. */
const FIXED = { HOME: '/nonexistent', AWS_EC2_METADATA_DISABLED: 'true', GOGC: '25', RCLONE_INPLACE: 'true' };
const MAX_ERROR_CHARACTERS = 16_384;

/** A server can echo credentials, so only the words that these patterns match are passed on. */
const FAULTS: readonly (readonly [CopyProblem, string, RegExp])[] = [
  // rclone says "maybe it has expired" after an outage too, so only the provider's verdict counts.
  [
    'STORAGE_GRANT_EXPIRED',
    'needs a new sign-in',
    /invalid_grant|(deleted|disabled)_client|(expired|invalid)_access_token|no refresh token|googleapi: Error 401/,
  ],
  [
    'STORAGE_FILE_TOO_LARGE',
    'limits the size of a file',
    /(entity|payload|content|file) ?too ?large|(status ?code|): 413\b/i,
  ],
  // Drive and Backblaze also call their limits on requests and downloads a quota or a cap, so this precedes STORAGE_FULL.
  [
    'STORAGE_BUSY',
    'is busy or limits requests',
    /(rate|daily) ?limit ?exceeded|quota metric|download_?(quota|cap)|transaction[ _](\(class .\) )?cap|too[ _]?many[ _]?(requests|write)|(status ?code:?|error|:) (429|50[234])\b/i,
  ],
  [
    'STORAGE_FULL',
    'is full',
    /no space left|insufficient[ _]?(storage|space)|(quota|cap)[ _]?exceeded|StorageFull|status ?code: 507/i,
  ],
  [
    'STORAGE_REFUSED',
    'refused access',
    /401 Unauthorized|403 Forbidden|AccessDenied|InvalidAccessKeyId|SignatureDoesNotMatch|permission denied|read-only file system|status ?code: 40[13]/i,
  ],
  [
    'STORAGE_UNREACHABLE',
    'cannot be reached',
    /x509|no such host|connection re(fused|set)|dial tcp|HTTP response to HTTPS/,
  ],
  ['STORAGE_SLOW', 'stopped responding', /i\/o timeout|timeout awaiting|handshake timeout/],
  ['STORAGE_NOT_FOUND', 'has no such bucket or path', /NoSuchBucket|(directory|object|404) not found/i],
  ['STORAGE_ALTERED', 'changed a file', /corrupted on transfer/],
];

function toProblem(command: string, status: string, errors: string): Error {
  for (const [code, what, pattern] of FAULTS) {
    const words = pattern.exec(errors)?.[0];
    if (words !== undefined) return copiesProblem(code, `the storage ${what} (rclone ${command}: ${words})`);
  }
  const http = /(?:status ?code|): ([345]\d\d)\b/i.exec(errors)?.[1];
  const cause = http === undefined ? '' : ` after HTTP status ${http}`;
  return copiesProblem('STORAGE_FAILED', `rclone ${command} ended with ${status}${cause}`);
}

function isExecutable(path: string): boolean {
  try {
    accessSync(path, constants.X_OK);
    return true;
  } catch {
    return false;
  }
}

export function findRclone(): string | null {
  // PATH: Where the node looks for rclone.
  const folders = (process.env.PATH ?? '').split(delimiter).filter((folder) => isAbsolute(folder));
  return folders.map((folder) => join(folder, 'rclone')).find(isExecutable) ?? null;
}

export interface RcloneCall {
  readonly command: string;
  readonly flags?: readonly string[];
  readonly paths: readonly string[];
  readonly configFile?: string;
  /** Credentials go here or in `input`: every user of a machine can read a process's arguments. */
  readonly env?: Readonly<Record<string, string>>;
  readonly input?: string;
}

/**
 * Streams rclone's output. The process has ended by the time the generator does.
 *
 * @throws ProblemError RCLONE_MISSING or STORAGE_…; the signal's reason.
 */
export async function* runRclone(call: RcloneCall, signal: AbortSignal): AsyncGenerator<Uint8Array> {
  const { command, flags = [], paths, configFile = '/dev/null', env, input } = call;
  const program = findRclone();
  if (program === null)
    throw copiesProblem(
      'RCLONE_MISSING',
      'rclone is not on the PATH of the node: run "apt install rclone", or see https://rclone.org/install/',
    );
  signal.throwIfAborted();
  const inherited = Object.fromEntries(Object.entries(process.env).filter(([name]) => INHERITED.has(name)));
  const child = spawn(program, [command, `--config=${configFile}`, ...OPTIONS, ...flags, '--', ...paths], {
    env: { ...inherited, ...FIXED, ...env },
    signal,
    killSignal: 'SIGKILL',
  });
  tieToParent(spawn, child, 'KILL');
  let errors = '';
  let fault: string | undefined;
  const noteFault = (error: Error): void => void (fault ??= codeOf(error));
  const closed = new Promise((resolve) => child.on('error', noteFault).once('close', resolve));
  child.stderr.on('data', (piece: Buffer) => (errors = (errors + piece.toString()).slice(-MAX_ERROR_CHARACTERS)));
  child.stdin.on('error', noteFault).end(input);
  try {
    yield* child.stdout as AsyncIterable<Buffer>;
    await closed;
  } finally {
    child.kill('SIGKILL');
    await closed;
  }
  signal.throwIfAborted();
  if (child.exitCode !== 0)
    throw toProblem(command, fault ?? child.signalCode ?? `status ${String(child.exitCode)}`, errors);
}
