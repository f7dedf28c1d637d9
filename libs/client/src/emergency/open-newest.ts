/** Chooses the versions and paths of one backup that an emergency recovery opens (docs/protocol/opening.md). */
import {
  isLockedByName,
  isProtocolError,
  isWordless,
  pathEntries,
  QUORUM_PHRASE,
  wordsFirst,
  type Path,
  type PathHeader,
} from '@wardkeep/protocol/internal';
import { InputError } from '../core/index.js';
import { textsToTry } from '../secrets/secret-phrase.js';
import { openVersion, type Candidate, type EmergencySecrets } from './open-version.js';

/** What can open a path. Each is asked for only once a path needs it. */
export interface Openers {
  /** The memorable information or the phrase for heirs; null if the user has none. */
  readonly words: () => Promise<string | null>;
  /** The owner's canonical identities. */
  readonly names: () => readonly string[];
}

interface TriedBackup {
  /** The newest that opens, and the older ones that it must not hide. */
  readonly opened: readonly EmergencySecrets[];
  /** The first error that prevented trying a version. */
  readonly fault: Error | null;
}

/**
 * Tries the versions of a backup, newest first. Neither a damaged version nor a thief's hides the older ones. A thief needs no words to
 * make a version that opens without them. So after such a version, the words and the name are still tried on the earlier ones.
 */
export async function openNewest(
  versions: readonly Candidate[],
  openers: Openers,
  onTry: () => void,
): Promise<TriedBackup> {
  let fault: Error | null = null;
  const opened: EmergencySecrets[] = [];
  let [unopened, newest]: EmergencySecrets['newer'][] = [null, null];
  let isReplaced = false;
  for (const version of versions) {
    const { header, issuedAt } = version.manifest.body;
    const all = wordsFirst(pathEntries(header.paths));
    const paths = isReplaced ? await pathsBehindWordless(all, openers) : all;
    if (paths.length === 0) continue;
    onTry();
    const name = { backupVersion: header.backupVersion, createdAt: issuedAt };
    const { found, error } = await tryPaths(version, paths, openers);
    fault ??= error;
    if (found === null) {
      if (error === null) unopened ??= name;
      continue;
    }
    if (isReplaced && isLockedByName(header) && opened.some((each) => haveSameSecrets(each, found))) {
      for (const { bytes } of found.secrets) bytes.wipe();
      continue;
    }
    opened.push({ ...found, newer: (found.isUnauthenticated ? null : newest) ?? unopened ?? null });
    if (found.cautions?.some(({ reason }) => reason === 'disputed') === true) continue;
    if (found.isUnauthenticated !== true) break;
    isReplaced = true;
    newest ??= unopened ?? name;
  }
  return { opened, fault };
}

type Paths = readonly (readonly [Path, PathHeader])[];

async function pathsBehindWordless(paths: Paths, { words }: Openers): Promise<Paths> {
  const worded = paths.filter(([, { unlock }]) => !isWordless(unlock));
  return worded.length > 0 && (await words()) !== null ? worded : paths.filter(([, { unlock }]) => unlock === 'name');
}

const haveSameSecrets = (a: Pick<EmergencySecrets, 'secrets'>, b: Pick<EmergencySecrets, 'secrets'>): boolean =>
  a.secrets.length === b.secrets.length && a.secrets.every(({ bytes }, at) => b.secrets[at]?.bytes.equals(bytes));

/** @throws InputError MEMORABLE_MISSING */
async function textsFor({ unlock }: PathHeader, { words, names }: Openers): Promise<readonly string[]> {
  if (isWordless(unlock)) return unlock === 'name' ? names() : [QUORUM_PHRASE];
  const typed = await words();
  if (typed === null)
    throw new InputError('MEMORABLE_MISSING', 'this backup needs memorable information or the phrase for heirs');
  return textsToTry(unlock, typed);
}

/** Opens a version by the first path that fits. If none does, `error` is the first reason why one could not be tried. */
async function tryPaths(
  version: Candidate,
  paths: Paths,
  openers: Openers,
): Promise<{ readonly found: Awaited<ReturnType<typeof openVersion>>; readonly error: Error | null }> {
  let first: Error | null = null;
  for (const [path, header] of paths) {
    try {
      for (const text of await textsFor(header, openers)) {
        const found = await openVersion({ ...version, path, header }, text);
        if (found !== null) return { found, error: null };
      }
      if (header.unlock === 'name')
        throw new InputError(
          'BACKUP_DAMAGED',
          'the backup is locked by a name, but not by the one that it is filed under',
        );
    } catch (error) {
      if (!isProtocolError(error) && !(error instanceof InputError)) throw error;
      first ??= error;
    }
  }
  return { found: null, error: first };
}
