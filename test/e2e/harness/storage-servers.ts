// Real storage for copies, over HTTPS on loopback. Start it before any node that has a process of its own, because a
// node learns from its environment which certificates to trust.
import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { ageRecipientOf, systemRng } from '@wardkeep/crypto/internal';
import type { CopiesResponse, StorageForm } from '@wardkeep/operator';
import { createRescueSheet, type RescueSheet } from '@wardkeep/protocol/internal';
import { findFreePort } from '@wardkeep/testing/free-ports';
import { makeCertificate } from '../../faults/self-signed.js';
import type { GuardianNode } from './guardian-node.js';
import { HOST, trust } from './loopback-tls.js';
import { callConsole } from './node-console.js';
import { waitFor } from './wait.js';

const USER = 'guardian';
/** With the characters that separate options in rclone's connection strings. */
export const STORAGE_SECRET = `-s3cret,env_auth=true:"' $HOME`;

export interface StorageServer<Kind = string> {
  form(folder: string): StorageForm & { kind: Kind };
  /** The names in a folder, sorted, as the provider's website would show them. */
  list(folder: string): Promise<string[]>;
  download(folder: string, name: string): Promise<Buffer>;
  stop(): Promise<void>;
}

const isListening = (port: number): Promise<boolean> =>
  new Promise((resolve) => {
    const socket = connect(port, HOST, () => resolve(socket.destroy().destroyed));
    socket.on('error', () => resolve(false));
  });

async function prepare() {
  const home = await mkdtemp(join(tmpdir(), 'wardkeep-storage-'));
  const root = join(home, 'files');
  await mkdir(root);
  const port = await findFreePort();
  return { home, root, port, url: `https://${HOST}:${port}`, ...(await makeCertificate(join(home, 'tls'))) };
}

async function serve(home: string, port: number, program: string, args: string[]): Promise<() => Promise<void>> {
  const env = { PATH: process.env.PATH, HOME: home };
  const child = spawn(program, args, { cwd: home, env, stdio: ['ignore', 'ignore', 'pipe'] });
  let errors = '';
  child.stderr.on('data', (piece) => (errors = `${errors}${piece}`.slice(-2000)));
  await once(child, 'spawn');
  const closed = once(child, 'close');
  const kill = (): void => void child.kill('SIGKILL');
  process.once('exit', kill);
  const distrust = trust(home);
  await waitFor(`${program} to listen`, () => {
    if (child.exitCode !== null) throw new Error(`${program} ended: ${errors}`);
    return isListening(port);
  });
  return async () => {
    kill();
    await closed;
    process.off('exit', kill);
    distrust();
    await rm(home, { recursive: true, force: true });
  };
}

async function rclone(args: string[], env: NodeJS.ProcessEnv): Promise<Buffer> {
  const options = { env: { PATH: process.env.PATH, ...env }, encoding: 'buffer', maxBuffer: 2 ** 28 } as const;
  return (await promisify(execFile)('rclone', ['--config=/dev/null', ...args], options)).stdout;
}

const websiteOf = (root: string, env: NodeJS.ProcessEnv): Pick<StorageServer, 'list' | 'download'> => ({
  list: async (folder) =>
    String(await rclone(['lsf', join(root, folder, '/')], env))
      .split('\n')
      .slice(0, -1)
      .sort(),
  download: (folder, name) => rclone(['cat', `${root}/${folder}/${name}`], env),
});

/** Needs `rclone`. The files are below `root`. */
export async function startWebdav(): Promise<
  StorageServer<'webdav'> & { readonly root: string; readonly cert: string }
> {
  const { home, root, port, url, cert, key } = await prepare();
  const options = { addr: `${HOST}:${port}`, cert, key, user: USER, pass: STORAGE_SECRET, 'dir-cache-time': '0s' };
  const flags = Object.entries(options).map(([name, value]) => `--${name}=${value}`);
  return {
    root,
    cert,
    stop: await serve(home, port, 'rclone', ['serve', 'webdav', root, ...flags]),
    form: (folder) => ({ kind: 'webdav', url, folder, user: USER, password: STORAGE_SECRET }),
    ...websiteOf(root, { HOME: home }),
  };
}

/** Needs `rclone` and SeaweedFS's `weed`. */
export async function startS3({ isVersioned = false } = {}): Promise<
  StorageServer<'s3'> & { readonly cert: string; listVersions(folder: string): Promise<string[]> }
> {
  const { home, root, port, url, cert, key } = await prepare();
  const identities = [
    { name: USER, actions: ['Read', 'Write', 'List'] },
    { name: 'provider', actions: ['Admin', 'Read', 'List'] },
  ].map((each) => ({ ...each, credentials: [{ accessKey: each.name, secretKey: STORAGE_SECRET }] }));
  await writeFile(join(home, 's3.json'), JSON.stringify({ identities }));
  const flags = [
    ...[`-dir=${root}`, `-ip=${HOST}`, `-ip.bind=${HOST}`, '-master.telemetry=false', '-master.peers=none'],
    ...['-volume.max=30', '-volume.minFreeSpace=0', '-filer.localSocket=filer.sock', '-s3.localSocket=s3.sock'],
    ...['-s3', `-s3.port=${port}`, '-s3.port.iceberg=0', '-s3.config=s3.json'],
    ...[`-s3.cert.file=${cert}`, `-s3.key.file=${key}`, `-s3.port.grpc=${await findFreePort()}`],
  ];
  for (const part of ['master', 'volume', 'filer'])
    flags.push(`-${part}.port=${await findFreePort()}`, `-${part}.port.grpc=${await findFreePort()}`);
  const stop = await serve(home, port, 'weed', ['-logtostderr', 'server', ...flags]);
  const env = {
    HOME: home,
    SSL_CERT_FILE: cert,
    AWS_EC2_METADATA_DISABLED: 'true',
    RCLONE_S3_PROVIDER: 'Other',
    RCLONE_S3_ENDPOINT: url,
    RCLONE_S3_ACCESS_KEY_ID: 'provider',
    RCLONE_S3_SECRET_ACCESS_KEY: STORAGE_SECRET,
  };
  await rclone(['mkdir', ':s3:copies'], env);
  if (isVersioned) await rclone(['backend', 'versioning', ':s3:copies', 'Enabled'], env);
  const login = { accessKeyId: USER, secretAccessKey: STORAGE_SECRET };
  return {
    cert,
    stop,
    form: (folder) => ({ kind: 's3', endpoint: url, region: '', bucket: 'copies', folder, ...login }),
    ...websiteOf(':s3:copies', env),
    listVersions: websiteOf(':s3:copies', { ...env, RCLONE_S3_VERSIONS: 'true' }).list,
  };
}

export const setCopies = (node: GuardianNode, body: object): Promise<CopiesResponse> =>
  callConsole(join(node.folder, 'node.sock'), 'PUT', '/admin/v1/copies', body);
export const copiesOf = (node: GuardianNode): Promise<CopiesResponse> => node.get('/admin/v1/copies');

/** Waits for the requested copy, and returns its name. */
export async function waitForCopy(node: GuardianNode, timeoutMs?: number): Promise<string> {
  const findResult = async () => {
    const status = await copiesOf(node);
    return !status.isCopying && status;
  };
  const { problem, copies } = await waitFor('a copy', findResult, timeoutMs);
  if (problem !== null || copies[0] === undefined) throw new Error(`no copy was made: ${problem?.code}`);
  return copies[0].name;
}

export async function copyNow(node: GuardianNode): Promise<string> {
  await node.post('/admin/v1/copies/now');
  return waitForCopy(node);
}

/** Makes a rescue sheet as the wizard does, and waits for the first copy. */
export async function setUpCopies(node: GuardianNode, storage?: StorageForm, timeoutMs?: number): Promise<RescueSheet> {
  const { fingerprint } = await copiesOf(node);
  const sheet = createRescueSheet({ fingerprint, guardian: 'Guardian', storage: null, now: 0 }, systemRng);
  await setCopies(node, { recipient: await ageRecipientOf(sheet.identity), storage });
  await waitForCopy(node, timeoutMs);
  return sheet;
}
