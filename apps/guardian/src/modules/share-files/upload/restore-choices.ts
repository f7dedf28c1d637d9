/** Which nodes a browser may restore onto, and the share files that it is offered. */
import { createReadStream } from 'node:fs';
import { readdir, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { encodeBase64url, isAgeFile } from '@wardkeep/crypto/internal';
import type { RestoreChoices } from '@wardkeep/operator';
import { SHARE_FILE_SUFFIX, shareFileLock } from '@wardkeep/protocol/internal';
import { z } from 'zod';
import { findFirstRun } from '../../../platform/config/first-run-file.js';
import type { Database } from '../../../platform/database/index.js';
import { ProblemError } from '../../../platform/problem/index.js';
import { SettingsRepository } from '../../../platform/settings/settings.repository.js';
import { codeOf } from '../../../platform/system-fault.js';
import { isFreshNode } from '../../auth/fresh-node.js';
import { ConfigRepository } from '../../membership/config.repository.js';

/** The wizard offers a restore after it has created an operator. That account is all there is to lose until the node signs or joins. */
export async function isRestorable(folder: string, database: Database): Promise<boolean> {
  if (await isFreshNode(database)) return true;
  if ((await findFirstRun(folder)) === null || (await new ConfigRepository(database).hasSigned())) return false;
  const invitation = await new SettingsRepository(database).find('invitation');
  return invitation === null || !z.object({ isAccepted: z.boolean() }).parse(JSON.parse(invitation)).isAccepted;
}

/** Lists regular files only, so that a link cannot lead out of the folder. */
export async function listShareFiles(folder: string | null): Promise<RestoreChoices['files']> {
  if (folder === null) return [];
  const entries = await readdir(folder, { withFileTypes: true }).catch((error: unknown) => {
    if (codeOf(error) === 'ENOENT') return [];
    throw new ProblemError('FOLDER_UNUSABLE', 409, `${folder} cannot be read: ${codeOf(error)}`);
  });
  const found = entries.filter(
    (entry) => entry.isFile() && entry.name.endsWith(SHARE_FILE_SUFFIX) && !entry.name.startsWith('.'),
  );
  const files = await Promise.all(
    found.map(async ({ name }) => {
      const { size, mtimeMs } = await stat(join(folder, name));
      const madeAt = findScheduledTime(name) ?? Math.floor(mtimeMs);
      const ageHeader = await findAgeHeader(join(folder, name));
      return { name, size, madeAt, ...(ageHeader === null ? {} : { ageHeader }) };
    }),
  );
  return files.sort((a, b) => b.madeAt - a.madeAt);
}

/** Covers the header of a file with one recipient. */
const AGE_HEADER_BYTES = 2048;

/** Null unless a rescue sheet opens the file: the start of another file could give away its root key. */
async function findAgeHeader(path: string): Promise<string | null> {
  // An unreadable file is still listed, and restoring it reports the cause.
  const start = await buffer(createReadStream(path, { end: AGE_HEADER_BYTES - 1 })).catch(() => null);
  if (start === null || !isAgeFile(start)) return null;
  return (await shareFileLock(start)) === 'sheet' ? encodeBase64url(start) : null;
}

/** A file that came back from a platform's backup may have lost its modification time. */
function findScheduledTime(name: string): number | null {
  const [, day, time] = /\.(\d{4}-\d\d-\d\d)T(\d\d-\d\d-\d\d)\.wkshare$/.exec(name) ?? [];
  return day === undefined || time === undefined ? null : Date.parse(`${day}T${time.replaceAll('-', ':')}Z`) || null;
}
