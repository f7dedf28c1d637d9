/** A digest over all files of a build, by which two copies can be compared. */
import { encodeHex, sha256, utf8 } from '@wardkeep/crypto/internal';
import { ProtocolError } from '../../errors.js';
import * as z from 'zod';

/** Maximum number of files in a portal. */
export const PORTAL_MAXIMUM_FILES = 512;

/** Plain, non-hidden names: no path traversal, and the same spelling on every file system. */
const PATH = /^(?!.*(?:^|\/)\.)[A-Za-z0-9._@-]+(?:\/[A-Za-z0-9._@-]+)*$/;

/** One file of the portal: its path within the folder, with `/` between names, and the SHA-256 of its bytes in hex. */
export const portalFile = z.strictObject({
  path: z.string().min(1).max(200).regex(PATH),
  sha256: z.string().regex(/^[0-9a-f]{64}$/),
});
export type PortalFile = z.output<typeof portalFile>;

/** The file list of a build. */
export const portalFiles = z.array(portalFile).min(1).max(PORTAL_MAXIMUM_FILES);

/**
 * Computes the portal digest: SHA-256 over the files' `sha256sum` lines, sorted by path. To reproduce it without this
 * software, run `find * -type f ! -name build.json ! -name _headers | LC_ALL=C sort | xargs sha256sum | sha256sum` in the folder.
 *
 * @param files - every file of the folder, in any order
 * @returns 64 hexadecimal digits
 * @throws ProtocolError PORTAL_INVALID when a path or a hash is malformed, a path is named twice, or there is no file
 */
export function portalDigest(files: readonly PortalFile[]): string {
  const parsed = portalFiles.safeParse(files);
  if (!parsed.success) {
    const where = parsed.error.issues[0]?.path.map(String).join('.') ?? '';
    throw new ProtocolError('PORTAL_INVALID', `portal files are malformed at "${where}"`);
  }
  const sorted = [...parsed.data].sort((a, b) => (a.path < b.path ? -1 : 1));
  if (new Set(sorted.map(({ path }) => path)).size !== sorted.length) {
    throw new ProtocolError('PORTAL_INVALID', 'portal files must be named once each');
  }
  return encodeHex(sha256(utf8(sorted.map(({ path, sha256: hash }) => `${hash}  ${path}\n`).join(''))));
}
