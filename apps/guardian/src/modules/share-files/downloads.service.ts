import { Injectable } from '@nestjs/common';
import { encodeHex, sha256 } from '@wardkeep/crypto/internal';
import type { CheckedDownload, ShareFileNote } from '@wardkeep/operator';
import { type CopiesReport, type DownloadDigests, runningDownloadDigests } from '@wardkeep/protocol/internal';
import { z } from 'zod';
import { AuditRepository } from '../../platform/audit/audit.repository.js';
import { Clock } from '../../platform/clock/clock.js';
import { Database, type Reads, type Tx } from '../../platform/database/index.js';
import type { OperatorCaller } from '../../platform/http/index.js';
import { SettingsRepository } from '../../platform/settings/settings.repository.js';
import { FederationService } from '../membership/federation.service.js';
import { forgetDownload, noteDownload } from './share-file-note.js';
import { shareFileProblem } from './share-file-problems.js';
import { type NewShareFile, ShareFileWriterService } from './share-file-writer.service.js';
import { CoverageService } from './survival/coverage.service.js';

/** How many downloads can still be shown, besides the one that counts. */
const REMEMBERED = 8;
/** A full USB stick leaves an empty file. */
const EMPTY_DIGEST = encodeHex(sha256());

const Download = z.object({
  digest: z.string(),
  startDigest: z.string(),
  epoch: z.int(),
  /** Time of the snapshot. */
  at: z.int(),
  /** What `CoverageService` recorded before the snapshot. */
  mark: z.string().nullable(),
  /** When it was last shown. Only the one that counts has this. */
  checkedAt: z.int().nullable(),
});
type Download = z.infer<typeof Download>;

const isCounted = (download: Download): download is Download & { checkedAt: number } => download.checkedAt !== null;
const noteOf = ({ at, epoch }: Download): ShareFileNote => ({ at, to: null, epoch });
const nameOf = ({ at }: Download): string => `made at ${new Date(at).toISOString()}`;

/**
 * Decides which download counts as a copy: the one that the guardian has last shown to the page again, whole. Only one
 * counts, because downloads of an epoch have the same name, so saving a new one often overwrites the last.
 */
@Injectable()
export class DownloadsService {
  readonly #listeners: (() => void)[] = [];

  constructor(
    private readonly db: Database,
    private readonly clock: Clock,
    private readonly settings: SettingsRepository,
    private readonly audit: AuditRepository,
    private readonly federation: FederationService,
    private readonly writer: ShareFileWriterService,
    private readonly coverage: CoverageService,
  ) {}

  /** Makes a share file, and remembers its digests once it has been read to the end. */
  async make(passphrase: string | null): Promise<NewShareFile> {
    const mark = await this.coverage.mark();
    const file = await this.writer.make(passphrase);
    const { place, createdAt: at } = file.header;
    // A file from before the node joined a federation holds no share.
    if (place === null) return file;
    return { ...file, bytes: this.#remember(file.bytes, { epoch: place.epoch, at, mark, checkedAt: null }) };
  }

  /**
   * Counts the download with these digests. A damaged one withdraws the one that counts, which it may have overwritten.
   *
   * @throws ProblemError DOWNLOAD_UNKNOWN, DOWNLOAD_DAMAGED, DOWNLOAD_OUTDATED.
   */
  async check(operator: OperatorCaller, { digest, startDigest }: DownloadDigests): Promise<void> {
    const epoch = await this.#findEpoch();
    const isWhole = await this.db.write(async (tx) => {
      const all = await this.list(tx);
      const shown = all.find((each) => each.digest === digest) ?? all.find((each) => each.startDigest === startDigest);
      if (shown === undefined && digest !== EMPTY_DIGEST)
        throw shareFileProblem('DOWNLOAD_UNKNOWN', 'the file is none of the last downloads from this machine');
      if (shown !== undefined && shown.epoch !== epoch)
        throw shareFileProblem('DOWNLOAD_OUTDATED', 'the file predates a reshare: download a new one');
      if (shown?.digest !== digest) {
        await this.#withdraw(tx, operator, 'a damaged file was shown');
        return false;
      }
      const checkedAt = this.clock.now();
      await this.#save(
        tx,
        all.map((each) => ({ ...each, checkedAt: each === shown ? checkedAt : null })),
      );
      await noteDownload(tx, noteOf(shown));
      await this.audit.record(tx, operator, 'node.download-checked', nameOf(shown));
      return true;
    });
    if (!isWhole) throw shareFileProblem('DOWNLOAD_DAMAGED', 'the file is cut short or altered: download a new one');
  }

  /** The guardian has lost the file or its passphrase, or no longer keeps it in another building. */
  withdraw(operator: OperatorCaller): Promise<void> {
    return this.db.write((tx) => this.#withdraw(tx, operator, 'given up'));
  }

  /** A download from before a reshare covers no date: its guardian is told to destroy it, and the node cannot see when. */
  async findReported(): Promise<NonNullable<CopiesReport['download']> | null> {
    const counted = (await this.list()).find(isCounted);
    if (counted === undefined) return null;
    const { epoch, at, checkedAt } = counted;
    const [dated] = await this.coverage.date(epoch === (await this.#findEpoch()) ? [counted] : []);
    return { epoch, at, from: null, upTo: null, ...dated, checkedAt };
  }

  async show(): Promise<{ checked: CheckedDownload | null; uncheckedAt: number | null }> {
    const epoch = await this.#findEpoch();
    const [newest] = await this.list();
    const uncheckedAt = newest?.epoch === epoch && !isCounted(newest) ? newest.at : null;
    const reported = await this.findReported();
    if (reported === null) return { checked: null, uncheckedAt };
    const { at, checkedAt, upTo } = reported;
    return { checked: { at, checkedAt, upTo, isOutdated: reported.epoch !== epoch }, uncheckedAt };
  }

  /** The downloads that can be shown, the newest first. */
  async list(reader: Reads = this.db): Promise<Download[]> {
    return z.array(Download).parse(JSON.parse((await this.settings.find('share-file/digests', reader)) ?? '[]'));
  }

  /** Calls a listener after this process has recorded, counted or withdrawn a download. */
  onChanged(listener: () => void): void {
    this.#listeners.push(listener);
  }

  async *#remember(
    bytes: AsyncIterable<Uint8Array>,
    about: Omit<Download, keyof DownloadDigests>,
  ): AsyncGenerator<Uint8Array> {
    const digests = runningDownloadDigests();
    for await (const piece of bytes) {
      digests.update(piece);
      yield piece;
    }
    const download = { ...about, ...digests.finish() };
    await this.db.write(async (tx) => {
      const kept = [download, ...(await this.list(tx))].filter((each, at) => at < REMEMBERED || isCounted(each));
      await this.#save(tx, kept);
    });
  }

  async #withdraw(tx: Tx, operator: OperatorCaller, why: string): Promise<void> {
    const all = await this.list(tx);
    const counted = all.find(isCounted);
    if (counted === undefined) return;
    const uncounted = all.map((each) => ({ ...each, checkedAt: null }));
    await this.#save(tx, uncounted);
    await forgetDownload(this.settings, tx, noteOf(counted));
    await this.audit.record(tx, operator, 'node.download-withdrawn', `${nameOf(counted)}, ${why}`);
  }

  async #save(tx: Tx, downloads: readonly Download[]): Promise<void> {
    await this.settings.save(tx, 'share-file/digests', JSON.stringify(downloads));
    for (const listener of this.#listeners) tx.afterCommit(listener);
  }

  async #findEpoch(): Promise<number | null> {
    return (await this.federation.find())?.current.epoch ?? null;
  }
}
