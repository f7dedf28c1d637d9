// The frozen fixtures of each release: where they are, and what `set.json` says of them.
import { createHash } from 'node:crypto';
import { mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import type { CopiesResponse } from '@wardkeep/operator';
import type { FedimintWallet } from '@wardkeep/protocol/internal';
import { ROOT } from '#scripts/processes.mjs';
import type { Credential } from './passkeys.js';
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
  /** A file of the set that unseals the node in place of `unsealSecrets`, because its passphrase cannot be typed. */
  readonly passphraseFile?: string;
  /** Absent if the node sends no copies. */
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

/** Guardian 1's member list, from before the reshare. */
export interface FrozenMembers {
  /** Enrolled from her slip in `cli/member`. */
  readonly enrolled: FrozenOwner & { readonly phone: string };
  /** She has not used this slip. */
  readonly invited: FrozenOwner & { readonly slip: string };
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

/**
 * The devices in `cli/NAME`, each of which the portal has also imported and stored as `browser/NAME.json`.
 *
 * - `recovered` has guessed wrong, recovered, renewed and saved the secrets, so its claim's keys are erased.
 * - `taken-over` has not renewed, so only the bundle's plan key opens its plan.
 * - `taking-over` has lost the guardians' responses to its take-over.
 * - `dropped-renewal` has dropped a renewal with policy 3, and has yet to sign policy 2 again.
 */
export type DeviceName = 'recovered' | 'taken-over' | 'taking-over' | 'dropped-renewal';

/** A device with one backup, whose plan has this `contact`. */
export interface FrozenDevice {
  readonly contact: string;
}

/** Guardian 1's ways to reach people, all at the ports `smtpPort` and `httpPort` of the loopback address. */
export interface FrozenChannels {
  readonly smtpPort: number;
  readonly httpPort: number;
  readonly mail: { readonly user: string; readonly password: string; readonly from: string };
  readonly ntfy: { readonly topic: string; readonly token: string; readonly language: string };
  readonly webhookSecret: string;
  /** The node's VAPID key, to which the subscription is bound. */
  readonly pushKey: string;
  /** An owner who gave this address, and subscribed to push. */
  readonly owner: FrozenOwner & { readonly mail: string };
}

/** Settings and records, with the dates and views that the release showed. */
export interface FrozenRecords {
  /** An operator of guardian 1, and the credential of her authenticator as Chromium exports it. */
  readonly passkey: { readonly operator: string; readonly credential: Credential };
  readonly channels: FrozenChannels;
  /** Enrolled in `cli/deleter`, and deleted on a copy of that device. */
  readonly deletion: FrozenOwner & { readonly backupId: string; readonly effectiveAt: number };
  /** The heir in `cli/heir` is approved and matched, and waits. All guardians hold the claim's document. */
  readonly inheritance: {
    readonly claimId: string;
    readonly secrets: Secrets;
    readonly evidence: string;
    readonly waitEndsAt: number;
    readonly notice: Readonly<Record<string, unknown>>;
  };
}

/** Each is a device in `cli/NAME`. */
export interface FrozenAnswers {
  /** She has renewed with other conditions, removed her only heir, and asked to erase version 1. Guardians 1 and 2 have signed. */
  readonly erasing: FrozenOwner & { readonly backupId: string };
  /** Her veto has reached no guardian. They have raised the guess limit of that claim. */
  readonly vetoing: { readonly claimId: string; readonly guessLimit: number };
  /** Her change of contact details to `contact` has reached no guardian. Missing in sets without pending acts. */
  readonly changing?: { readonly backupId: string; readonly contact: string };
  /** Another device has opened her backup, and she has not answered the warning. */
  readonly exposed: { readonly backupId: string };
}

/** A backup that is locked by its owner's name, and an approved claim on it. */
interface FrozenNameLock extends Omit<FrozenOwner, 'memorable'> {
  readonly backupId: string;
  readonly claimId: string;
}

export interface FrozenByName {
  /** Enrolled in `cli/kit-due`, whose kit is not saved. Guardians 1 and 2 have matched the claim of `cli/half-matched`. */
  readonly halfMatched: FrozenNameLock;
  /** Matched on its number alone. `cli/doubted` has taken it over, and has yet to move its funds. */
  readonly doubted: FrozenNameLock;
}

/**
 * A claim that nobody has admitted. Its document, `attachment/document.pdf`, waits in `cli/attachment` and `browser/attachment.json`, in
 * the text of a store without attachments (`attachment/store.json`), and in `attachment/key-file.txt`.
 */
export interface FrozenAttachment {
  readonly claimId: string;
  /** Of the key file. */
  readonly passphrase: string;
}

/** Another federation of a set, whose nodes are in `FOLDER/nodes/INDEX`. */
export interface FrozenSide {
  readonly folder: string;
  readonly frozenAt: number;
  readonly guardians: readonly FrozenGuardian[];
}

/**
 * Three guardians who have dealt and frozen for a reshare. The first has failed to send a copy, the second writes
 * scheduled files, and the third was restored from a copy.
 */
export interface FrozenReshare extends FrozenSide {
  readonly reshareId: string;
  readonly invite: string;
  readonly owner: FrozenOwner;
  readonly copyFailure: { readonly cause: string; readonly at: number };
  readonly schedulePassphrase: string;
  /** A copy that the third guardian's former machine sent after the restored one. */
  readonly newerCopy: string;
}

/** Three guardians with heirs' claims that were certified under rules which let thieves through. Devices are in `FOLDER/cli`. */
export interface FrozenDisputes extends FrozenSide {
  /** The ids of the claims. All but `report` have a device of that name. */
  readonly claims: Readonly<Record<'report' | 'thief' | 'late' | 'borrowed' | 'own', string>>;
  readonly secrets: Secrets;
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
  /** `home` is the signed address of the app. Without it, the guardians served the app. */
  readonly portal: FrozenOwner & { readonly claimId: string; readonly kitNote: string; readonly home?: string };
  /** Present if the release has the format `fedimintWallet`. */
  readonly wallets?: FrozenWallets;
  /** The number of versions in the share file of the guardian on PostgreSQL. */
  readonly versions?: number;
  readonly members?: FrozenMembers;
  readonly theft?: FrozenTheft;
  readonly devices?: Readonly<Record<DeviceName, FrozenDevice>>;
  readonly records?: FrozenRecords;
  readonly answers?: FrozenAnswers;
  readonly byName?: FrozenByName;
  readonly attachment?: FrozenAttachment;
  /** `cli/undated-stolen` has vetoed the claim of `cli/undated-robbed`. Two guardians have overridden its key without a date. */
  readonly undated?: FrozenOwner & { readonly claimId: string; readonly stolenAt: number; readonly signedBy: number[] };
  readonly reshare?: FrozenReshare;
  readonly disputes?: FrozenDisputes;
}

/** @returns The releases that have a set, oldest first. */
export const listReleases = (): Release[] => JSON.parse(readFileSync(RELEASES_FILE, 'utf8')) as Release[];

/** Reads a release's `set.json` without unpacking the set. */
export const readSet = ({ name }: Release): ReleaseSet =>
  JSON.parse(readFileSync(join(RELEASES_FOLDER, name, 'set.json'), 'utf8')) as ReleaseSet;

/** Whether a release's nodes were frozen with storage for their copies. */
export const hasStorage = (release: Release): boolean =>
  readSet(release).guardians.some(({ storage }) => storage !== undefined);

/** The only set with version 2 of the device state in all its forms, an undated override, and misread passphrases. */
const ALWAYS_IN_CI = '8bf66c8f';

/** CI also opens the oldest set, which passes through every migration, and the newest. Its time does not grow with each release. */
export const releasesOfTier = (tier: 'ci' | 'full'): Release[] =>
  listReleases().filter(
    ({ name }, at, all) => (at === 0 || at === all.length - 1 || name === ALWAYS_IN_CI) === (tier === 'ci'),
  );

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
