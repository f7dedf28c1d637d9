import { toLabel, WALLET_APP_KIND, mayHoldShiftedSeed } from '@wardkeep/client/internal';
import { type BackupSecret, FEDIMINT_WALLET_KIND, findFedimintWallet } from '@wardkeep/protocol/internal';
import { randomBytes } from 'node:crypto';
import { rm, stat } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { ONE_HEIR } from '../fedimint/search.view.js';
import { toFileError } from '../input/file-error.js';
import { NewFiles, removeTornFiles, requireFreeName, temporaryBeside, writeSynced } from '../input/out-file.js';
import { freeNamesIn } from './file-names.js';

/** Enough for nearly every backup. Filled with random bytes, because a compressing disk would not allocate zeros. */
const RESERVED_BYTES = 256 * 1024;

/** `seed`, `seed.2`, `seed.3` and so on. */
const namesOf = (out: string, count: number): string[] =>
  Array.from({ length: count }, (_, at) => (at === 0 ? out : `${out}.${String(at + 1)}`));

/**
 * Output files for recovered secrets. They are reserved before the guardians are contacted, so that no guess is spent
 * on a secret that cannot be saved: every possible name is free, the folder is writable, and disk space is held.
 */
export class SecretFiles {
  private constructor(
    private readonly out: string,
    private readonly reservation: string,
    readonly isFolder: boolean,
  ) {}

  /**
   * @param out - the first secret's file, or a folder in which files are named by label
   * @throws CliError FILE_EXISTS, FILE_UNREADABLE, DISK_FULL
   */
  static async reserve(out: string, maxCount: number): Promise<SecretFiles> {
    const isFolder = (await stat(out).catch(() => null))?.isDirectory() === true;
    const place = isFolder ? join(out, 'secret') : out;
    if (!isFolder) for (const name of namesOf(out, maxCount)) await requireFreeName(name);
    const room = temporaryBeside(place);
    try {
      await removeTornFiles(place);
      await writeSynced(room, randomBytes(RESERVED_BYTES));
    } catch (cause) {
      await rm(room, { force: true });
      throw toFileError(cause, `cannot write files in ${dirname(place)}`) ?? cause;
    }
    return new SecretFiles(out, room, isFolder);
  }

  /**
   * Writes all secrets, or none.
   *
   * @throws CliError FILE_EXISTS, FILE_UNREADABLE, DISK_FULL
   */
  async write(secrets: readonly Uint8Array[], labels: readonly string[]): Promise<string[]> {
    await this.release();
    const names = this.isFolder ? await freeNamesIn(this.out, labels) : namesOf(this.out, secrets.length);
    const files = new NewFiles();
    try {
      for (const name of names) await requireFreeName(name);
      for (const [at, secret] of secrets.entries()) await files.add(names[at] ?? this.out, secret);
      await files.commit();
    } finally {
      await files.discard();
    }
    return names;
  }

  /** Frees the reserved space. Always call it. */
  async release(): Promise<void> {
    await rm(this.reservation, { force: true });
  }
}

/** Maximum number of secrets in a backup (docs/protocol/encryption.md). */
export const MAX_SECRETS = 64;

export interface WrittenSecret {
  readonly label: string;
  readonly kind: string;
  readonly bytes: number;
  readonly file: string;
  /** The app that restores the wallet. Seeds and invites are never printed. */
  readonly walletApp?: string;
  /** Only for a Fedimint wallet. */
  readonly walletNumber?: number;
  /** Set on a seed passphrase that may be the seed's last word. */
  readonly mayEndSeed?: true;
}

function walletOf(kind: string, bytes: Uint8Array): Pick<WrittenSecret, 'walletApp' | 'walletNumber'> {
  if (kind === WALLET_APP_KIND) return { walletApp: toLabel(new TextDecoder().decode(bytes)) };
  const wallet = kind === FEDIMINT_WALLET_KIND ? findFedimintWallet(bytes) : null;
  return wallet === null ? {} : { walletApp: wallet.app, walletNumber: wallet.walletNumber };
}

/** Writes all recovered secrets, or none. */
export async function writeSecrets(secrets: readonly BackupSecret[], outputs: SecretFiles): Promise<WrittenSecret[]> {
  const mayBeShifted = await mayHoldShiftedSeed(secrets);
  const files = await outputs.write(
    secrets.map(({ bytes }) => bytes.reveal()),
    secrets.map(({ label }) => label),
  );
  return secrets.map(({ label, kind, bytes }, at) => ({
    label,
    kind,
    bytes: bytes.length,
    file: files[at] ?? '',
    ...walletOf(kind, bytes.reveal()),
    ...(mayBeShifted && kind === 'bip39-passphrase' && { mayEndSeed: true }),
  }));
}

const fedimintLines = (walletNumber: number | undefined): string[] => [
  walletNumber === undefined
    ? 'This release cannot read the details of this Fedimint wallet. It is saved whole.'
    : `Wallet number, if it asks: ${String(walletNumber)}`,
  'Open the file in a text editor for the app, the seed words and the invite of each Fedimint federation.',
  'Another app or wallet number can show a balance of zero and no error.',
  'Always recover. Joining as a new wallet with these words can lose the money.',
  'The invite of any guardian of that federation will do. The balance can be zero at first, until the money arrives.',
  ONE_HEIR,
  'If the app is gone, try Ecash App. If that finds nothing, run: wardkeep fedimint find FILE',
];

const SHIFTED_SEED =
  'If this seed opens an empty wallet, its first word may be a label that was saved by mistake. Leave that word out, and move the first word of the seed passphrase to the end of the seed.';

export const writtenLines = (secrets: readonly WrittenSecret[]): string[] =>
  secrets.flatMap(({ label, kind, bytes, file, walletApp, walletNumber, mayEndSeed }) => [
    `Wrote “${label}” (${kind}, ${String(bytes)} bytes) to ${file}.`,
    ...(walletApp === undefined ? [] : [`Restore the wallet in this app: ${walletApp}`]),
    ...(mayEndSeed === true ? [SHIFTED_SEED] : []),
    ...(kind === FEDIMINT_WALLET_KIND ? fedimintLines(walletNumber) : []),
  ]);
