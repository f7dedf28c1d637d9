/** The folder of one seed's wallets: a database of `fedimint-cli` for each, and the empty paths of an unfinished search. */
import { fileStore } from '@wardkeep/client/node';
import { createHmac, randomUUID } from 'node:crypto';
import { existsSync } from 'node:fs';
import { mkdtemp, readdir, rename, rm } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import * as z from 'zod';
import { deriveFederationSecret, type WalletPath } from './derivation.js';
import { findJson, type WalletAccess } from './fedimint-cli.js';

export interface WalletId {
  readonly federationId: string;
  readonly path: WalletPath;
}

/** When each path was found empty, and the modules that were not read. A resumed search may not ask that federation again. */
const EMPTY_PATHS = z.record(z.string(), z.object({ at: z.number(), unreadModules: z.array(z.string()) }));
const EMPTY_LIFETIME_MS = 24 * 3_600_000;
const TRIAL = 'trial-';

const folderName = ({ federationId, path }: WalletId): string => `${federationId}-${String(path)}`;
/** The name by which the user selects a wallet. */
export const nameOf = ({ federationId, path }: WalletId): string => `${federationId.slice(0, 8)}-${String(path)}`;

export class FoundWallets {
  readonly #mnemonic: string;

  private constructor(
    readonly folder: string,
    private readonly store: Awaited<ReturnType<typeof fileStore>>,
    mnemonic: string,
  ) {
    this.#mnemonic = mnemonic;
  }

  /**
   * Runs `work` with the seed's folder locked.
   *
   * @throws InputError STATE_BUSY
   */
  static async use<T>(stateFolder: string, mnemonic: string, work: (wallets: FoundWallets) => Promise<T>): Promise<T> {
    const seedName = createHmac('sha256', mnemonic).update('wardkeep/fedimint-folder').digest('hex').slice(0, 16);
    const folder = resolve(stateFolder, 'fedimint', seedName);
    const store = await fileStore(folder);
    try {
      return await work(new FoundWallets(folder, store, mnemonic));
    } finally {
      await store.release();
    }
  }

  async list(): Promise<WalletId[]> {
    return (await readdir(this.folder)).sort().flatMap((name) => {
      const [, federationId, path] = /^([0-9a-f]{64})-(\d+|web)$/.exec(name) ?? [];
      return federationId === undefined ? [] : [{ federationId, path: path === 'web' ? path : Number(path) }];
    });
  }

  has(id: WalletId): boolean {
    return existsSync(join(this.folder, folderName(id)));
  }

  access(id: WalletId): WalletAccess {
    const secret = deriveFederationSecret(this.#mnemonic, id.federationId, id.path);
    return { folder: join(this.folder, folderName(id)), secret };
  }

  /** Gives `work` an empty database. Afterwards deletes every trial that was not kept, also those of a killed search. */
  async withTrial<T>(id: WalletId, work: (trial: WalletAccess) => Promise<T>): Promise<T> {
    try {
      return await work({ ...this.access(id), folder: await mkdtemp(join(this.folder, TRIAL)) });
    } finally {
      for (const name of await readdir(this.folder))
        if (name.startsWith(TRIAL)) await rm(join(this.folder, name), { recursive: true, force: true });
    }
  }

  /** Makes a trial the wallet's database. An earlier one is set aside, because it has the record of its payments. */
  async keep(id: WalletId, trial: WalletAccess): Promise<void> {
    const { folder } = this.access(id);
    if (this.has(id)) await rename(folder, `${folder}.earlier-${randomUUID()}`);
    await rename(trial.folder, folder);
  }

  /** Null unless an unfinished search has recently found the path empty. */
  async findEmpty(id: WalletId): Promise<{ readonly unreadModules: readonly string[] } | null> {
    const empty = (await this.emptyPaths())[folderName(id)];
    return empty !== undefined && Math.abs(Date.now() - empty.at) < EMPTY_LIFETIME_MS && !this.has(id) ? empty : null;
  }

  async markEmpty(id: WalletId, unreadModules: readonly string[]): Promise<void> {
    const empty = { at: Date.now(), unreadModules };
    await this.store.save(JSON.stringify({ ...(await this.emptyPaths()), [folderName(id)]: empty }));
  }

  async forgetEmpty(federationId: string): Promise<void> {
    const kept = Object.entries(await this.emptyPaths()).filter(([name]) => !name.startsWith(federationId));
    await this.store.save(JSON.stringify(Object.fromEntries(kept)));
  }

  /** The record only saves time, so an unreadable one counts as none. */
  private async emptyPaths(): Promise<z.infer<typeof EMPTY_PATHS>> {
    return findJson((await this.store.load()) ?? '{}', EMPTY_PATHS) ?? {};
  }
}
