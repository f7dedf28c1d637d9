/** Offline recovery from the share files of t guardians (docs/protocol/release.md). */
import { cryptoReady } from '@wardkeep/crypto/internal';
import { isProtocolError, normalizeIdentity, type IdentityInput } from '@wardkeep/protocol/internal';
import {
  EARLY_FORMAT_GUIDE,
  EarlyBackupError,
  isEarlyIdentity,
  openEarlyBackups,
  type EarlyExport,
} from '@wardkeep/protocol/early-format';
import { ClientError, InputError } from '../internal/index.js';
import { textsToTry } from '../secret-phrase.js';
import {
  findVersions,
  incompleteAmong,
  missingFileCount,
  type FoundVersions,
  type IncompleteVersion,
} from './find-versions.js';
import { openVersion, type Candidate, type EmergencySecrets } from './open-version.js';
import { lookupIdsOf, readShare, wipeShare, type ReadShare, type ShareToRead } from './read-share.js';

/** Input to {@link recoverFromShares}. */
export interface EmergencyInput {
  readonly shares: readonly ShareToRead[];
  /** The owner's identity. */
  readonly identity: IdentityInput;
  /** The memorable information or the phrase for heirs; null for a path that needs neither. */
  readonly memorable: string | null;
  /** True to use the inheritance path. */
  readonly isOfHeirs: boolean;
  /** Called with each file name before it is read, then with an empty string before each decryption attempt. */
  readonly onStep?: (step: string) => void;
}

/** Result of {@link recoverFromShares}. */
export interface EmergencyFindings {
  /** The newest version of each backup that the input opens, then unfinished ones (in the early format, every version); never empty. */
  readonly backups: readonly EmergencySecrets[];
  /** Number of this person's other backups, which need different memorable information. */
  readonly unopened: number;
  /** Newer versions and other backups that lack parts. */
  readonly incomplete: readonly IncompleteVersion[];
  /** Errors of versions that could not be tried. */
  readonly faults: readonly Error[];
}

/** The files contain backups of this person, but none could be opened. */
export class NothingOpenedError extends ClientError<'WRONG_MEMORABLE' | 'BACKUP_INCOMPLETE'> {
  /** `code` is WRONG_MEMORABLE if any version was tried, else BACKUP_INCOMPLETE. `incomplete` ones lack parts. */
  constructor(
    code: NothingOpenedError['code'],
    message: string,
    readonly incomplete: readonly IncompleteVersion[],
  ) {
    super(code, message);
  }
}

/**
 * Opens a person's backups from share files, without a network. Everything is verified against the owner's signatures
 * before it is returned.
 *
 * @example
 * ```ts
 * const shares = paths.map((path) => ({ name: path, file: createReadStream(path), passphrase: null }));
 * const { backups } = await recoverFromShares({ shares, identity, memorable, isOfHeirs: false }, Date.now());
 * for (const { label, bytes } of backups.flatMap(({ secrets }) => secrets)) await save(label, bytes);
 * ```
 * @param now - milliseconds since 1970, for checking the date of birth
 * @returns every backup that the input opens; the caller wipes the secrets
 * @throws ShareFileError as `openShareFile`, `verifyMembership` and `verifyManifest`, with the name of the file
 * @throws NothingOpenedError WRONG_MEMORABLE; BACKUP_INCOMPLETE if too few files have parts of the same version
 * @throws ProtocolError for an invalid identity or invalid memorable information
 * @throws InputError SHARES_TOO_FEW, SHARES_OF_FEDERATIONS, SHARES_OF_EPOCHS, SHARES_ALIKE, SHARE_UNFIT, naming the
 *   files; BACKUP_NOT_FOUND, MEMORABLE_MISSING
 */
export async function recoverFromShares(input: EmergencyInput, now: number): Promise<EmergencyFindings> {
  await cryptoReady();
  // An identity that no format accepts fails before any file is read.
  if (!isEarlyIdentity(input.identity, now)) normalizeIdentity(input.identity, now);
  const lookups = lookupIdsOf(input.identity, now);
  const shares: (ReadShare | EarlyExport)[] = [];
  try {
    for (const share of input.shares) {
      input.onStep?.(share.name);
      shares.push(await readShare(share, lookups));
    }
    const current = shares.filter((share) => 'membership' in share);
    const early = shares.filter((share): share is EarlyExport => !('membership' in share));
    if (current.length > 0 && early.length > 0) {
      const why = `exports of the early format do not combine with ${namesOf(current)}`;
      throw new InputError('SHARES_OF_FEDERATIONS', `${namesOf(early)}: ${why}`);
    }
    requireCompatible(shares);
    const found = await (early.length > 0
      ? openEarlyExports(early, input)
      : openAll(findVersions(current, input.isOfHeirs), input));
    if (found.backups.length === 0) throw found.faults[0] ?? nothingOpened(found, early.length > 0);
    return found;
  } finally {
    for (const share of shares) wipeShare(share);
  }
}

type PlacedFile = Pick<ReadShare, 'name' | 'place'>;

const namesOf = (shares: readonly PlacedFile[]): string => shares.map(({ name }) => name).join(', ');

/** Requires files from at least t distinct guardians of one federation and epoch. */
function requireCompatible(shares: readonly PlacedFile[]): void {
  // The largest matching set is the reference, so that errors name the odd files.
  const matches = ({ place: own }: PlacedFile): number =>
    shares.filter(({ place }) => place.federationId === own.federationId && place.epoch === own.epoch).length;
  const [first, ...others] = shares.toSorted((a, b) => matches(b) - matches(a));
  if (first === undefined) throw new InputError('SHARES_TOO_FEW', 'no share file was given');
  const { federationId, epoch, recoverThreshold } = first.place;
  const foreign = others.filter(({ place }) => place.federationId !== federationId);
  if (foreign.length > 0)
    throw new InputError('SHARES_OF_FEDERATIONS', `${namesOf(foreign)}: not from the same federation as ${first.name}`);
  const moved = others.filter(({ place }) => place.epoch !== epoch);
  if (moved.length > 0)
    throw new InputError(
      'SHARES_OF_EPOCHS',
      `${namesOf(moved)}: not from the same epoch as ${first.name}, so they cannot be combined`,
    );
  const twice = shares.filter((share, at) => shares.findIndex((each) => each.place.index === share.place.index) !== at);
  if (twice.length > 0)
    throw new InputError('SHARES_ALIKE', `${namesOf(twice)}: from the same guardian as another file`);
  if (shares.length < recoverThreshold) {
    const counts = `${String(recoverThreshold)} guardians' share files are needed, got ${String(shares.length)}`;
    throw new InputError('SHARES_TOO_FEW', counts);
  }
}

interface TriedBackup {
  readonly opened: EmergencySecrets | null;
  /** The first error that prevented trying a version. */
  readonly fault: Error | null;
}

async function openAll({ backups, faults }: FoundVersions, input: EmergencyInput): Promise<EmergencyFindings> {
  const found = { backups: [] as EmergencySecrets[], unopened: 0, faults: [...faults] };
  const incomplete: IncompleteVersion[] = [];
  for (const versions of backups) {
    const complete = versions.filter((version) => missingFileCount(version) === 0);
    const { opened, fault } = await openNewest(complete, input);
    if (opened !== null) found.backups.push(opened);
    if (fault !== null) found.faults.push(fault);
    if (opened === null && fault === null && complete.length > 0) found.unopened += 1;
    incomplete.push(...incompleteAmong(versions, opened?.backupVersion ?? null));
  }
  return { ...found, incomplete };
}

/** Tries the versions of a backup, newest first. A damaged version does not block the older ones. */
async function openNewest(versions: readonly Candidate[], input: EmergencyInput): Promise<TriedBackup> {
  let fault: Error | null = null;
  let newer: EmergencySecrets['newer'] = null;
  for (const version of versions) {
    input.onStep?.('');
    try {
      for (const text of input.memorable === null ? [null] : textsToTry(version.header.unlock, input.memorable)) {
        const opened = await openVersion(version, text);
        if (opened !== null) return { opened: { ...opened, newer }, fault };
      }
      const { header, issuedAt } = version.manifest.body;
      newer ??= { backupVersion: header.backupVersion, createdAt: issuedAt };
    } catch (error) {
      if (!isProtocolError(error) && !(error instanceof InputError)) throw error;
      fault ??= error;
    }
  }
  return { opened: null, fault };
}

function nothingOpened({ unopened, incomplete }: EmergencyFindings, isEarly: boolean): NothingOpenedError {
  if (unopened > 0) {
    const todo = 'this opens no backup of this person: try another spelling';
    const hint = isEarly ? '; in the early format the exact quotes, dashes and full stops count' : '';
    return new NothingOpenedError('WRONG_MEMORABLE', todo + hint, incomplete);
  }
  const why = 'these files have backups of this person, but no version has enough parts';
  return new NothingOpenedError('BACKUP_INCOMPLETE', why, incomplete);
}

/** @throws InputError BACKUP_NOT_FOUND */
async function openEarlyExports(
  exports: readonly EarlyExport[],
  { memorable, isOfHeirs, onStep }: EmergencyInput,
): Promise<EmergencyFindings> {
  const found = await openEarlyBackups(exports, { memorable, isOfHeirs, onTry: () => onStep?.('') });
  if (found.backups.length + found.unopened + found.incomplete.length + found.faults.length === 0) {
    const todo = 'type the name exactly as it was enrolled, including titles, birth names and umlauts';
    throw new InputError(
      'BACKUP_NOT_FOUND',
      `these early-format exports have no backup of this person: ${todo} (${EARLY_FORMAT_GUIDE})`,
    );
  }
  const faults = found.faults.map((fault) =>
    fault instanceof EarlyBackupError ? new InputError(fault.code, fault.message, { cause: fault }) : fault,
  );
  return { ...found, faults };
}
