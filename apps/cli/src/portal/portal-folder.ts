import { createHash } from 'node:crypto';
import { readdir, readFile } from 'node:fs/promises';
import { join, resolve, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import {
  BUILD_LIST_FILE,
  HEADERS_FILE,
  isListedInBuild,
  isStrayFile,
  portalDigest,
  type PortalFile,
  portalFiles,
} from '@wardkeep/protocol/internal';
import * as z from 'zod';
import { CliError } from '../command/cli-error.js';
import { toFileError } from '../input/file-error.js';

/** The bundled portal. */
export const OWN_PORTAL = fileURLToPath(new URL('../../../portal/dist', import.meta.url));

/** An in-memory snapshot of the portal, so that the bytes served are the bytes hashed even if the folder changes. */
export interface PortalFolder {
  readonly folder: string;
  /** What a host serves, by path within the folder. */
  readonly contents: ReadonlyMap<string, Buffer>;
  readonly files: readonly PortalFile[];
  /** 64 hexadecimal digits. */
  readonly digest: string;
}

async function readFiles(root: string): Promise<Map<string, Buffer>> {
  const contents = new Map<string, Buffer>();
  try {
    for (const entry of await readdir(root, { recursive: true, withFileTypes: true })) {
      if (entry.isDirectory()) continue;
      const path = join(entry.parentPath, entry.name);
      const name = path.slice(root.length + 1).replaceAll(sep, '/');
      if (!isStrayFile(name) && name !== HEADERS_FILE) contents.set(name, await readFile(path));
    }
  } catch (cause) {
    throw toFileError(cause, `cannot read the portal in ${root}`) ?? cause;
  }
  return contents;
}

const buildList = z.object({ digest: z.string(), files: portalFiles });

/** Throws unless `build.json` lists exactly these files. */
function checkList(list: Buffer, files: readonly PortalFile[], digest: string): void {
  const listed = buildList.safeParse(JSON.parse(list.toString())).data;
  if (listed === undefined) throw new Error(`${BUILD_LIST_FILE} is not a list of files`);
  const lacks = (others: readonly PortalFile[]) => (file: PortalFile) =>
    !others.some(({ path, sha256 }) => path === file.path && sha256 === file.sha256);
  const odd = files.find(lacks(listed.files)) ?? listed.files.find(lacks(files));
  if (odd !== undefined) throw new Error(`${odd.path} was changed, added or removed since the build`);
  if (listed.digest !== digest) throw new Error(`${BUILD_LIST_FILE} has another digest than its files`);
}

/**
 * Computes the digest from the files, and compares it with the folder's `build.json`. A folder without one gets one.
 *
 * @throws CliError FILE_UNREADABLE, FILE_INVALID
 */
export async function readPortal(folder: string): Promise<PortalFolder> {
  const root = resolve(folder);
  const contents = await readFiles(root);
  if (!contents.has('index.html')) throw new CliError('FILE_INVALID', `${root} is not a portal: it has no index.html`);
  const files = [...contents]
    .filter(([path]) => isListedInBuild(path))
    .map(([path, bytes]) => ({ path, sha256: createHash('sha256').update(bytes).digest('hex') }));
  try {
    const digest = portalDigest(files);
    const list = contents.get(BUILD_LIST_FILE);
    if (list === undefined) contents.set(BUILD_LIST_FILE, Buffer.from(JSON.stringify({ digest, files })));
    else checkList(list, files, digest);
    return { folder: root, contents, files, digest };
  } catch (cause) {
    throw new CliError('FILE_INVALID', `${root} is not a valid portal: ${(cause as Error).message}`, { cause });
  }
}
