// A database lists the copies and scheduled files that were made from it, and each share file carries that list. A
// restored node therefore knows which files came before its own, without trusting a clock. Any other file of this
// guardian may be newer, and may hold the last shares of a backup (promise 6, docs/adr/copies.md).
import { basename } from 'node:path';
import { Injectable } from '@nestjs/common';
import { hasGuardian, type ShareFileHeader } from '@wardkeep/protocol/internal';
import { z } from 'zod';
import type { Reads, Tx } from '../../platform/database/index.js';
import { RollbackService } from '../../platform/rollback/rollback.service.js';
import { SettingsRepository } from '../../platform/settings/settings.repository.js';
import { FederationService } from '../membership/federation.service.js';

const Begun = z.object({ name: z.string(), createdAt: z.int() });
const Lineage = z.object({
  /** Names without folders, because another machine may mount the same disk elsewhere. */
  names: z.array(z.string()).default([]),
  /** The file that each writer began last. It tells a restored node the name of the file that it came from. */
  begun: z.record(z.string(), Begun).default({}),
});
type Lineage = z.infer<typeof Lineage>;

const read = async (settings: SettingsRepository, reader?: Reads): Promise<Lineage> =>
  Lineage.parse(JSON.parse((await settings.find('file-lineage', reader)) ?? '{}'));

async function update(
  settings: SettingsRepository,
  tx: Tx,
  change: (before: Lineage) => Partial<Lineage>,
): Promise<void> {
  const before = await read(settings, tx);
  await settings.save(tx, 'file-lineage', JSON.stringify({ ...before, ...change(before) }));
}

/** Adds the restored file to the list that it carried. Call it in the transaction of the restore. */
export function noteRestoredFile(settings: SettingsRepository, tx: Tx, header: ShareFileHeader): Promise<void> {
  return update(settings, tx, ({ names, begun }) => {
    const restored = Object.values(begun).filter(({ createdAt }) => createdAt === header.createdAt);
    return { names: [...names, ...restored.map(({ name }) => name)], begun: {} };
  });
}

/** Decides which of this guardian's files a clean-up may delete. A file is given by its name or its path. */
@Injectable()
export class LineageService {
  constructor(
    private readonly settings: SettingsRepository,
    private readonly federation: FederationService,
    private readonly rollback: RollbackService,
  ) {}

  /** Call it before the file's snapshot is taken. */
  begin(tx: Tx, writer: 'copies' | 'schedule', file: string, { createdAt }: ShareFileHeader): Promise<void> {
    return update(this.settings, tx, ({ begun }) => ({
      begun: { ...begun, [writer]: { name: basename(file), createdAt } },
    }));
  }

  /** Call it after the files' snapshots were taken, so that no file lists a later one. */
  add(tx: Tx, files: readonly string[]): Promise<void> {
    const added = files.map((file) => basename(file));
    return update(this.settings, tx, ({ names }) => ({ names: [...new Set([...names, ...added])] }));
  }

  forget(tx: Tx, files: readonly string[]): Promise<void> {
    const gone = files.map((file) => basename(file));
    return update(this.settings, tx, ({ names }) => ({ names: names.filter((name) => !gone.includes(name)) }));
  }

  /**
   * The files that a former machine may have made after the file that this node was restored from.
   *
   * @param written - Files that the caller's own records show this machine to have written. A file that was written
   *   without a lineage is known only from those records.
   */
  async filterNewer(files: readonly string[], written: readonly string[]): Promise<string[]> {
    if (!(await this.hasFormerMachine())) return [];
    const { names } = await read(this.settings);
    return files.filter((file) => !written.includes(file) && !names.includes(basename(file)));
  }

  /** A database that was rolled back counts too. Its only lasting trace is a later generation. */
  async hasFormerMachine(): Promise<boolean> {
    if (this.rollback.isRolledBack || (await this.settings.find('restored-from')) !== null) return true;
    const membership = await this.federation.find();
    if (membership === null) return false;
    const { index } = this.federation.ownPosition(membership);
    return membership.chain.some(
      ({ config }) => hasGuardian(config, index) && membership.generationOf(config.epoch, index) > 1,
    );
  }
}
