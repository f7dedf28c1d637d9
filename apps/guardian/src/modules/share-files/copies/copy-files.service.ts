import { stat } from 'node:fs/promises';
import { join } from 'node:path';
import { Inject, Injectable } from '@nestjs/common';
import { encodeHex, encryptAgeTo, type Rng, utf8 } from '@wardkeep/crypto/internal';
import { OPENER_FILES } from '@wardkeep/protocol/internal';
import { Clock } from '../../../platform/clock/clock.js';
import { RNG } from '../../../platform/clock/rng.js';
import { NodeConfig } from '../../../platform/config/node-config.js';
import { Database } from '../../../platform/database/index.js';
import { Keystore } from '../../../platform/keystore/keystore.js';
import { LineageService } from '../lineage.service.js';
import { ShareFileWriterService } from '../share-file-writer.service.js';
import { CoverageService } from '../survival/coverage.service.js';
import { copiesProblem } from './copies-problems.js';
import { CopiesRepository, type CopiesState, type Copy, listSent, type Sheet } from './copies.repository.js';
import { CopyChangesService } from './copy-changes.service.js';
import { CopyInventoryService } from './copy-inventory.service.js';
import { encodeCopyName, parseCopyName } from './copy-name.js';
import { listOtherFiles, withDeleting, withMissing, withReturned } from './evidence.js';
import { withSpooled } from './spool.js';
import { CALL_MS, gather, holds, notReturned, send, type Storage, type Survey, survey, within } from './storage.js';

/** One round of work on the storage of one revision of the settings. */
export interface Visit {
  readonly storage: Storage;
  readonly revision: number;
  readonly signal: AbortSignal;
}

/** The sheet, the storage or the node's keys changed during a visit, which must begin again. */
export class OvertakenError extends Error {
  override readonly name = 'OvertakenError';
}

/** Lists, adds and removes this guardian's files in storage, and keeps the record of them true. */
@Injectable()
export class CopyFilesService {
  constructor(
    private readonly config: NodeConfig,
    private readonly db: Database,
    private readonly keystore: Keystore,
    private readonly copies: CopiesRepository,
    private readonly changes: CopyChangesService,
    private readonly inventory: CopyInventoryService,
    private readonly coverage: CoverageService,
    private readonly lineage: LineageService,
    private readonly writer: ShareFileWriterService,
    private readonly clock: Clock,
    @Inject(RNG) private readonly rng: Rng,
  ) {}

  /**
   * Changes the state, and keeps the lineage in step with it.
   *
   * @param gone - Files that the storage no longer has.
   * @throws OvertakenError
   */
  record(
    { revision }: Visit,
    change: (state: CopiesState) => Partial<CopiesState>,
    gone: readonly string[] = [],
  ): Promise<CopiesState> {
    return this.db.write(async (tx) => {
      const after = await this.copies.update(tx, (state) => {
        if (state.revision !== revision) throw new OvertakenError('the rescue sheet or the storage has changed');
        return change(state);
      });
      await this.lineage.add(tx, listSent(after));
      await this.lineage.forget(tx, gone);
      return after;
    });
  }

  /** A copy counts while the storage lists it with its size. A hidden one stays among the files. */
  async list(visit: Visit): Promise<CopiesState> {
    const before = await this.copies.getState();
    const { listed, hidden, isComplete } = await this.#survey(visit, before);
    const sizes = new Map(listed.map(({ name, bytes }) => [name, bytes]));
    // A copy that is recorded during the listing may be missing from it.
    const lost = before.copies.filter(({ name, bytes }) => sizes.get(name) !== bytes).map(({ name }) => name);
    const returned = before.missing.flatMap(({ copy }) => (sizes.get(copy.name) === copy.bytes ? copy.name : []));
    const own = [...sizes.keys(), ...hidden].filter((name) => this.#isOwn(name));
    return this.record(visit, (state) => {
      const { copies, missing, vanished } = withReturned(withMissing(state, lost, this.clock.now()), returned);
      // A file that is deleted during the listing may still be in it.
      const present = own.filter((name) => state.files.includes(name) || !before.files.includes(name));
      return {
        copies,
        missing,
        vanished,
        otherFiles: listOtherFiles(sizes.keys(), own),
        files: [...new Set([...present, ...copies.map(({ name }) => name)])],
        trash: {
          isSeen: isComplete,
          hidden: present.filter((name) => hidden.includes(name)),
          undeleted: state.trash.undeleted.filter((name) => hidden.includes(name)),
        },
        checkedAt: this.clock.now(),
      };
    });
  }

  /**
   * Reads the start of a copy for a drill.
   *
   * @returns Null only if a listing confirms that the copy is missing or cut.
   */
  async readStart(visit: Visit, { name, bytes }: Copy, size: number): Promise<Buffer | null> {
    const start = await gather(visit.storage.read(name, visit.signal, size), size);
    if (start.length === size) return start;
    const { listed } = await this.#survey(visit, await this.copies.getState());
    if (listed.some((file) => file.name === name && file.bytes === bytes)) throw notReturned(name);
    return null;
  }

  async add(visit: Visit, sheet: Sheet): Promise<void> {
    const { storage, signal } = visit;
    const stage = await this.changes.stage();
    const measured = await this.changes.measure();
    const mark = await this.coverage.mark(signal);
    const { header, bytes: plain } = await this.writer.make(null);
    const at = header.createdAt;
    const tags = { guardianTag: this.#tag('guardian'), sheetTag: this.#tag(sheet.recipient) };
    const name = encodeCopyName({ ...stage, ...tags, at }, encodeHex(this.rng.bytes(4)));
    await this.db.write((tx) => this.lineage.begin(tx, 'copies', name, header));
    await withSpooled(this.config, encryptAgeTo(plain, sheet.recipient), signal, async (path) => {
      // After a reshare in the meantime, the file's contents may not match its header, or its sheet may be stolen.
      if (!(await this.changes.isAt(stage)) || !(await this.inventory.maySend(sheet)))
        throw new OvertakenError('the keys of the node have changed');
      const { unfinished: failed, files: listed } = await this.copies.getState();
      const neverArrived = failed === null || listed.includes(failed) ? [] : [failed];
      await this.record(visit, () => ({ unfinished: name }), neverArrived);
      const copy = { ...stage, ...measured, name, at, mark, bytes: await send(storage, path, name, signal) };
      await this.record(visit, ({ copies, files, unfinished }) => {
        if (unfinished !== name) throw new OvertakenError('another process has taken over');
        return { copies: [copy, ...copies], files: [...new Set([...files, name])], unfinished: null };
      });
    });
  }

  /** Replaces the opener and its specification only if they differ, because a failed upload can truncate them. */
  async addOpener({ storage, signal }: Visit): Promise<void> {
    const listed = await within(CALL_MS, signal, (limited) => storage.list(limited));
    for (const name of Object.values(OPENER_FILES)) {
      const path = join(this.config.openerFolder, name);
      const { size } = await stat(path);
      const isListed = listed.some((file) => file.name === name && file.bytes === size);
      if (!isListed || !(await holds(storage, path, name, signal))) await send(storage, path, name, signal);
    }
  }

  /**
   * Every deletion of a copy passes here. A former machine's newer files stay unless an admin has consented. A file
   * leaves the record only once a new listing lacks it, because storage can report a deletion and only hide the file.
   */
  async remove(visit: Visit, names: readonly string[], { hasConsent = false } = {}): Promise<void> {
    const kept = hasConsent ? [] : await this.inventory.filterNewer(names);
    const doomed = [...new Set(names)].filter((name) => !kept.includes(name));
    if (doomed.length === 0) return;
    const { trash } = await this.copies.getState();
    for (const name of doomed.filter((each) => !trash.hidden.includes(each))) {
      await this.record(visit, (state) => withDeleting(state, name));
      await within(CALL_MS, visit.signal, (signal) => visit.storage.remove(name, signal));
      await this.record(visit, ({ copies, missing, unfinished }) => ({
        copies: copies.filter((copy) => copy.name !== name),
        missing: missing.filter(({ copy }) => copy.name !== name),
        unfinished: unfinished === name ? null : unfinished,
      }));
    }
    // The storage may hold hundreds of hidden versions, so they go in one call.
    const hidden = doomed.filter((name) => trash.hidden.includes(name));
    if (hidden.length > 0)
      await within(CALL_MS, visit.signal, (signal) => visit.storage.removeVersions(hidden, signal));
    const { files } = await this.list(visit);
    const gone = doomed.filter((name) => !files.includes(name));
    const noteUndeleted = ({ trash: after }: CopiesState): Partial<CopiesState> => {
      const tried = [...after.undeleted, ...doomed];
      return { trash: { ...after, undeleted: after.hidden.filter((name) => tried.includes(name)) } };
    };
    await this.record(visit, noteUndeleted, gone);
  }

  /** Call it only while this guardian uploads nothing. No listing shows these parts, but they take space. */
  removeParts({ storage, signal }: Visit): Promise<void> {
    return within(CALL_MS, signal, (limited) => storage.removeParts((name) => this.#isOwn(name), limited));
  }

  /**
   * A folder that also has this guardian's copies passes, because a restored node must get back to them.
   *
   * @throws ProblemError STORAGE_SHARED
   */
  async requireUnshared(storage: Storage, signal: AbortSignal): Promise<void> {
    const names = (await storage.list(signal)).map(({ name }) => name);
    if (names.some((name) => this.#isOwn(name))) return;
    const foreign = await this.inventory.filterForeign(listOtherFiles(names, []));
    if (foreign.length > 0)
      throw copiesProblem(
        'STORAGE_SHARED',
        "the folder holds another guardian's share files: use an account of your own",
      );
  }

  /** Tries everything that copies need on a small file without secrets. */
  async probe(storage: Storage, signal: AbortSignal): Promise<void> {
    const name = `wardkeep-test-${this.#tag('guardian')}.txt`;
    const text = `Wardkeep tested this storage. You can delete this file. ${encodeHex(this.rng.bytes(8))}\n`;
    await withSpooled(this.config, [utf8(text)], signal, async (path) => {
      await send(storage, path, name, signal);
      await storage.remove(name, signal);
    });
  }

  /**
   * A proxy that answers with 404, or with a page of its own, looks like an emptied folder. The node therefore believes
   * that all its files are gone only once the folder has taken the opener again, and lists that.
   */
  async #survey(visit: Visit, { files }: CopiesState): Promise<Survey> {
    const first = await survey(visit.storage, visit.signal);
    if (first.listed.length > 0 || files.length === 0) return first;
    await this.addOpener(visit);
    const second = await survey(visit.storage, visit.signal);
    if (second.listed.length === 0) throw copiesProblem('STORAGE_FAILED', 'the storage lists its files only at times');
    return second;
  }

  #isOwn(name: string): boolean {
    return parseCopyName(name)?.guardianTag === this.#tag('guardian');
  }

  #tag(subject: string): string {
    return encodeHex(this.keystore.lookupHmac(utf8(`copies/name/${subject}`)).subarray(0, 4));
  }
}
