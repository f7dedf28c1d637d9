import { createHash } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import { readFile, stat } from 'node:fs/promises';
import { join } from 'node:path';
import {
  isStrayFile,
  PORTAL_MAXIMUM_FILES,
  portalFile,
  type PortalFile,
  SHARE_FILE_SUFFIX,
} from '@wardkeep/protocol/internal';

const INDEX = 'index.html';

/** A folder's files, with the modification time and size of its index page when they were read. */
type Listing = { readonly stamp: string; readonly files: ReadonlyMap<string, PortalFile> };

/** The folder of a built web app. Its files are assumed unchanged as long as its index page is. */
export class AppFolder {
  #listing: Listing | undefined;

  /** @param path - The folder, absolute; it need not exist. */
  constructor(readonly path: string) {}

  /** Every file with its hash, by relative path; null if the app has not been built. Cached until the next build. */
  async files(): Promise<ReadonlyMap<string, PortalFile> | null> {
    const index = await stat(join(this.path, INDEX)).catch(() => null);
    if (index === null) return null;
    const stamp = `${index.mtimeMs}/${index.size}`;
    if (this.#listing?.stamp !== stamp) this.#listing = { stamp, files: this.#read() };
    return this.#listing.files;
  }

  read(file: PortalFile): Promise<Buffer> {
    return readFile(join(this.path, file.path));
  }

  /** Synchronous, so that concurrent requests do not each hash the folder. It takes milliseconds, once per build. */
  #read(): ReadonlyMap<string, PortalFile> {
    const entries = readdirSync(this.path, { recursive: true, withFileTypes: true });
    const files = new Map<string, PortalFile>();
    for (const entry of entries) {
      if (!entry.isFile()) continue;
      const absolute = join(entry.parentPath, entry.name);
      const path = absolute.slice(this.path.length + 1).replaceAll('\\', '/');
      // A schedule can write into any folder, and must not become a way to download the root key.
      if (isStrayFile(path) || path.includes(SHARE_FILE_SUFFIX)) continue;
      const sha256 = createHash('sha256').update(readFileSync(absolute)).digest('hex');
      const file = portalFile.safeParse({ path, sha256 });
      if (!file.success) throw new Error(`web app has a file that cannot be served: ${path}`);
      files.set(path, file.data);
    }
    if (files.size > PORTAL_MAXIMUM_FILES) throw new Error(`web app has more than ${PORTAL_MAXIMUM_FILES} files`);
    return files;
  }
}
