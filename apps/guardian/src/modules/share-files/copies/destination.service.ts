import { readFile } from 'node:fs/promises';
import { Injectable } from '@nestjs/common';
import { encodeHex, utf8 } from '@wardkeep/crypto/internal';
import { describeStorage, storageView, type StorageView } from '@wardkeep/protocol/internal';
import { AuditRepository } from '../../../platform/audit/audit.repository.js';
import { Clock } from '../../../platform/clock/clock.js';
import { NodeConfig } from '../../../platform/config/node-config.js';
import { Database, type Tx } from '../../../platform/database/index.js';
import type { OperatorCaller } from '../../../platform/http/index.js';
import { Keystore } from '../../../platform/keystore/keystore.js';
import { codeOf } from '../../../platform/system-fault.js';
import { OperatorMailService } from '../../notifications/mail/operator-mail.service.js';
import { CopiesRepository, type CopiesState } from './copies.repository.js';
import type { Destination } from './storage.client.js';

/** rclone rewrites these lines of its configuration by itself. */
const RENEWED_LINE = /^\w*(token|session)\w*=/;

export const viewOf = (destination: Destination): StorageView =>
  'path' in destination ? { kind: 'node-file', path: destination.path } : storageView.parse(destination);

interface Change {
  readonly destination: Destination | null;
  readonly storageId: string | null;
  readonly isNewSheet: boolean;
}

/** Knows where copies go, and records every change of that or of the sheet. */
@Injectable()
export class DestinationService {
  constructor(
    private readonly config: NodeConfig,
    private readonly db: Database,
    private readonly keystore: Keystore,
    private readonly copies: CopiesRepository,
    private readonly audit: AuditRepository,
    private readonly operators: OperatorMailService,
    private readonly clock: Clock,
  ) {}

  get isInNodeFile(): boolean {
    return this.config.file.copies !== undefined;
  }

  async find(): Promise<Destination | null> {
    const { folder, remote, configFile = 'rclone.conf' } = this.config.file.copies ?? {};
    if (folder !== undefined) return { kind: 'disk', path: folder };
    if (remote !== undefined) return { kind: 'remote', path: remote, configFile: this.config.resolve(configFile) };
    return this.copies.findForm();
  }

  /** A form keeps its id when only its credentials change. A remote's id covers its configuration file. */
  async idOf(destination: Destination): Promise<string> {
    // An unreadable file is a change too. rclone then reports the failure.
    const text = destination.kind === 'remote' ? await readFile(destination.configFile, 'utf8').catch(codeOf) : '';
    const lines = text.split('\n').map((line) => line.replaceAll(/\s/g, ''));
    const settings = lines.filter((line) => line !== '' && !RENEWED_LINE.test(line));
    const place = JSON.stringify(['copies/storage', describeStorage(viewOf(destination)), settings]);
    return encodeHex(this.keystore.lookupHmac(utf8(place)));
  }

  /**
   * Records an edit of `node.json`, which passes through no route.
   *
   * @param state - Read before `destination`.
   * @returns Whether the state belongs to another destination, and must be read again.
   */
  async noticeEdit(state: CopiesState, destination: Destination | null): Promise<boolean> {
    const storageId = destination && (await this.idOf(destination));
    if (storageId === state.storageId) return false;
    await this.db.write(async (tx) => {
      if ((await this.copies.getState(tx)).revision !== state.revision) return;
      await this.recordChange(tx, { name: 'node.json', via: 'console' }, { destination, storageId, isNewSheet: false });
    });
    return true;
  }

  /** Audits and announces a change, stops counting the copies that it outdates, and requests a new one. */
  async recordChange(tx: Tx, by: Pick<OperatorCaller, 'name' | 'via'>, change: Change): Promise<void> {
    const { destination, storageId, isNewSheet } = change;
    await this.copies.update(tx, (state) => ({
      ...(isNewSheet ? { copies: [] } : {}),
      ...(storageId === state.storageId ? {} : { copies: [], files: [], checkedAt: null, unfinished: null }),
      revision: state.revision + 1,
      changedAt: this.clock.now(),
      storageId,
      requests: 1,
      problem: null,
    }));
    const place = destination === null ? 'off' : describeStorage(viewOf(destination));
    await this.audit.record(tx, by, isNewSheet ? 'node.rescue-sheet' : 'node.storage', place);
    await this.operators.notify(tx, 'copies');
  }
}
