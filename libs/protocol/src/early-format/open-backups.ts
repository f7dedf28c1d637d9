/** Opens a person's early-format backups from the exports of t guardians. */
import { isProtocolError, type ProtocolError } from '../errors.js';
import {
  damagedIn,
  EarlyBackupError,
  isDamage,
  openEarlyVersion,
  type EarlyBundle,
  type EarlyVersion,
} from './open-version.js';
import type { EarlyExport } from './read-export.js';
import { verifyEarlyManifest } from '../early-recognition/statements.js';

interface VersionName {
  readonly backupVersion: number;
  /** Milliseconds since 1970. */
  readonly createdAt: number;
}

/** The result in the form of the client's `EmergencyFindings`; all of it is empty when the person has no backup. */
export interface EarlyFindings {
  /** Newest first. The caller wipes the secrets. */
  readonly backups: (EarlyBundle & VersionName & { readonly federation: string; readonly newer: VersionName | null })[];
  /** Number of backups that need different memorable information. */
  unopened: number;
  readonly incomplete: (VersionName & {
    readonly files: readonly string[];
    readonly lacking: number;
    readonly opened: number | null;
  })[];
  readonly faults: (EarlyBackupError | ProtocolError)[];
}

interface EarlyOpenOptions {
  /** As typed; null if none was entered. */
  readonly memorable: string | null;
  /** Called before each version is tried. */
  readonly onTry?: () => void;
}

/**
 * Opens every stored version that the words open, because an export is the last way to reach a replaced version, and a newer one
 * may never have been committed. A version with the same secrets as a newer one is left out.
 *
 * @param exports - must come from distinct guardians of one federation
 */
export async function openEarlyBackups(
  exports: readonly EarlyExport[],
  words: EarlyOpenOptions,
): Promise<EarlyFindings> {
  const findings: EarlyFindings = { backups: [], unopened: 0, incomplete: [], faults: [] };
  const versions: EarlyVersion[] = [];
  for (const id of new Set(exports.flatMap((each) => [...each.versions.keys()]))) {
    const holders = exports.filter((each) => (each.versions.get(id)?.parts.size ?? 0) > 0);
    const version = findVersion(id, holders);
    if (version !== null) versions.push(version);
    else if (holders.length > 0) findings.faults.push(damagedIn(holders));
  }
  versions.sort((a, b) => b.manifest.issuedAt - a.manifest.issuedAt);
  const federation = exports[0]?.place.federation ?? '';
  for (const backupId of new Set(versions.map(({ manifest }) => manifest.header.backupId))) {
    const own = versions
      .filter(({ manifest }) => manifest.header.backupId === backupId)
      .sort((a, b) => b.manifest.header.backupVersion - a.manifest.header.backupVersion);
    await openBackup(own, federation, words, findings);
  }
  return findings;
}

/** @returns null if no holder has a valid manifest */
function findVersion(id: string, holders: readonly EarlyExport[]): EarlyVersion | null {
  for (const { versions, place } of holders) {
    try {
      const manifest = verifyEarlyManifest(versions.get(id)?.manifest ?? '', { id, federationId: place.federationId });
      return { id, manifest, holders, threshold: place.recoverThreshold };
    } catch (error) {
      if (!isDamage(error)) throw error;
    }
  }
  return null;
}

const nameOf = ({ manifest }: EarlyVersion): VersionName => ({
  backupVersion: manifest.header.backupVersion,
  createdAt: manifest.issuedAt,
});

const lackingOf = ({ holders, threshold }: EarlyVersion): number => threshold - holders.length;

/** Tries all versions of one backup, newest first, and adds the results to `findings`. */
async function openBackup(
  versions: readonly EarlyVersion[],
  federation: string,
  { memorable, onTry }: EarlyOpenOptions,
  findings: EarlyFindings,
): Promise<void> {
  const opened: EarlyFindings['backups'] = [];
  let newer: VersionName | null = null;
  let fault: EarlyFindings['faults'][number] | null = null;
  for (const version of versions.filter((each) => lackingOf(each) <= 0)) {
    onTry?.();
    try {
      const bundle = await openEarlyVersion(version, memorable);
      if (bundle === null) newer ??= nameOf(version);
      else if (opened.some((other) => hasSameSecrets(other, bundle)))
        for (const { bytes } of bundle.secrets) bytes.wipe();
      else opened.push({ ...nameOf(version), ...bundle, federation, newer });
    } catch (error) {
      if (!(error instanceof EarlyBackupError) && !isProtocolError(error)) throw error;
      fault ??= error;
    }
  }
  findings.backups.push(...opened);
  if (fault !== null) findings.faults.push(fault);
  else if (opened.length === 0 && newer !== null) findings.unopened += 1;
  const newest = opened[0]?.backupVersion ?? null;
  for (const version of versions.filter((each) => lackingOf(each) > 0 && nameOf(each).backupVersion > (newest ?? 0))) {
    const files = version.holders.map(({ name }) => name);
    findings.incomplete.push({ ...nameOf(version), files, lacking: lackingOf(version), opened: newest });
  }
}

const hasSameSecrets = (a: EarlyBundle, b: EarlyBundle): boolean =>
  a.secrets.length === b.secrets.length && a.secrets.every(({ bytes }, at) => b.secrets[at]?.bytes.equals(bytes));
