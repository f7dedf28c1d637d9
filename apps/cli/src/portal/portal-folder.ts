import { createHash } from 'node:crypto';
import { readdir, readFile } from 'node:fs/promises';
import { join, resolve, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { isStrayFile, portalDigest, type PortalFile } from '@wardkeep/protocol/internal';
import { CliError } from '../command/cli-error.js';
import { toFileError } from '../input/file-error.js';

/** The bundled portal. */
export const OWN_PORTAL = fileURLToPath(new URL('../../../portal/dist', import.meta.url));

/** An in-memory snapshot of the portal, so that the bytes served are the bytes hashed even if the folder changes. */
export interface PortalFolder {
  readonly folder: string;
  /** By path within the folder. */
  readonly contents: ReadonlyMap<string, Buffer>;
  readonly files: readonly PortalFile[];
  /** 64 hexadecimal digits. */
  readonly digest: string;
}

/** @throws CliError FILE_UNREADABLE, FILE_INVALID */
export async function readPortal(folder: string): Promise<PortalFolder> {
  const root = resolve(folder);
  const contents = new Map<string, Buffer>();
  try {
    for (const entry of await readdir(root, { recursive: true, withFileTypes: true })) {
      if (entry.isDirectory()) continue;
      const path = join(entry.parentPath, entry.name);
      const name = path.slice(root.length + 1).replaceAll(sep, '/');
      if (!isStrayFile(name)) contents.set(name, await readFile(path));
    }
  } catch (cause) {
    throw toFileError(cause, `cannot read the portal in ${root}`) ?? cause;
  }
  if (!contents.has('index.html')) throw new CliError('FILE_INVALID', `${root} is not a portal: it has no index.html`);
  const files = [...contents].map(([path, bytes]) => {
    return { path, sha256: createHash('sha256').update(bytes).digest('hex') };
  });
  try {
    return { folder: root, contents, files, digest: portalDigest(files) };
  } catch (cause) {
    throw new CliError('FILE_INVALID', `${root} is not a valid portal: ${(cause as Error).message}`, { cause });
  }
}
