import { readFile } from 'node:fs/promises';
import { Injectable } from '@nestjs/common';
import { encodeHex, utf8 } from '@wardkeep/crypto/internal';
import { describeStorage, storageView, type StorageView } from '@wardkeep/operator';
import type { CopyChange } from '@wardkeep/protocol/internal';
import { AuditRepository } from '../../../platform/audit/audit.repository.js';
import { Clock } from '../../../platform/clock/clock.js';
import { NodeConfig } from '../../../platform/config/node-config.js';
import { Database, type Tx } from '../../../platform/database/index.js';
import type { OperatorCaller } from '../../../platform/http/index.js';
import { Keystore } from '../../../platform/keystore/keystore.js';
import { codeOf } from '../../../platform/system-fault.js';
import { OperatorMailService } from '../../notifications/mail/operator-mail.service.js';
import { CopiesRepository, type CopiesState } from './copies.repository.js';
import { listDoubtsAfter } from './evidence.js';
import { isLocalRemote } from './local-remote.js';
import type { Destination } from './storage.client.js';

/** rclone rewrites these lines of its configuration by itself. */
const RENEWED_LINE = /^\w*(token|session)\w*=/;

/** Empty for other storage. An unreadable file gives its error code, and rclone then reports the failure. */
export const readConfig = async (destination: Destination): Promise<string> =>
  destination.kind === 'remote' ? readFile(destination.configFile, 'utf8').catch(codeOf) : '';

/** Whether the storage is a folder of this machine. Only the guardian knows whether that would burn with the node. */
export async function isLocal(destination: Destination): Promise<boolean> {
  if (destination.kind !== 'remote') return destination.kind === 'disk';
  return isLocalRemote(destination.path, await readConfig(destination));
}

export const viewOf = (destination: Destination): StorageView =>
  'path' in destination ? { kind: 'node-file', path: destination.path } : storageView.parse(destination);

interface Change {
  readonly destination: Destination | null;
  readonly storageId: string | null;
  readonly isNewSheet: boolean;
  /** See {@link isLocal}. */
  readonly isFolder?: boolean;
  /** Whether the form differs from the stored one. */
  readonly isNewForm?: boolean;
}

const AUDITED: Readonly<Record<CopyChange, readonly string[]>> = {
  setup: ['node.storage', 'node.rescue-sheet'],
  sheet: ['node.rescue-sheet'],
  storage: ['node.storage'],
  login: ['node.storage-login'],
  stop: ['node.copies-stopped'],
};

/** Empty if the same storage and credentials were entered again. */
function kindsOf({ destination, isNewSheet, isNewForm = false }: Change, isMoved: boolean): CopyChange[] {
  if (destination === null) return ['stop'];
  if (isMoved) return [isNewSheet ? 'setup' : 'storage'];
  return [...(isNewForm ? (['login'] as const) : []), ...(isNewSheet ? (['sheet'] as const) : [])];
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
    const text = await readConfig(destination);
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
    const change = {
      destination,
      storageId,
      isNewSheet: false,
      isFolder: destination !== null && (await isLocal(destination)),
    };
    await this.db.write(async (tx) => {
      if ((await this.copies.getState(tx)).revision !== state.revision) return;
      await this.recordChange(tx, { name: 'node.json', via: 'console' }, change);
    });
    return true;
  }

  /** Audits and announces a change, stops counting the copies that it outdates, and requests a new one. */
  async recordChange(tx: Tx, by: Pick<OperatorCaller, 'name' | 'via'>, change: Change): Promise<void> {
    const { destination, storageId, isNewSheet, isFolder = false } = change;
    const isMoved = storageId !== (await this.copies.getState(tx)).storageId;
    const kinds = kindsOf(change, isMoved);
    const at = this.clock.now();
    await this.copies.update(tx, (state) => ({
      ...(isNewSheet ? { copies: [], missing: [] } : {}),
      ...(isMoved ? { copies: [], missing: [], files: [], checkedAt: null, unfinished: null } : {}),
      ...(isMoved ? { otherFiles: [], vanished: null, building: isFolder ? 'unanswered' : 'assumed' } : {}),
      doubts: listDoubtsAfter(state, { sheet: isNewSheet, storage: isMoved }),
      revision: state.revision + 1,
      changedAt: kinds.some((kind) => kind !== 'stop') ? at : state.changedAt,
      changes: [...state.changes.filter(({ kind }) => !kinds.includes(kind)), ...kinds.map((kind) => ({ kind, at }))],
      storageId,
      requests: 1,
      problem: null,
    }));
    const place = destination === null ? 'off' : describeStorage(viewOf(destination));
    for (const kind of kinds) {
      for (const action of AUDITED[kind]) await this.audit.record(tx, by, action, place);
      await this.operators.notify(tx, `copies-${kind}`);
    }
  }
}
