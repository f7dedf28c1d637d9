import type { IncomingMessage, RequestListener } from 'node:http';
import type { INestApplication } from '@nestjs/common';
import { decodeBase64url, SecretBytes } from '@wardkeep/crypto/internal';
import { ADMIN_API, type RestoreResult } from '@wardkeep/operator';
import { openShareFile } from '@wardkeep/protocol/internal';
import type { FileToRestore } from '../modules/share-files/adopt-copy.js';
import { isRestorable } from '../modules/share-files/upload/restore-choices.js';
import { RestoreUploadService, type UploadedFile } from '../modules/share-files/upload/restore-upload.service.js';
import { codeReplaced, notFresh } from '../modules/share-files/upload/upload-problems.js';
import type { FolderLock } from '../platform/config/folder-lock.js';
import type { Database } from '../platform/database/index.js';
import { readDatabase } from '../platform/database/read-older.js';
import { contextOf } from '../platform/http/request-context.js';
import { KeySource, Keystore, RootKey } from '../platform/keystore/index.js';
import { findSetupCode } from '../platform/keystore/setup-code.js';
import type { NodeResources } from '../platform/platform.module.js';
import { problem } from '../platform/problem/index.js';
import { SettingsRepository } from '../platform/settings/settings.repository.js';
import { StartError } from '../platform/start-error.js';
import { toStartError } from '../platform/system-fault.js';
import { createRestoringApp } from './create-app.js';
import { restoreFreshNode } from './restore-node.js';
import { SealableNode } from './sealable-node.js';

/**
 * Owns a node's database and applications. For a restore from an upload it closes both and opens them again
 * afterwards, as a stop and a start would, while the listeners and the folder lock stay.
 */
export class RestorableNode {
  readonly #uploads: RestoreUploadService;
  #opened: { readonly database: Database; readonly node: SealableNode } | undefined;
  /** Serves all requests while the database is closed. */
  #restoring: INestApplication | null = null;
  #isOpen = false;
  #isStopping = false;

  /**
   * @param lock - Null if another process of this guardian holds it.
   * @param openDatabase - Opens the database, ready for use with the root key in the folder.
   */
  constructor(
    private readonly resources: Omit<NodeResources, 'keystore' | 'database'>,
    private readonly lock: FolderLock | null,
    private readonly openDatabase: () => Promise<Database>,
  ) {
    this.#uploads = new RestoreUploadService((file) => this.#restore(file), resources.rng, resources.log);
  }

  get app(): INestApplication {
    return this.#restoring ?? this.#current.node.app;
  }

  /** Null during a restore, which closes it and opens another. */
  get database(): Database | null {
    return this.#restoring === null ? this.#current.database : null;
  }

  get isSealed(): boolean {
    return this.#current.node.isSealed;
  }

  /** The request handler for all listeners. */
  readonly handler: RequestListener = (request, response) => {
    // A new code needs the database. The holder of the old one could keep that closed for ever, by uploading slowly.
    if (this.#restoring !== null && replacesSetupCode(request))
      void this.#uploads.stop(codeReplaced()).then(() => this.#serve(request, response));
    else this.#serve(request, response);
  };

  readonly #serve: RequestListener = (request, response) => {
    if (this.#restoring === null) this.#current.node.handler(request, response);
    else (this.#restoring.getHttpAdapter().getInstance() as RequestListener)(request, response);
  };

  /** Opens the database and builds the first application. */
  async start(): Promise<void> {
    const { config, rng } = this.resources;
    const database = await this.openDatabase();
    const node = new SealableNode({ ...this.resources, database }, new KeySource(config, rng), this.#uploads);
    try {
      await node.start();
    } catch (error) {
      await database.close();
      throw error;
    }
    this.#opened = { database, node };
    this.#isOpen = true;
  }

  /** Fails the readiness check, closes the event streams and cancels a restore before shutdown. */
  announceStop(): void {
    this.#isStopping = true;
    this.#uploads.cancel();
    if (this.#isOpen) this.#current.node.announceStop();
  }

  async stop(): Promise<void> {
    this.#isStopping = true;
    await this.#uploads.stop();
    await this.#restoring?.close();
    await this.#close();
  }

  get #current(): { readonly database: Database; readonly node: SealableNode } {
    if (this.#opened === undefined) throw new Error('node has not started');
    return this.#opened;
  }

  async #close(): Promise<void> {
    if (!this.#isOpen) return;
    this.#isOpen = false;
    const { node, database } = this.#current;
    await node.stop();
    await database.close();
  }

  async #restore(upload: UploadedFile): Promise<RestoreResult> {
    const { lock } = this;
    if (lock === null) throw new StartError('ALREADY_RUNNING', 'another process runs in this folder: stop it first');
    // A wrong passphrase or fingerprint, or the wrong kind of file, fails here, while the node still runs.
    const file = await openUpload(upload);
    try {
      return await this.#whileClosed(() => this.#replace(lock, file, upload));
    } catch (cause) {
      throw toStartError(cause, 'cannot restore the node');
    } finally {
      file.rootKey.wipe();
    }
  }

  async #replace(
    lock: FolderLock,
    file: FileToRestore,
    { codeHash, signal, onChecked }: UploadedFile,
  ): Promise<RestoreResult> {
    const { config } = this.resources;
    // Checked again now that nothing writes: an operator may have been created, or the code replaced, since the upload started.
    await readDatabase(config.database, async (database) => {
      if (!(await isRestorable(config.folder, database))) throw notFresh();
      if ((await findSetupCode(new SettingsRepository(database)))?.hash !== codeHash) throw codeReplaced();
    });
    return restoreFreshNode(lock, config.place, file, (_, done) => {
      signal.throwIfAborted();
      onChecked(done);
    });
  }

  async #whileClosed<T>(work: () => Promise<T>): Promise<T> {
    const { node, database } = this.#current;
    if (node.isSealed) throw problem('SEALED', 'this node is sealed: an operator must unseal it first');
    // Without its key, a node with a passphrase or unseal keys would come back sealed after a failed restore.
    const root = new RootKey(node.app.get(Keystore).copyRootKey());
    try {
      const keystore = new Keystore(null, database, this.resources.rng);
      this.#restoring = await createRestoringApp({ ...this.resources, database, keystore }, this.#uploads);
      if (!this.#isStopping) node.announceStop();
      await this.#close();
      return await work();
    } finally {
      if (!this.#isOpen && !this.#isStopping) await this.#reopen(root).catch(crash);
      root.wipe();
    }
  }

  async #reopen(formerRoot: RootKey): Promise<void> {
    const { config, rng } = this.resources;
    await this.start();
    const { node } = this.#current;
    if (node.isSealed && (await new KeySource(config, rng).keeps(formerRoot))) await node.open(formerRoot);
    const restoring = this.#restoring;
    this.#restoring = null;
    await restoring?.close();
  }
}

function replacesSetupCode(request: IncomingMessage): boolean {
  const { method, path } = ADMIN_API.createSetupCode;
  return (
    contextOf(request).listener === 'console' && request.method === method && request.url?.replace(/\?$/, '') === path
  );
}

async function openUpload({ bytes, passphrase, sheet }: UploadedFile): Promise<FileToRestore> {
  if (sheet === undefined) return { ...(await openShareFile(bytes, passphrase)), sheet: null };
  const fileKey = SecretBytes.from(decodeBase64url(sheet.fileKey));
  const file = await openShareFile(bytes, { fileKey, fingerprint: sheet.fingerprint }).finally(() => fileKey.wipe());
  return { ...file, sheet: { recipient: sheet.recipient, keepsAccounts: false } };
}

/** A node that cannot open its database again ends like one that cannot start, so that its supervisor restarts it. */
function crash(cause: unknown): never {
  const error = toStartError(cause, 'node cannot start after a restore');
  process.nextTick(() => {
    throw error;
  });
  throw error;
}
