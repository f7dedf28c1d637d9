import { open, stat } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { Injectable } from '@nestjs/common';
import type { StorageForm } from '@wardkeep/operator';
import { z } from 'zod';
import { NodeConfig } from '../../../platform/config/node-config.js';
import { codeOf } from '../../../platform/system-fault.js';
import { copiesProblem } from './copies-problems.js';
import { type RcloneCall, runRclone } from './rclone.js';
import { gather, type Storage, type StoredFile, type StoredVersions } from './storage.js';

/** Where copies go: a form of the admin app, or `copies` in `node.json`. */
export type Destination =
  | StorageForm
  | { readonly kind: 'disk'; readonly path: string }
  | { readonly kind: 'remote'; readonly path: string; readonly configFile: string };

/** Enough for a listing of some ten thousand files. */
const MAX_OUTPUT_BYTES = 8 * 1024 * 1024;
const Listing = z.array(z.object({ Name: z.string(), Size: z.number() }));
/** Unfinished uploads, by bucket. */
const Uploads = z.record(z.string(), z.array(z.object({ Key: z.string() })).nullable());
/** rclone names an earlier version of `a.txt` like `a-v2027-01-31-235959-000.txt`. */
const VERSION_SUFFIX = /-v\d{4}-\d\d-\d\d-\d{6}-\d{3}(?=\.[^.]*$)/;
const VERSIONS = '--s3-versions';

const fileOf = (version: string): string => version.replace(VERSION_SUFFIX, '');
/** The key may not touch versions or parts, or the storage has no such request, as Cloudflare R2 has none for versions. */
const isDeclined = (error: unknown): boolean => ['STORAGE_REFUSED', 'STORAGE_FAILED'].includes(codeOf(error));

/** Defines the remote `storage:`. Each value is a variable of its own, so none can add an option. */
const remoteOf = (options: Readonly<Record<string, string>>): Record<string, string> =>
  Object.fromEntries(Object.entries(options).map(([name, value]) => [`RCLONE_CONFIG_STORAGE_${name}`, value]));

/** Without the final slash, rclone asks whether the folder is a file, and SeaweedFS with versioning says that it is. */
function rootOf(to: Destination): string {
  const root = 'path' in to ? to.path : `storage:${to.kind === 's3' ? `${to.bucket}/` : ''}${to.folder}`;
  return /[:/]$/.test(root) ? root : `${root}/`;
}

/** The mount point of a disk that is not mounted is an ordinary folder, which would burn with the node. */
async function requireMounted(path: string, dataFolder: string): Promise<void> {
  const found = await stat(path).catch((error: unknown) => {
    throw copiesProblem('STORAGE_NOT_MOUNTED', `cannot open ${path} (${codeOf(error)}): mount its disk`);
  });
  const own = await Promise.all([stat('/'), stat(dataFolder)]);
  if (!found.isDirectory() || own.some(({ dev }) => dev === found.dev))
    throw copiesProblem('STORAGE_NOT_MOUNTED', `${path} is not a folder on a separate disk: mount its disk`);
}

/** rclone does not flush a local file, and reading it back would only test the cache. */
async function flush(path: string): Promise<void> {
  const file = await open(path, 'r');
  try {
    await file.sync();
  } catch (error) {
    // Some network file systems cannot flush a folder.
    if (codeOf(error) !== 'EINVAL') throw copiesProblem('STORAGE_FAILED', `cannot flush ${path} (${codeOf(error)})`);
  } finally {
    await file.close();
  }
}

class RcloneStorage implements Storage {
  #obscuredPassword: string | undefined;

  constructor(
    private readonly destination: Destination,
    private readonly dataFolder: string,
  ) {}

  get hasBucketInEndpoint(): boolean {
    if (this.destination.kind !== 's3') return false;
    const { endpoint, bucket } = this.destination;
    const { hostname, pathname } = new URL(endpoint);
    return hostname.startsWith(`${bucket}.`) || pathname.split('/').includes(bucket);
  }

  list(signal: AbortSignal): Promise<StoredFile[]> {
    return this.#list([], signal);
  }

  async upload(path: string, name: string, signal: AbortSignal): Promise<void> {
    await this.#call({ command: 'copyto', flags: ['--ignore-times'], paths: [path, this.#pathOf(name)] }, signal);
    if (this.destination.kind !== 'disk') return;
    await flush(join(this.destination.path, name));
    await flush(this.destination.path);
  }

  /** Given the file's own path, rclone 1.60 takes a refusal for an empty folder, prints nothing and succeeds. */
  read(name: string, signal: AbortSignal, bytes?: number): AsyncIterable<Uint8Array> {
    const flags = ['--files-from-raw=-', '--no-traverse', ...(bytes === undefined ? [] : [`--count=${bytes}`])];
    return this.#stream({ command: 'cat', flags, paths: [rootOf(this.destination)], input: name }, signal);
  }

  /** Versions go first, because S3 answers a deletion by name with a marker, which rclone cannot delete. */
  async remove(name: string, signal: AbortSignal): Promise<void> {
    await this.removeVersions([name], signal);
    await this.#delete([name], '--no-traverse', signal);
  }

  async listVersions(signal: AbortSignal): Promise<StoredVersions> {
    const { kind } = this.destination;
    const files = kind === 'disk' ? await this.list(signal) : await this.#findVersions(signal);
    const versions = (files ?? []).map(({ name }) => ({ name: fileOf(name), isCurrent: fileOf(name) === name }));
    // A remote can be anything, also a service with a trash.
    return { versions, isComplete: files !== null && kind !== 'remote' };
  }

  async removeVersions(names: readonly string[], signal: AbortSignal): Promise<void> {
    const all = ((await this.#findVersions(signal)) ?? []).map(({ name }) => name);
    const doomed = all.filter((version) => names.includes(fileOf(version)));
    try {
      if (doomed.length > 0) await this.#delete(doomed, VERSIONS, signal);
    } catch (error) {
      // The caller looks again, and reports what is left.
      if (!isDeclined(error)) throw error;
    }
  }

  async removeParts(isOwn: (name: string) => boolean, signal: AbortSignal): Promise<void> {
    if (this.destination.kind === 'webdav' || this.destination.kind === 'disk') return;
    const backend = (paths: string[], flags: string[] = []): Promise<string> =>
      this.#call({ command: 'backend', flags, paths }, signal);
    try {
      const uploads = Uploads.parse(JSON.parse(await backend(['list-multipart-uploads', rootOf(this.destination)])));
      const names = Object.values(uploads).flatMap((each) => (each ?? []).map(({ Key }) => basename(Key)));
      // rclone takes the path as a prefix, so the folder's path would also end the uploads of other programs.
      for (const name of new Set(names.filter(isOwn)))
        await backend(['cleanup', `${this.#pathOf(name)}/`], ['--option=max-age=0s']);
    } catch (error) {
      // Such storage must still get copies. The upload reports a bucket that does not exist.
      if (!isDeclined(error) && codeOf(error) !== 'STORAGE_NOT_FOUND') throw error;
    }
  }

  /** @returns Null if the storage shows no versions. */
  async #findVersions(signal: AbortSignal): Promise<StoredFile[] | null> {
    if (this.destination.kind === 'webdav' || this.destination.kind === 'disk') return null;
    try {
      return await this.#list([VERSIONS], signal);
    } catch (error) {
      if (isDeclined(error)) return null;
      throw error;
    }
  }

  async #list(more: readonly string[], signal: AbortSignal): Promise<StoredFile[]> {
    const flags = ['--files-only', '--no-modtime', '--no-mimetype', ...more];
    try {
      const output = await this.#call({ command: 'lsjson', flags, paths: [rootOf(this.destination)] }, signal);
      return Listing.parse(JSON.parse(output)).map(({ Name, Size }) => ({ name: Name, bytes: Size }));
    } catch (error) {
      if (codeOf(error) === 'STORAGE_NOT_FOUND') return [];
      throw error;
    }
  }

  /** Deletes exactly these names, which are no patterns. One that is gone already is no error. */
  async #delete(names: readonly string[], flag: string, signal: AbortSignal): Promise<void> {
    const flags = ['--files-from-raw=-', flag];
    await this.#call({ command: 'delete', flags, paths: [rootOf(this.destination)], input: names.join('\n') }, signal);
  }

  #pathOf(name: string): string {
    return rootOf(this.destination) + name;
  }

  async #call(call: RcloneCall, signal: AbortSignal): Promise<string> {
    return (await gather(this.#stream(call, signal), MAX_OUTPUT_BYTES)).toString();
  }

  async *#stream(call: RcloneCall, signal: AbortSignal): AsyncGenerator<Uint8Array> {
    yield* runRclone({ ...call, ...(await this.#prepare(signal)) }, signal);
  }

  async #prepare(signal: AbortSignal): Promise<Pick<RcloneCall, 'env' | 'configFile'>> {
    const to = this.destination;
    switch (to.kind) {
      case 'disk':
        await requireMounted(to.path, this.dataFolder);
        return {};
      case 'remote':
        return { configFile: to.configFile };
      case 's3': {
        const keys = { ACCESS_KEY_ID: to.accessKeyId, SECRET_ACCESS_KEY: to.secretAccessKey };
        return { env: remoteOf({ TYPE: 's3', PROVIDER: 'Other', ENDPOINT: to.endpoint, REGION: to.region, ...keys }) };
      }
      case 'webdav': {
        const obscure = { command: 'obscure', paths: ['-'], input: to.password };
        this.#obscuredPassword ??= (await gather(runRclone(obscure, signal), MAX_OUTPUT_BYTES)).toString().trim();
        const login = { USER: to.user, PASS: this.#obscuredPassword };
        return { env: remoteOf({ TYPE: 'webdav', VENDOR: 'other', URL: to.url, ...login }) };
      }
    }
  }
}

/** The node's only way to storage. */
@Injectable()
export class StorageClient {
  constructor(private readonly config: NodeConfig) {}

  open(destination: Destination): Storage {
    return new RcloneStorage(destination, this.config.folder);
  }
}
