import { Injectable } from '@nestjs/common';
import { decodeBase64url, encodeBase64url, utf8 } from '@wardkeep/crypto/internal';
import { COPY_BUILDINGS, COPY_DOUBTS, COPY_PROBLEMS, storageForm, type StorageForm } from '@wardkeep/operator';
import { COPY_CHANGES } from '@wardkeep/protocol/internal';
import { z } from 'zod';
import { Database, type Reads, type Tx } from '../../../platform/database/index.js';
import { Keystore } from '../../../platform/keystore/keystore.js';
import { SettingsRepository } from '../../../platform/settings/settings.repository.js';
import { copiesProblem } from './copies-problems.js';

const CONTEXT = 'settings/copies/storage';

const Sheet = z.object({
  recipient: z.string(),
  setAt: z.int(),
  /** The epoch in which the sheet was set, or that of the file that it restored. */
  epoch: z.int(),
  drilledAt: z.int().optional(),
});
export type Sheet = z.infer<typeof Sheet>;

const Stage = z.object({
  /** Null before the node is in a federation. */
  epoch: z.int().nullable(),
  generation: z.int(),
  /** The earliest epoch whose shares the node can still decrypt. */
  oldestEpoch: z.int(),
});
/** Which keys a node has. */
export type Stage = z.infer<typeof Stage>;

const Copy = Stage.extend({
  name: z.string(),
  /** Time of the snapshot. */
  at: z.int(),
  bytes: z.int(),
  /** Whether the node knew of no share that it lacked or that was damaged. */
  isComplete: z.boolean(),
  /** The last statement, and a checksum of shares and accounts, read before the snapshot. */
  seq: z.int(),
  contents: z.string(),
  /** What `CoverageService` recorded before the snapshot. */
  mark: z.string().nullable(),
});
export type Copy = z.infer<typeof Copy>;

const CopiesState = z.object({
  /** Rises with each change of sheet or storage. Work that began before a change records nothing. */
  revision: z.int().default(0),
  /** When the sheet or the storage was last set. Stopping copies sets neither. */
  changedAt: z.int().nullable().default(null),
  /** The last change of each kind, the latest last. */
  changes: z.array(z.object({ kind: z.enum(COPY_CHANGES), at: z.int() })).default([]),
  /** Identifies the storage that `copies` and `files` are in. */
  storageId: z.string().nullable().default(null),
  /** The copies that were read back and are still listed, the newest first. */
  copies: z.array(Copy).default([]),
  /** All of this guardian's share files in the last listing, counted or not, and hidden or not. */
  files: z.array(z.string()).default([]),
  /** What that listing showed of deleted files, as `TrashView` explains. */
  trash: z
    .object({ isSeen: z.boolean(), hidden: z.array(z.string()), undeleted: z.array(z.string()) })
    .default({ isSeen: false, hidden: [], undeleted: [] }),
  checkedAt: z.int().nullable().default(null),
  /** Other share files in the last listing: downloads, scheduled files, and other guardians' copies. */
  otherFiles: z.array(z.string()).default([]),
  /** Copies that the node has begun to delete, whose absence is therefore no loss. */
  deleting: z.array(z.string()).default([]),
  /** Copies that the storage has lost or changed since an admin last acknowledged that. */
  vanished: z.object({ count: z.int(), at: z.int() }).nullable().default(null),
  /** Copies that listings lack or show with another size. `isReported`: it is one of those that `vanished` counts. */
  missing: z.array(z.object({ copy: Copy, isReported: z.boolean() })).default([]),
  doubts: z.array(z.object({ reason: z.enum(COPY_DOUBTS), at: z.int() })).default([]),
  /** Matters only for a local folder. Any other storage keeps the default. */
  building: z.enum(COPY_BUILDINGS).default('assumed'),
  /** An upload that was begun and not read back. */
  unfinished: z.string().nullable().default(null),
  /** How many requests for a copy are waiting. One attempt serves all that preceded it. */
  requests: z.int().default(0),
  problem: z
    .object({ code: z.enum(COPY_PROBLEMS), cause: z.enum(COPY_PROBLEMS).optional(), at: z.int(), failures: z.int() })
    // Some stored problems have their exact code in `cause`, beside a vaguer `code`.
    .transform(({ code, cause, at, failures }) => ({ code: cause ?? code, at, failures }))
    .nullable()
    .default(null),
});
export type CopiesState = z.infer<typeof CopiesState>;

/** The files that a state shows this machine to have sent. */
export const listSent = ({ copies, unfinished }: CopiesState): string[] =>
  [...copies.map(({ name }) => name), unfinished ?? []].flat();

export const saveSheet = (tx: Tx, sheet: Sheet): Promise<void> =>
  SettingsRepository.saveIn(tx, 'copies/sheet', JSON.stringify(sheet));

/** The settings `copies/…`. None of them enters a share file. */
@Injectable()
export class CopiesRepository {
  readonly #listeners: (() => void)[] = [];

  constructor(
    private readonly db: Database,
    private readonly settings: SettingsRepository,
    private readonly keystore: Keystore,
  ) {}

  async findSheet(reader: Reads = this.db): Promise<Sheet | null> {
    const text = await this.settings.find('copies/sheet', reader);
    return text === null ? null : Sheet.parse(JSON.parse(text));
  }

  /** @throws ProblemError COPIES_NOT_SET_UP */
  async getSheet(reader?: Reads): Promise<Sheet> {
    const sheet = await this.findSheet(reader);
    if (sheet === null) throw copiesProblem('COPIES_NOT_SET_UP', 'this node has no rescue sheet yet');
    return sheet;
  }

  async findForm(reader: Reads = this.db): Promise<StorageForm | null> {
    const text = await this.settings.find('copies/storage', reader);
    if (text === null) return null;
    return storageForm.parse(JSON.parse(this.keystore.decryptTextAtRest('none', CONTEXT, decodeBase64url(text))));
  }

  saveForm(tx: Tx, form: StorageForm): Promise<void> {
    const sealed = this.keystore.encryptAtRest('none', CONTEXT, utf8(JSON.stringify(form)));
    return this.settings.save(tx, 'copies/storage', encodeBase64url(sealed));
  }

  /** @returns Whether there was a sheet. */
  async removeSheetAndForm(tx: Tx): Promise<boolean> {
    await this.settings.remove(tx, 'copies/storage');
    return this.settings.remove(tx, 'copies/sheet');
  }

  async getState(reader: Reads = this.db): Promise<CopiesState> {
    return CopiesState.parse(JSON.parse((await this.settings.find('copies/state', reader)) ?? '{}'));
  }

  async update(tx: Tx, change: (state: CopiesState) => Partial<CopiesState>): Promise<CopiesState> {
    const before = await this.getState(tx);
    const after = { ...before, ...change(before) };
    await this.settings.save(tx, 'copies/state', JSON.stringify(after));
    for (const listener of this.#listeners) tx.afterCommit(listener);
    return after;
  }

  /** Calls a listener after this process has changed the state. */
  onChanged(listener: () => void): void {
    this.#listeners.push(listener);
  }
}
