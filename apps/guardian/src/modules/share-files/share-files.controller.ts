import { Body, Controller, Req, Res } from '@nestjs/common';
import { encodeHex, sha256 } from '@wardkeep/crypto/internal';
import {
  ADMIN_API,
  type CheckDownloadRequest,
  type ShareFileNote,
  type ShareFileRequest,
  type ShareFilesResponse,
  type ShareScheduleRequest,
} from '@wardkeep/operator';
import { OPENER_FILES } from '@wardkeep/protocol/internal';
import type { Request, Response } from 'express';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { NodeConfig } from '../../platform/config/node-config.js';
import { Database } from '../../platform/database/index.js';
import { Operator, type OperatorCaller, Route, streamResponse } from '../../platform/http/index.js';
import { problem } from '../../platform/problem/index.js';
import { SettingsRepository } from '../../platform/settings/settings.repository.js';
import { BackupRepository } from '../backups/storage/backup.repository.js';
import { KeyExportService } from '../seal/key-export.service.js';
import { DownloadsService } from './downloads.service.js';
import { describeSetup } from './node-setup.js';
import { SHARE_FILE_HEADER, ShareFileWriterService } from './share-file-writer.service.js';
import {
  findShareFileNote,
  noteDownload,
  noteLatestFile,
  noteOf,
  noteShareFile,
  getSentFile,
  noteSentFile,
} from './share-file-note.js';
import { ShareScheduleWorker } from './share-schedule.worker.js';

const findInstalled = (path: string): Promise<Buffer | null> => readFile(path).catch(() => null);

async function attach(response: Response, name: string, path: string): Promise<void> {
  const content = await findInstalled(path);
  if (content === null) throw problem('NOT_FOUND', `this node was installed without ${name}`);
  response.set({ 'Content-Type': 'application/octet-stream', 'Content-Disposition': `attachment; filename="${name}"` });
  response.end(content);
}

@Controller()
export class ShareFilesController {
  /** Cached, because every admin screen requests the status that includes it. */
  #emergencyDigest: Promise<string | null> | undefined;

  constructor(
    private readonly config: NodeConfig,
    private readonly db: Database,
    private readonly settings: SettingsRepository,
    private readonly backups: BackupRepository,
    private readonly writer: ShareFileWriterService,
    private readonly downloads: DownloadsService,
    private readonly schedule: ShareScheduleWorker,
    private readonly keyExport: KeyExportService,
  ) {}

  @Route(ADMIN_API.shareFiles)
  async show(): Promise<ShareFilesResponse> {
    const note = await findShareFileNote(this.settings);
    const epoch = await this.writer.epoch();
    const last = note && { at: note.at, to: note.to, isOutdated: note.epoch < epoch };
    const since = await this.backups.countCommitted(this.db, last?.at);
    const copy = await findShareFileNote(this.settings, 'share-file/download');
    const kept = copy && {
      at: copy.at,
      isOutdated: copy.epoch < epoch,
      since: await this.backups.countCommitted(this.db, copy.at),
    };
    const emergencyDigest = await (this.#emergencyDigest ??= this.#digestPage());
    return {
      last,
      since,
      kept,
      ...(await this.downloads.show()),
      ...(await this.schedule.describe()),
      setup: describeSetup(this.config),
      emergencyDigest,
    };
  }

  /** Downloads the offline page that opens backups from share files. It is identical on all nodes of one release. */
  @Route(ADMIN_API.emergencyPage)
  async emergencyPage(@Res() response: Response): Promise<void> {
    await attach(response, 'wardkeep-emergency.html', this.config.emergencyPage);
  }

  @Route(ADMIN_API.opener)
  async opener(@Res() response: Response): Promise<void> {
    await attach(response, OPENER_FILES.opener, join(this.config.openerFolder, OPENER_FILES.opener));
  }

  @Route(ADMIN_API.openingSpecification)
  async specification(@Res() response: Response): Promise<void> {
    await attach(response, OPENER_FILES.specification, join(this.config.openerFolder, OPENER_FILES.specification));
  }

  /** Streams a new share file, with backpressure. */
  @Route(ADMIN_API.makeShareFile)
  async make(
    @Operator() operator: OperatorCaller,
    @Body() body: ShareFileRequest,
    @Req() request: Request,
    @Res() response: Response,
  ): Promise<void> {
    await this.keyExport.authorize(operator, body, request);
    const { passphrase, downloadId } = body;
    const { header, name, bytes } = await (downloadId === undefined ? this.writer : this.downloads).make(passphrase);
    response.set({
      'Content-Type': 'application/octet-stream',
      'Content-Disposition': `attachment; filename*=UTF-8''${encodeURIComponent(name)}`,
      [SHARE_FILE_HEADER]: encodeURIComponent(JSON.stringify({ header, name })),
    });
    if (!(await streamResponse(response, bytes))) return;
    // The console is on this machine, so its file is no download. The `backup` command reports where it saved the file.
    const record = operator.via === 'console' ? noteLatestFile : noteDownload;
    const note = noteOf(header, null);
    // Recorded before the response ends, so that a client with the complete file also sees the updated status.
    await this.db.write((tx) => (downloadId === undefined ? record(tx, note) : noteSentFile(tx, { downloadId, note })));
    response.end();
  }

  @Route(ADMIN_API.confirmShareFile)
  async confirm(@Body() { downloadId }: { readonly downloadId: string }): Promise<void> {
    const note = await getSentFile(this.settings, downloadId);
    await this.db.write((tx) => noteDownload(tx, note));
  }

  @Route(ADMIN_API.checkDownload)
  check(@Operator() operator: OperatorCaller, @Body() body: CheckDownloadRequest): Promise<void> {
    return this.downloads.check(operator, body);
  }

  @Route(ADMIN_API.withdrawDownload)
  withdraw(@Operator() operator: OperatorCaller): Promise<void> {
    return this.downloads.withdraw(operator);
  }

  /** Records a file that the `backup` command wrote. Only the node may write to its SQLite database. */
  @Route(ADMIN_API.recordShareFile)
  async note(@Body() note: ShareFileNote): Promise<void> {
    await this.db.write((tx) => noteShareFile(tx, note));
  }

  @Route(ADMIN_API.scheduleShareFiles)
  async set(@Operator() operator: OperatorCaller, @Body() request: ShareScheduleRequest): Promise<ShareFilesResponse> {
    await this.schedule.set(operator, request);
    return this.show();
  }

  async #digestPage(): Promise<string | null> {
    const page = await findInstalled(this.config.emergencyPage);
    return page === null ? null : encodeHex(sha256(page));
  }
}
