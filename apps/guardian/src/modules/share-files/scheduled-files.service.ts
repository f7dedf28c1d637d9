import { readdir, rm } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { Injectable } from '@nestjs/common';
import {
  type Membership,
  SHARE_FILE_SUFFIX,
  type ShareFileHeader,
  shareFileName,
  verifyCard,
} from '@wardkeep/protocol/internal';
import { z } from 'zod';
import { Database, type Reads, type Tx } from '../../platform/database/index.js';
import { SettingsRepository } from '../../platform/settings/settings.repository.js';
import { codeOf } from '../../platform/system-fault.js';
import { FederationService } from '../membership/federation.service.js';
import { LineageService } from './lineage.service.js';

/** The suffix that scheduled files add to the default name: generation and time. */
export const SCHEDULED = /^\.generation(\d+)\.(\d{4}-\d\d-\d\dT\d\d-\d\d-\d\d)\.wkshare$/;

/** Folders are read no more often, so that an external disk can sleep. */
export const LISTING_MS = 6 * 3_600_000;

/** Reduces a name to the federation, the guardian and its index, which a reshare does not change. */
const ownerOf = (stem: string): string => stem.replace(/-epoch\d+(-share\d+)of\d+$/, '$1');

/** A file that was written between a reshare and its erasure has the shares of an `oldestEpoch` before its own. */
const Written = z.object({ path: z.string(), epoch: z.int(), oldestEpoch: z.int() });
/** The folders of former schedules, and the files that this machine wrote, oldest first. */
const Ledger = z.object({ folders: z.array(z.string()).default([]), files: z.array(Written).default([]) });
type Ledger = z.infer<typeof Ledger>;

export interface OldFile {
  readonly path: string;
  readonly epoch: number;
  /** False if only its name says that it is this guardian's: this machine has no record of writing it. */
  readonly isRecorded: boolean;
}

/** Finds and deletes this guardian's scheduled files, also after their schedule has ended or moved. */
@Injectable()
export class ScheduledFilesService {
  constructor(
    private readonly db: Database,
    private readonly settings: SettingsRepository,
    private readonly federation: FederationService,
    private readonly lineage: LineageService,
  ) {}

  /** Call it before the file's snapshot is taken. */
  begin(path: string, header: ShareFileHeader): Promise<void> {
    return this.db.write(async (tx) => {
      await this.lineage.add(tx, await this.listWritten(tx));
      await this.lineage.begin(tx, 'schedule', path, header);
    });
  }

  async noteFile(tx: Tx, file: z.infer<typeof Written>): Promise<void> {
    await this.lineage.add(tx, [file.path]);
    await this.#update(tx, ({ files }) => ({ files: [...files, file] }));
  }

  noteFolder(tx: Tx, folder: string): Promise<void> {
    return this.#update(tx, ({ folders }) => ({ folders: [...new Set([...folders, folder])] }));
  }

  async listWritten(reader?: Reads): Promise<string[]> {
    return (await this.#read(reader)).files.map(({ path }) => path);
  }

  async filterNewer(paths: readonly string[]): Promise<string[]> {
    return this.lineage.filterNewer(paths, await this.listWritten());
  }

  /** Every deletion of a scheduled file passes here. A former machine's newer files stay unless an admin has consented. */
  async delete(wanted: readonly string[], { hasConsent = false } = {}): Promise<void> {
    const kept = hasConsent ? [] : await this.filterNewer(wanted);
    const paths = wanted.filter((path) => !kept.includes(path));
    if (paths.length === 0) return;
    for (const path of paths) await rm(path, { force: true });
    await this.db.write(async (tx) => {
      await this.#update(tx, ({ files }) => ({ files: files.filter(({ path }) => !paths.includes(path)) }));
      await this.lineage.forget(tx, paths);
    });
  }

  /** A former machine's newer files, also those of epochs that this node has never heard of. */
  async listNewer(membership: Membership, scheduled?: string): Promise<string[]> {
    const { paths } = await listFolders(await this.#read(), scheduled);
    const owners = (await this.#listStems(membership)).map(({ stem }) => ownerOf(stem));
    const own = paths.filter((path) => {
      const name = basename(path);
      const [stem = ''] = name.split('.');
      return owners.includes(ownerOf(stem)) && SCHEDULED.test(name.slice(stem.length));
    });
    return this.filterNewer(own);
  }

  /**
   * The files with shares of an earlier epoch, except the newest file of the current one and a former machine's newer files.
   *
   * @param scheduled - The folder of the schedule, if there is one.
   * @returns Also the folders that exist but cannot be read.
   */
  async listOld(membership: Membership, scheduled?: string): Promise<{ files: OldFile[]; unreadable: string[] }> {
    const { epoch } = membership.current;
    const ledger = await this.#read();
    const written = ledger.files;
    const { paths, unreadable } = await listFolders(ledger, scheduled);
    const stems = (await this.#listStems(membership)).filter((each) => each.epoch < epoch);
    const newest = written.findLast((file) => file.epoch === epoch);
    const files = paths.flatMap((path): OldFile[] => {
      const known = written.find((file) => file.path === path);
      if (known !== undefined)
        return known.oldestEpoch < epoch && known !== newest
          ? [{ path, epoch: known.oldestEpoch, isRecorded: true }]
          : [];
      const name = basename(path);
      const named = stems.find(({ stem }) => name.startsWith(stem) && SCHEDULED.test(name.slice(stem.length)));
      return named === undefined ? [] : [{ path, epoch: named.epoch, isRecorded: false }];
    });
    const newer = await this.filterNewer(files.map(({ path }) => path));
    return { files: files.filter(({ path }) => !newer.includes(path)), unreadable };
  }

  /** How this guardian's files are named in each epoch. The federation may have been renamed within one. */
  async #listStems(membership: Membership): Promise<{ stem: string; epoch: number }[]> {
    const { index } = this.federation.ownPosition(membership);
    const card = await this.settings.find('guardian-card');
    const configs = membership.chain.map(({ config }) => config);
    const names = [...new Set([membership.name, ...configs.map(({ name }) => name)])];
    return configs.flatMap(({ federationId, epoch, size, guardians }) => {
      const self = guardians.find((each) => each.index === index);
      if (self === undefined) return [];
      const guardian = card === null ? self.name : verifyCard(card).body.name;
      return names.map((federation) => {
        const place = { ...size.toJSON(), federationId, federation, index, epoch, generation: 1 };
        return { stem: shareFileName({ guardian, place }).slice(0, -SHARE_FILE_SUFFIX.length), epoch };
      });
    });
  }

  async #read(reader: Reads = this.db): Promise<Ledger> {
    return Ledger.parse(JSON.parse((await this.settings.find('share-file/scheduled', reader)) ?? '{}'));
  }

  async #update(tx: Tx, change: (ledger: Ledger) => Partial<Ledger>): Promise<void> {
    const ledger = await this.#read(tx);
    await this.settings.save(tx, 'share-file/scheduled', JSON.stringify({ ...ledger, ...change(ledger) }));
  }
}

/** A file that was written to a folder that is now unreadable counts as still there. */
async function listFolders(
  { folders, files: written }: Ledger,
  scheduled: string | undefined,
): Promise<{ paths: string[]; unreadable: string[] }> {
  const paths = new Set<string>();
  const unreadable: string[] = [];
  const all = [...folders, ...written.map(({ path }) => dirname(path)), scheduled ?? []].flat();
  for (const folder of new Set(all)) {
    try {
      for (const name of await readdir(folder)) paths.add(join(folder, name));
    } catch (error) {
      if (codeOf(error) === 'ENOENT') continue;
      unreadable.push(`${folder} (${codeOf(error)})`);
      for (const { path } of written) if (dirname(path) === folder) paths.add(path);
    }
  }
  return { paths: [...paths].sort(), unreadable };
}
