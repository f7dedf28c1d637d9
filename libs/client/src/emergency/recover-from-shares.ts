/** Offline recovery from the share files of t guardians (docs/protocol/opening.md). */
import { cryptoReady } from '@wardkeep/crypto/internal';
import { normalizeIdentity, parseRescueSheet, type IdentityInput, type RescueSheet } from '@wardkeep/protocol/internal';
import {
  EARLY_FORMAT_GUIDE,
  EarlyBackupError,
  isEarlyIdentity,
  openEarlyBackups,
} from '@wardkeep/protocol/internal/early-format';
import { ClientError, InputError } from '../core/index.js';
import {
  findVersions,
  incompleteAmong,
  missingFileCount,
  type FoundVersions,
  type IncompleteVersion,
} from './find-versions.js';
import { canonicalNamesOf, lookupIdsOf } from './lookup-ids.js';
import { openNewest, type Openers } from './open-newest.js';
import type { EmergencySecrets } from './open-version.js';
import { groupBy, Pile, setsOf, type ShareFileReport } from './read-pile.js';
import { wipeShare, type AnyShare, type EarlyShare, type ShareToRead } from './read-share.js';

/** Input to {@link recoverFromShares}. */
export interface EmergencyInput {
  /** Any files. Those that combine are used; the others are reported. */
  readonly shares: readonly ShareToRead[];
  /** Further passphrases, in any order. */
  readonly passphrases?: readonly string[];
  /** The text of each guardian's rescue sheet, scanned or typed, in any order. */
  readonly sheets?: readonly string[];
  /** The owner's identity. */
  readonly identity: IdentityInput;
  /**
   * The memorable information or the phrase for heirs: each backup is tried both ways. Null opens only those that need neither. A
   * function is called once, and only if a backup has words.
   */
  readonly memorable: string | null | (() => Promise<string | null>);
  /** Called with each file name before it is read, then with an empty string before each decryption attempt. */
  readonly onStep?: (step: string) => void;
  /** Called after each file is read, so that its report is known even if nothing opens. */
  readonly onFile?: (report: ShareFileReport) => void;
}

/** Result of {@link recoverFromShares}. */
export interface EmergencyFindings {
  /** The newest version of each backup that the input opens, earlier ones that a version without words must not hide, then unfinished ones (in the early format, every version); never empty. */
  readonly backups: readonly EmergencySecrets[];
  /** Number of this person's other backups, which need different memorable information. */
  readonly unopened: number;
  /** Newer versions and other backups that lack parts. */
  readonly incomplete: readonly IncompleteVersion[];
  /** Errors of versions that could not be tried. */
  readonly faults: readonly Error[];
  /** One report for each given file, in their order. */
  readonly files?: readonly ShareFileReport[];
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
 * const { backups } = await recoverFromShares({ shares, identity, memorable }, Date.now());
 * for (const { label, bytes } of backups.flatMap(({ secrets }) => secrets)) await save(label, bytes);
 * ```
 * @param now - milliseconds since 1970, for checking the date of birth
 * @returns every backup that the input opens; the caller wipes the secrets
 * @throws ShareFileError as `openShareFile`, `verifyMembership` and `verifyManifest`, with the name of the file, if too
 *   few others remain
 * @throws NothingOpenedError WRONG_MEMORABLE; BACKUP_INCOMPLETE if too few files have parts of the same version
 * @throws ProtocolError for an invalid identity, memorable information or rescue sheet
 * @throws InputError SHARES_TOO_FEW, SHARES_OF_FEDERATIONS, SHARES_OF_EPOCHS, SHARES_ALIKE, SHARE_UNFIT, naming the
 *   files, if no t of them combine; BACKUP_NOT_FOUND, MEMORABLE_MISSING
 */
export async function recoverFromShares(input: EmergencyInput, now: number): Promise<EmergencyFindings> {
  await cryptoReady();
  // An identity that no format accepts fails before any file is read.
  if (!isEarlyIdentity(input.identity, now)) normalizeIdentity(input.identity, now);
  const passphrases = [...(input.passphrases ?? []), ...input.shares.flatMap(({ passphrase }) => passphrase ?? [])];
  const sheets: RescueSheet[] = [];
  const pile = new Pile({ passphrases, sheets }, lookupIdsOf(input.identity, now));
  try {
    for (const text of input.sheets ?? []) sheets.push(parseRescueSheet(text));
    for (const share of input.shares) {
      input.onStep?.(share.name);
      const report = await pile.add(share);
      input.onFile?.(report);
    }
    pile.requireCompleteSet();
    const { identity, memorable, onStep } = input;
    let asked: Promise<string | null> | undefined;
    const words = () => (asked ??= typeof memorable === 'function' ? memorable() : Promise.resolve(memorable));
    const opening = { words, names: () => canonicalNamesOf(identity, now), onTry: () => onStep?.('') };
    const found = await openFederations(pile.shares, opening);
    if (found.backups.length === 0) throw found.faults[0] ?? nothingOpened(found, pile.shares);
    return { ...found, files: pile.reports };
  } finally {
    for (const share of pile.shares) wipeShare(share);
    for (const { identity } of sheets) identity.wipe();
  }
}

type Opening = Openers & { readonly onTry: () => void };

const isEarlyShare = (share: AnyShare): share is EarlyShare => !('membership' in share);

async function openFederations(shares: readonly AnyShare[], input: Opening): Promise<EmergencyFindings> {
  const found: EmergencyFindings[] = [];
  const current = shares.filter((share) => 'membership' in share);
  for (const own of groupBy(current, ({ place }) => place.federationId))
    found.push(await openAll(findVersions(own), input));
  for (const own of setsOf(shares.filter(isEarlyShare))) found.push(await openEarlyExports(own, input));
  return {
    backups: found.flatMap(({ backups }) => backups),
    unopened: found.reduce((sum, { unopened }) => sum + unopened, 0),
    incomplete: found.flatMap(({ incomplete }) => incomplete),
    faults: found.flatMap(({ faults }) => faults),
  };
}

async function openAll({ backups, faults }: FoundVersions, input: Opening): Promise<EmergencyFindings> {
  const found = { backups: [] as EmergencySecrets[], unopened: 0, faults: [...faults] };
  const incomplete: IncompleteVersion[] = [];
  for (const versions of backups) {
    const complete = versions.filter((version) => missingFileCount(version) === 0);
    const { opened, fault } = await openNewest(complete, input, input.onTry);
    found.backups.push(...opened);
    if (fault !== null) found.faults.push(fault);
    if (opened.length === 0 && fault === null && complete.length > 0) found.unopened += 1;
    incomplete.push(...incompleteAmong(versions, opened.at(-1)?.backupVersion ?? null));
  }
  return { ...found, incomplete };
}

function nothingOpened({ unopened, incomplete }: EmergencyFindings, shares: readonly AnyShare[]): Error {
  const isEarly = shares.some(isEarlyShare);
  if (unopened + incomplete.length === 0) return new InputError('BACKUP_NOT_FOUND', whyNotFound(shares));
  if (unopened > 0) {
    const todo = 'this opens no backup of this person: try another spelling';
    const hint = isEarly ? '; in the early format the exact quotes, dashes and full stops count' : '';
    return new NothingOpenedError('WRONG_MEMORABLE', todo + hint, incomplete);
  }
  const why = 'these files have backups of this person, but no version has enough parts';
  return new NothingOpenedError('BACKUP_INCOMPLETE', why, incomplete);
}

function whyNotFound(shares: readonly AnyShare[]): string {
  const isKnown = shares.some(({ versions }) => versions.size > 0);
  if (shares.every(isEarlyShare)) {
    const todo = 'type the name exactly as it was enrolled, including titles, birth names and umlauts';
    return `these early-format exports have no backup of this person: ${todo} (${EARLY_FORMAT_GUIDE})`;
  }
  return isKnown
    ? "this person's backups were erased before these files were made: ask for older files, or try a later name"
    : 'these files have no backup of this person: check the name and date of birth';
}

/** Joins one guardian's exports, which all have the same storage key. */
function joinExports(own: readonly [EarlyShare, ...EarlyShare[]]): EarlyShare {
  const held = own.flatMap(({ versions }) => [...versions]).filter(([, { parts }]) => parts.size > 0);
  return { ...own[0], name: own.map(({ name }) => name).join(', '), versions: new Map(held) };
}

async function openEarlyExports(exports: readonly EarlyShare[], { words, onTry }: Opening): Promise<EmergencyFindings> {
  const joined = groupBy(exports, ({ place }) => place.index).map(joinExports);
  const found = await openEarlyBackups(joined, { memorable: await words(), onTry });
  const faults = found.faults.map((fault) =>
    fault instanceof EarlyBackupError ? new InputError(fault.code, fault.message, { cause: fault }) : fault,
  );
  return { ...found, faults };
}
