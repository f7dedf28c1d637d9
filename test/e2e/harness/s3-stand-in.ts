// An S3 server with the habits that providers document (docs/operations/storage.md). It is a stand-in, not the provider:
// it checks a key's id but no signature, and it lists and ends multipart uploads, but takes none.
import { createHash, randomUUID } from 'node:crypto';
import type { IncomingMessage, OutgoingHttpHeaders } from 'node:http';
import { buffer } from 'node:stream/consumers';
import { serveTls } from './loopback-tls.js';
import { STORAGE_SECRET, type StorageServer } from './storage-servers.js';

export interface S3Habits {
  /** Whether an upload keeps the earlier version, and a deletion by name only hides the file. */
  keepsVersions: boolean;
  /** If not, any request about versions gets 501, although each upload is answered with a version id. */
  knowsVersions: boolean;
  mayListVersions: boolean;
  mayDeleteVersions: boolean;
  /** The actions of the key's policy, by Amazon's names. Without it, the key may do everything else. */
  policy?: readonly string[];
}

const FULL_KEY = { mayListVersions: true, mayDeleteVersions: true };
export const BACKBLAZE_B2: Readonly<S3Habits> = { keepsVersions: true, knowsVersions: true, ...FULL_KEY };
export const CLOUDFLARE_R2: Readonly<S3Habits> = { keepsVersions: false, knowsVersions: false, ...FULL_KEY };
/** A new bucket, in which the one version of each file has the id `null`. */
export const AMAZON_S3: Readonly<S3Habits> = { keepsVersions: false, knowsVersions: true, ...FULL_KEY };

export interface S3StandIn extends StorageServer<'s3'> {
  /** A test may change them at any time. */
  readonly habits: S3Habits;
  /** Every version in a folder that still has its bytes, hidden or not, the oldest first. */
  stored(folder: string): { name: string; bytes: Buffer; isHidden: boolean }[];
  put(folder: string, name: string, bytes: Buffer): void;
  /** The paths of the multipart uploads that were begun and not ended. */
  readonly unfinished: Set<string>;
  /** Deletes by name, as releases did that knew nothing of versions. */
  hide(folder: string, name: string): void;
}

interface Version {
  readonly key: string;
  readonly id: string;
  readonly at: Date;
  /** Null for the marker that hides a file. */
  readonly bytes: Buffer | null;
}
type Reply = readonly [status: number, body?: string | Buffer, headers?: OutgoingHttpHeaders];

const BUCKET = 'copies';
const KEY_ID = 'guardian';
/** Far below the usual 1,000, so that ordinary tests turn pages. */
const PAGE = 5;

const tags = (fields: Record<string, unknown>): string =>
  Object.entries(fields)
    .map(([name, value]) => `<${name}>${String(value)}</${name}>`)
    .join('');
const failure = (status: number, Code: string): Reply => [status, tags({ Error: tags({ Code, Message: Code }) })];
const etagOf = (bytes: Buffer): string => `"${createHash('md5').update(bytes).digest('hex')}"`;
const prefixOf = (folder: string): string => (folder === '' ? '' : `${folder}/`);

/** What Amazon requires of a key for a request. */
function actionsOf({ method, headers }: IncomingMessage, key: string, query: URLSearchParams): string[] {
  if (query.has('uploads')) return ['ListBucketMultipartUploads'];
  if (query.has('uploadId')) return ['AbortMultipartUpload'];
  if (key === '') return [query.has('versions') ? 'ListBucketVersions' : 'ListBucket'];
  if (method === 'PUT') return headers['x-amz-acl'] === undefined ? ['PutObject'] : ['PutObject', 'PutObjectAcl'];
  return [`${method === 'DELETE' ? 'Delete' : 'Get'}Object${query.has('versionId') ? 'Version' : ''}`];
}

class Bucket {
  readonly unfinished = new Set<string>();
  /** The oldest first. */
  versions: Version[] = [];

  constructor(readonly habits: S3Habits) {}

  latest(key: string): Version | undefined {
    return this.versions.findLast((version) => version.key === key);
  }

  isVisible(version: Version): boolean {
    return version.bytes !== null && version === this.latest(version.key);
  }

  within(prefix: string): Version[] {
    return this.versions.filter(({ key }) => key.startsWith(prefix) && !key.includes('/', prefix.length));
  }

  /** @param bytes - Null deletes by name. */
  write(key: string, bytes: Buffer | null): string {
    const { keepsVersions, knowsVersions } = this.habits;
    const id = knowsVersions && !keepsVersions ? 'null' : randomUUID();
    if (!keepsVersions) this.versions = this.versions.filter((version) => version.key !== key);
    if (keepsVersions || bytes !== null) this.versions.push({ key, id, at: new Date(), bytes });
    return id;
  }

  answer(request: IncomingMessage, body: Buffer): Reply {
    const { method, url = '', headers } = request;
    const { pathname, searchParams: query } = new URL(url, 'https://stand-in');
    const [, bucket, ...path] = decodeURIComponent(pathname).split('/');
    const [key, id] = [path.join('/'), query.get('versionId')];
    if (!headers.authorization?.includes(`Credential=${KEY_ID}/`)) return failure(403, 'InvalidAccessKeyId');
    if (bucket !== BUCKET) return failure(404, 'NoSuchBucket');
    if (!this.habits.knowsVersions && (id !== null || query.has('versions'))) return failure(501, 'NotImplemented');
    if (actionsOf(request, key, query).some((action) => this.habits.policy?.includes(`s3:${action}`) === false))
      return failure(403, 'AccessDenied');
    if (key === '' && query.has('uploads')) return this.#listUnfinished(query.get('prefix') ?? '');
    if (method === 'DELETE' && query.has('uploadId')) return [this.unfinished.delete(key) ? 204 : 404];
    if (key === '' && method === 'GET') return this.#list(query);
    if (method === 'GET' || method === 'HEAD') return this.#read(key, id, headers.range);
    if (method === 'PUT') return [200, '', { etag: etagOf(body), 'x-amz-version-id': this.write(key, body) }];
    if (method !== 'DELETE') return failure(501, 'NotImplemented');
    if (id === null) this.write(key, null);
    else if (!this.habits.mayDeleteVersions) return failure(403, 'AccessDenied');
    else this.versions = this.versions.filter((version) => version.key !== key || version.id !== id);
    return [204];
  }

  #read(key: string, id: string | null, range = ''): Reply {
    const version = id === null ? this.latest(key) : this.versions.find((each) => each.key === key && each.id === id);
    if (!version?.bytes) return failure(404, 'NoSuchKey');
    const { bytes, at } = version;
    const headers = { etag: etagOf(bytes), 'last-modified': at.toUTCString() };
    const last = /^bytes=0-(\d+)$/.exec(range)?.[1];
    if (last === undefined) return [200, bytes, headers];
    const part = bytes.subarray(0, Number(last) + 1);
    return [206, part, { ...headers, 'content-range': `bytes 0-${part.length - 1}/${bytes.length}` }];
  }

  #listUnfinished(prefix: string): Reply {
    const Initiated = new Date(Date.now() - 1000).toISOString();
    const uploads = [...this.unfinished]
      .filter((Key) => Key.startsWith(prefix))
      .map((Key) => tags({ Upload: tags({ Key, UploadId: 'upload', Initiated }) }));
    return [200, tags({ ListMultipartUploadsResult: tags({ IsTruncated: false }) + uploads.join('') })];
  }

  #list(query: URLSearchParams): Reply {
    const hasVersions = query.has('versions');
    if (hasVersions && !this.habits.mayListVersions) return failure(403, 'AccessDenied');
    const all = this.within(query.get('prefix') ?? '')
      .filter((version) => hasVersions || this.isVisible(version))
      .reverse()
      .sort((one, other) => Number(one.key > other.key) - Number(one.key < other.key));
    const after = query.get(hasVersions ? 'key-marker' : 'marker');
    const afterId = query.get('version-id-marker');
    const start = all.findIndex(({ key, id }) => key === after && (!hasVersions || id === afterId)) + 1;
    const page = all.slice(start, start + PAGE);
    const entries = page.map((version) => {
      const { key: Key, id: VersionId, at, bytes } = version;
      const entry = tags({ Key, VersionId, IsLatest: version === this.latest(Key), LastModified: at.toISOString() });
      if (bytes === null) return tags({ DeleteMarker: entry });
      return tags({
        [hasVersions ? 'Version' : 'Contents']: entry + tags({ Size: bytes.length, ETag: etagOf(bytes) }),
      });
    });
    const last = start + PAGE < all.length ? page.at(-1) : undefined;
    const next = last && { NextMarker: last.key, NextKeyMarker: last.key, NextVersionIdMarker: last.id };
    const result = tags({ IsTruncated: last !== undefined, ...next }) + entries.join('');
    return [200, tags({ [hasVersions ? 'ListVersionsResult' : 'ListBucketResult']: result })];
  }
}

/** Runs in the test's process, and needs no other program. By default it keeps versions, as Backblaze B2 does. */
export async function startS3StandIn(habits: Partial<S3Habits> = {}): Promise<S3StandIn> {
  const bucket = new Bucket({ ...BACKBLAZE_B2, ...habits });
  const { url, stop } = await serveTls((request, response) => {
    const reply = (sent: Buffer): void => {
      const [status, body = '', headers] = bucket.answer(request, sent);
      response.writeHead(status, { 'content-length': Buffer.byteLength(body), ...headers }).end(body);
    };
    buffer(request).then(reply, () => response.destroy());
  });
  const stored: S3StandIn['stored'] = (folder) =>
    bucket.within(prefixOf(folder)).flatMap((version) => {
      const { key, bytes } = version;
      return bytes === null
        ? []
        : { name: key.slice(prefixOf(folder).length), bytes, isHidden: !bucket.isVisible(version) };
    });
  const visible = (folder: string) => stored(folder).filter(({ isHidden }) => !isHidden);
  const login = { accessKeyId: KEY_ID, secretAccessKey: STORAGE_SECRET };
  return {
    habits: bucket.habits,
    unfinished: bucket.unfinished,
    stop,
    stored,
    form: (folder) => ({ kind: 's3', endpoint: url, region: '', bucket: BUCKET, folder, ...login }),
    list: async (folder) =>
      visible(folder)
        .map(({ name }) => name)
        .sort(),
    download: async (folder, name) => {
      const file = visible(folder).find((each) => each.name === name);
      if (file === undefined) throw new Error(`the storage shows no ${name}`);
      return file.bytes;
    },
    put: (folder, name, bytes) => void bucket.write(prefixOf(folder) + name, bytes),
    hide: (folder, name) => void bucket.write(prefixOf(folder) + name, null),
  };
}
