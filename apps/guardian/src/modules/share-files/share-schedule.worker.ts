import { readdir, readFile, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { Inject, Injectable, type OnApplicationBootstrap } from '@nestjs/common';
import { decodeBase64url, encodeBase64url, utf8 } from '@wardkeep/crypto/internal';
import type { ShareFilesResponse, ShareScheduleRequest } from '@wardkeep/operator';
import { FOUNDING_EPOCH, OPENER_FILES, SHARE_FILE_SUFFIX } from '@wardkeep/protocol/internal';
import { z } from 'zod';
import { AuditRepository } from '../../platform/audit/audit.repository.js';
import { Clock } from '../../platform/clock/clock.js';
import { NodeConfig } from '../../platform/config/node-config.js';
import { removePartialFilesOf, writeFileAtomically, writeNewFile } from '../../platform/files/atomic-file.js';
import { Database } from '../../platform/database/index.js';
import type { OperatorCaller } from '../../platform/http/index.js';
import { Keystore } from '../../platform/keystore/keystore.js';
import { LOG, type Log } from '../../platform/logging/logger.js';
import { defineProblems } from '../../platform/problem/index.js';
import { SettingsRepository } from '../../platform/settings/settings.repository.js';
import { codeOf, toStartError } from '../../platform/system-fault.js';
import type { RepeatingTask } from '../../platform/tasks/repeating-task.js';
import { TaskRegistry } from '../../platform/tasks/task-registry.js';
import { FederationService } from '../membership/federation.service.js';
import { ReplicationLeaseService } from '../replication/replication-lease.service.js';
import { SCHEDULED, ScheduledFilesService } from './scheduled-files.service.js';
import { ShareFileWriterService } from './share-file-writer.service.js';
import { noteLatestFile, noteOf } from './share-file-note.js';

const reject = defineProblems({
  /** The folder for scheduled share files is missing or not writable. */
  FOLDER_UNUSABLE: 409,
});

const Stored = z.strictObject({
  folder: z.string(),
  everyHours: z.int(),
  keep: z.int(),
  /** The passphrase, encrypted at rest, base64url. */
  sealed: z.string(),
  /** Why the last attempt failed. */
  problem: z.string().nullable(),
  /** Snapshot time of the last scheduled file. Browser downloads do not count. */
  madeAt: z.int().nullable().default(null),
  /** Epoch of the last scheduled file. In a later epoch the next file is due immediately. */
  epoch: z.int().default(FOUNDING_EPOCH),
});
type Stored = z.infer<typeof Stored>;

const parse = (text: string): Stored => Stored.parse(JSON.parse(text));

const CONTEXT = 'settings/share-schedule';
const EVERY_MS = 10 * 60_000;
const HOUR_MS = 3_600_000;
/** Usually the service's sandbox is the cause, and the disk itself is writable. */
const READ_ONLY =
  'the folder is read-only for the node: add it to ReadWritePaths (systemd) or volumes (Docker), and mount its disk for writing';

/** Writes share files into an existing folder on a schedule, and deletes the oldest scheduled ones. */
@Injectable()
export class ShareScheduleWorker implements OnApplicationBootstrap {
  readonly #task: RepeatingTask;

  constructor(
    private readonly config: NodeConfig,
    private readonly db: Database,
    private readonly settings: SettingsRepository,
    private readonly keystore: Keystore,
    private readonly writer: ShareFileWriterService,
    private readonly files: ScheduledFilesService,
    private readonly federation: FederationService,
    private readonly lease: ReplicationLeaseService,
    private readonly audit: AuditRepository,
    private readonly clock: Clock,
    @Inject(LOG) private readonly log: Log,
    taskRegistry: TaskRegistry,
  ) {
    this.#task = taskRegistry.create({
      work: async () => {
        // All processes of a guardian notice a reshare at once, and would write the same file.
        if ((await this.#find()) !== null && (await this.lease.isHeld())) await this.work();
      },
      everyMs: EVERY_MS,
      onFailure: (error) => this.log.error({ err: error }, 'cannot read the share file schedule'),
    });
  }

  onApplicationBootstrap(): void {
    let known: number | null = null;
    this.federation.onChanged(({ current }) => {
      // A share file of an earlier epoch restores nothing, so a new one is due as soon as this node has its new shares.
      const epoch = this.federation.lacksParts ? 0 : current.epoch;
      if (known !== null && epoch > known) this.#task.poke();
      known = epoch;
    });
    this.#task.poke(EVERY_MS);
  }

  /**
   * Sets the schedule and writes the first file immediately, so that the operator sees any problem.
   *
   * @throws ProblemError FOLDER_UNUSABLE.
   */
  async set(operator: OperatorCaller, { schedule }: ShareScheduleRequest): Promise<void> {
    const stored = schedule === null ? null : await this.#tryOut(schedule);
    await this.db.write(async (tx) => {
      const former = await this.settings.find('share-schedule', tx);
      if (former !== null) await this.files.noteFolder(tx, parse(former).folder);
      if (stored === null) await this.settings.remove(tx, 'share-schedule');
      else await this.settings.save(tx, 'share-schedule', JSON.stringify(stored));
      await this.audit.record(tx, operator, 'node.share-schedule', stored?.folder ?? 'off');
    });
  }

  async #tryOut({ passphrase, ...rest }: NonNullable<ShareScheduleRequest['schedule']>): Promise<Stored> {
    const isFolder = await stat(rest.folder).then(
      (found) => found.isDirectory(),
      () => false,
    );
    if (!isFolder) throw reject('FOLDER_UNUSABLE', 'the folder does not exist on the node');
    const sealed = encodeBase64url(this.keystore.encryptAtRest('none', CONTEXT, utf8(passphrase)));
    const tried = await this.#make({ ...rest, sealed, problem: null, madeAt: null, epoch: FOUNDING_EPOCH });
    if (tried.problem !== null && tried.madeAt === null)
      throw reject('FOLDER_UNUSABLE', `cannot write a share file there: ${tried.problem}`);
    return tried;
  }

  async describe(): Promise<Pick<ShareFilesResponse, 'schedule' | 'problem'>> {
    const stored = await this.#find();
    if (stored === null) return { schedule: null, problem: null };
    const { folder, everyHours, keep, problem } = stored;
    return { schedule: { folder, everyHours, keep }, problem };
  }

  /** Writes a file if one is due. A superseded machine writes none, as they would displace the active one's. */
  async work(): Promise<void> {
    const text = await this.settings.find('share-schedule');
    if (text === null || this.federation.isSuperseded) return;
    // A guardian that has left would write again the files that it has just deleted.
    if ((await this.writer.epoch()) < ((await this.federation.find())?.current.epoch ?? FOUNDING_EPOCH)) return;
    const stored = parse(text);
    const { everyHours, madeAt, epoch } = stored;
    const { lacksParts } = this.federation;
    const isOutdated = !lacksParts && epoch < (await this.writer.epoch());
    if (!isOutdated && madeAt !== null && Math.abs(this.clock.now() - madeAt) < everyHours * HOUR_MS) return;
    // A file without the new shares does not count for the new epoch.
    const after = { ...(await this.#make(stored)), ...(lacksParts ? { epoch } : {}) };
    await this.db.write(async (tx) => {
      // An operator may have changed or removed the schedule in the meantime.
      if (!(await this.settings.remove(tx, 'share-schedule', text))) return;
      await this.settings.save(tx, 'share-schedule', JSON.stringify(after));
    });
  }

  async #find(): Promise<Stored | null> {
    const text = await this.settings.find('share-schedule');
    return text === null ? null : parse(text);
  }

  /** @returns The schedule, updated with either the error message or the time of the new file. */
  async #make(stored: Stored): Promise<Stored> {
    const { folder, keep, sealed } = stored;
    const passphrase = this.keystore.decryptTextAtRest('none', CONTEXT, decodeBase64url(sealed));
    try {
      const held = this.keystore.epochs.filter((each) => this.keystore.opensEpoch(each));
      const { header, name, bytes } = await this.writer.make(passphrase);
      const stem = name.slice(0, -SHARE_FILE_SUFFIX.length);
      const generation = header.place?.generation ?? 1;
      // Some file systems do not allow colons.
      const time = new Date(header.createdAt).toISOString().slice(0, 19).replaceAll(':', '-');
      await removePartialFilesOf(folder, (partial) => partial.startsWith(`${stem}.`));
      const to = join(folder, `${stem}.generation${generation}.${time}${SHARE_FILE_SUFFIX}`);
      await this.files.begin(to, header);
      await writeNewFile(to, bytes);
      const note = noteOf(header, to);
      await this.db.write(async (tx) => {
        await noteLatestFile(tx, note);
        await this.files.noteFile(tx, { path: to, epoch: note.epoch, oldestEpoch: Math.min(note.epoch, ...held) });
      });
      await this.#rotate(folder, stem, { generation, time }, keep);
      const problem = await this.#addOpener(folder);
      return { ...stored, problem, madeAt: header.createdAt, epoch: header.place?.epoch ?? FOUNDING_EPOCH };
    } catch (cause) {
      const fault = toStartError(cause, 'cannot write the share file');
      this.log.error({ err: fault }, 'scheduled share file failed');
      if (codeOf(cause) === 'EROFS') return { ...stored, problem: READ_ONLY };
      return { ...stored, problem: fault instanceof Error ? fault.message : 'unknown error' };
    }
  }

  /**
   * Replaces the folder's opener and specification, since those that lie there may not read the new file.
   *
   * @returns The error message, if any. The share file still counts: retries would rotate the older ones away.
   */
  async #addOpener(folder: string): Promise<string | null> {
    for (const name of Object.values(OPENER_FILES)) {
      try {
        await removePartialFilesOf(folder, (partial) => partial === name);
        await writeFileAtomically(join(folder, name), await readFile(join(this.config.openerFolder, name)));
      } catch (cause) {
        this.log.error({ err: cause }, 'cannot write the opener beside the share file');
        return `the share file was written, but ${name} could not be put beside it (${codeOf(cause)})`;
      }
    }
    return null;
  }

  /**
   * Deletes only this guardian's scheduled files, which have a time in their name. Files of a later generation are
   * kept, because this machine may not know yet that it was replaced. A former machine's newer files do not count towards `keep`.
   * Files dated after the latest go first, since a clock that was ahead named them.
   */
  async #rotate(
    folder: string,
    stem: string,
    latest: { generation: number; time: string },
    keep: number,
  ): Promise<void> {
    const own = (await readdir(folder)).flatMap((name) => {
      const found = name.startsWith(`${stem}.`) ? SCHEDULED.exec(name.slice(stem.length)) : null;
      const [of, time = ''] = [Number(found?.[1]), found?.[2]];
      return of <= latest.generation ? [{ path: join(folder, name), of, time, isAhead: time > latest.time }] : [];
    });
    const newer = await this.files.filterNewer(own.map(({ path }) => path));
    const sorted = own
      .filter(({ path }) => !newer.includes(path))
      .sort((a, b) => a.of - b.of || Number(b.isAhead) - Number(a.isAhead) || (a.time < b.time ? -1 : 1));
    await this.files.delete(sorted.slice(0, Math.max(0, sorted.length - keep)).map(({ path }) => path));
  }
}
