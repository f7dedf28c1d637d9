// The frozen fixtures of each release: where they are, and what `set.json` says of them.
import { createHash } from 'node:crypto';
import { mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import type { CopiesResponse } from '@wardkeep/operator';
import type { FedimintWallet } from '@wardkeep/protocol/internal';
import { ROOT } from '#scripts/processes.mjs';
import type { Secrets } from './programs.js';

/** Has one folder for each release. */
export const RELEASES_FOLDER = join(ROOT, 'test/compatibility/releases');
/** Lists the releases, oldest first. */
export const RELEASES_FILE = join(ROOT, 'test/compatibility/releases.json');

/** The `rescue` folder holds this guardian's sheet and a copy, if the release has the format `rescueSheet`. */
export const RESCUED_GUARDIAN = 2;

/** An entry of {@link RELEASES_FILE}. */
export interface Release {
  /** Name of its folder. */
  readonly name: string;
  readonly commit: string;
  /** See {@link digestOf}. */
  readonly sha256: string;
  /** The versions of the formats that it wrote; absent for the first release. See `readFormats`. */
  readonly formats?: Readonly<Record<string, string>>;
}

/** A guardian's storage. Its sheet is `sheets/INDEX.txt`, and its copies are in `storage/INDEX`. */
export interface FrozenStorage {
  /** `node-file` is an rclone remote for the WebDAV server. */
  readonly kind: 'webdav' | 's3' | 'node-file';
  /** The server's address, as the node has stored it. */
  readonly url: string;
  /** As the release showed it. */
  readonly sheet: CopiesResponse['sheet'];
  /** The names of the saved copies, the newest first. */
  readonly copies: readonly string[];
}

/** A guardian of a set. Its node folder is `nodes/INDEX`. */
export interface FrozenGuardian {
  readonly index: number;
  readonly name: string;
  /** As in the signed config. */
  readonly url: string;
  readonly engine: 'sqlite' | 'postgresql';
  readonly keySource: 'file' | 'passphrase' | 'unseal-keys';
  /** The secrets that unseal the node; empty for a key file. */
  readonly unsealSecrets: readonly string[];
  /** The passphrase of `shares/INDEX.wkshare`; null when it is not encrypted. */
  readonly sharePassphrase: string | null;
  /** Absent before 112174ee. */
  readonly storage?: FrozenStorage;
}

/** A person as typed into the CLI or the portal. */
export interface Identity {
  readonly surname: string;
  readonly givenNames: string;
  readonly dateOfBirth: string;
}

/** An owner and what the backup must give back. */
export interface FrozenOwner {
  readonly identity: Identity;
  /** For a will, the executor's phrase. */
  readonly memorable: string;
  readonly secrets: Secrets;
}

/** The owner of a Fedimint wallet. */
export interface FrozenWallet extends Omit<FrozenOwner, 'secrets'> {
  readonly wallet: FedimintWallet;
}

/** The wallets of a set, both first backed up before the reshare. */
export interface FrozenWallets {
  /** Version 2 lacks the last invite. `cli/wallet-updating` has signed the commit of version 3, but not delivered it. */
  readonly updating: FrozenWallet;
  /** Backed up in `cli/wallet-lost`. `cli/wallet-restoring` has taken it over, but the app has not confirmed saving it. */
  readonly restoring: FrozenWallet;
}

/** Enrolled in `cli/stolen`, which vetoed the claim of `cli/robbed`. Guardian 1 paused that claim, and wrote the note. */
export interface FrozenTheft extends FrozenOwner {
  readonly claimId: string;
  /** The date of the override, whose delay has only begun. */
  readonly since: number;
  readonly note: string;
  /** The content of the claim's one document. */
  readonly evidence: string;
}

/** Content of `set.json`. Later sets may add optional members. */
export interface ReleaseSet {
  /** When the nodes were stopped, in milliseconds since 1970. */
  readonly frozenAt: number;
  readonly epoch: number;
  readonly guardians: readonly FrozenGuardian[];
  /** An account on guardian 1. */
  readonly operator: { readonly name: string; readonly password: string };
  /** Enrolled and renewed in `cli/owner`. The claim of `cli/claimant` is approved and has spent guesses in both epochs. */
  readonly renewed: FrozenOwner & { readonly claimId: string; readonly guessesLeft: number };
  /** Enrolled in `cli/testator`; `letter.html` is addressed to the executor. */
  readonly will: FrozenOwner & { readonly executor: Identity };
  /** Enrolled in `browser/owner.json`, with `kit.html` and `kit-sheets.html`. Only guardian 1 approved `browser/claimant.json`. */
  readonly portal: FrozenOwner & { readonly claimId: string; readonly kitNote: string };
  /** Present if the release has the format `fedimintWallet`. */
  readonly wallets?: FrozenWallets;
  /** Absent before 112174ee. */
  readonly theft?: FrozenTheft;
}

/** @returns The releases that have a set, oldest first. */
export const listReleases = (): Release[] => JSON.parse(readFileSync(RELEASES_FILE, 'utf8')) as Release[];

/** Reads a release's `set.json` without unpacking the set. */
export const readSet = ({ name }: Release): ReleaseSet =>
  JSON.parse(readFileSync(join(RELEASES_FOLDER, name, 'set.json'), 'utf8')) as ReleaseSet;

/** Whether a release's nodes were frozen with storage for their copies. */
export const hasStorage = (release: Release): boolean =>
  readSet(release).guardians.some(({ storage }) => storage !== undefined);

/** CI opens the oldest set, which passes through every migration, and the newest, so that its time does not grow with each release. */
export const releasesOfTier = (tier: 'ci' | 'full'): Release[] =>
  listReleases().filter((_, at, all) => (at === 0 || at === all.length - 1) === (tier === 'ci'));

/** @returns Paths of all files below a folder, relative to it and sorted. */
export const filesIn = (folder: string): string[] =>
  readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((path) => statSync(join(folder, path)).isFile())
    .sort();

/** @returns SHA-256 over the names and contents of all files below a folder. */
export function digestOf(folder: string): string {
  const sha256 = (content: string | Buffer): string => createHash('sha256').update(content).digest('hex');
  const lines = filesIn(folder).map((path) => `${sha256(readFileSync(join(folder, path)))}  ${path}\n`);
  return sha256(lines.join(''));
}

/**
 * Makes a working copy of a set. It decompresses `.gz` files and restores the private modes, which git does not keep.
 *
 * @param to - An empty or new folder.
 */
export function unpackSet({ name }: Release, to: string): ReleaseSet {
  const from = join(RELEASES_FOLDER, name);
  for (const path of filesIn(from)) {
    const content = readFileSync(join(from, path));
    const target = join(to, path.replace(/\.gz$/, ''));
    mkdirSync(dirname(target), { recursive: true, mode: 0o700 });
    writeFileSync(target, path.endsWith('.gz') ? gunzipSync(content) : content, { mode: 0o600 });
  }
  return JSON.parse(readFileSync(join(to, 'set.json'), 'utf8')) as ReleaseSet;
}
