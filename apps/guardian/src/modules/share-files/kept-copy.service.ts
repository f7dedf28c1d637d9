import { stat } from 'node:fs/promises';
import { Injectable } from '@nestjs/common';
import type { ShareFileNote } from '@wardkeep/protocol/internal';
import { NodeConfig } from '../../platform/config/node-config.js';
import { SettingsRepository } from '../../platform/settings/settings.repository.js';
import { codeOf } from '../../platform/system-fault.js';
import { findShareFileNote } from './share-file-note.js';

const LOOK_MS = 2000;

/**
 * Finds the kept copy: the newest share file that has left the node's disk. A complete download counts. A file of the
 * `backup` command counts once it is on another file system or has been moved away. Scheduled files never count.
 */
@Injectable()
export class KeptCopyService {
  /** Shared by all callers, because each look at a dead network mount blocks one of the few I/O threads. */
  #looking: Promise<boolean> | undefined;

  constructor(
    private readonly config: NodeConfig,
    private readonly settings: SettingsRepository,
  ) {}

  async find(): Promise<ShareFileNote | null> {
    const downloaded = await findShareFileNote(this.settings, 'share-file/download');
    const written = await findShareFileNote(this.settings, 'share-file/command');
    if (typeof written?.to !== 'string') return downloaded;
    if (downloaded !== null && !isNewer(written, downloaded)) return downloaded;
    return (await this.#hasLeftDisk(written.to)) ? written : downloaded;
  }

  /** False if the file system does not answer in time. */
  #hasLeftDisk(path: string): Promise<boolean> {
    return (this.#looking ??= new Promise((resolve) => {
      const timer = setTimeout(resolve, LOOK_MS, false);
      void this.#look(path).then((hasLeft) => {
        clearTimeout(timer);
        this.#looking = undefined;
        resolve(hasLeft);
      });
    }));
  }

  async #look(path: string): Promise<boolean> {
    try {
      return (await stat(path)).dev !== (await stat(this.config.folder)).dev;
    } catch (error) {
      // A file in a folder that the node may not read can still be there.
      return codeOf(error) === 'ENOENT';
    }
  }
}

const isNewer = (a: ShareFileNote, b: ShareFileNote): boolean =>
  a.epoch === b.epoch ? a.at > b.at : a.epoch > b.epoch;
