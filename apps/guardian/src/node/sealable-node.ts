import type { RequestListener } from 'node:http';
import type { INestApplication } from '@nestjs/common';
import { NODE_API } from '@wardkeep/protocol/internal';
import type { RestoreUploadService } from '../modules/share-files/upload/restore-upload.service.js';
import { ReadinessService } from '../platform/health/readiness.service.js';
import { type KeySource, Keystore, NodeSeal, type RootKey } from '../platform/keystore/index.js';
import type { NodeResources } from '../platform/platform.module.js';
import { SettingsRepository } from '../platform/settings/settings.repository.js';
import { StartError } from '../platform/start-error.js';
import { SerialQueue } from '../platform/tasks/serial-queue.js';
import { type BuiltApp, createApp, createSealedApp } from './create-app.js';
import { ProcessSync } from './process-sync.js';
import { SharedSeal } from './shared-seal.js';

export const keysMissing = (): StartError =>
  new StartError(
    'KEYS_MISSING',
    'database holds no node: it is not the one that init created; restore it, or correct DATABASE_URL',
  );

/**
 * Routes requests to the full application while the node is unsealed, and to a minimal one while it is sealed. The two
 * are swapped within the process, and the listeners stay open.
 */
export class SealableNode extends NodeSeal {
  #keystore: Keystore;
  #served: BuiltApp | undefined;
  #listener: RequestListener = () => {
    throw new Error('node has not started');
  };
  /** Pending while the sealed application is being built. */
  #sealing: Promise<void> = Promise.resolve();
  /** Pending until the previous application has closed. Two applications of one node must never both act. */
  #ending: Promise<void> = Promise.resolve();
  /** An operator and another process can unseal it at the same moment. */
  readonly #openings = new SerialQueue();
  /** Null on SQLite, which admits only one process. */
  readonly #others: { readonly seal: SharedSeal; readonly sync: ProcessSync } | null = null;

  /** @param resources - Objects that outlive each application. */
  constructor(
    private readonly resources: Omit<NodeResources, 'keystore'>,
    private readonly source: KeySource,
    private readonly uploads: RestoreUploadService,
  ) {
    super();
    this.#keystore = this.#keystoreOf(null);
    const { database, rng, log } = resources;
    if (database.provider === 'sqlite') return;
    const seal = new SharedSeal(database, source, rng, {
      isSealed: () => this.isSealed,
      seal: () => this.seal(),
      open: (root) => this.#open(root),
    });
    this.#others = { seal, sync: new ProcessSync(new SettingsRepository(database), seal, () => this.#built, log) };
  }

  override get isSealed(): boolean {
    return this.#keystore.isSealed;
  }

  get app(): INestApplication {
    return this.#built.app;
  }

  get #built(): BuiltApp {
    if (this.#served === undefined) throw new Error('node has not started');
    return this.#served;
  }

  /** The request handler for all listeners. */
  readonly handler: RequestListener = (request, response) => {
    if (this.#others === null || request.url === NODE_API.live.path) this.#listener(request, response);
    else void this.#others.sync.catchUp().then(() => this.#listener(request, response));
  };

  /** Builds the first application: the sealed one if the root key requires unsealing. */
  async start(): Promise<void> {
    const isSealed = (await this.source.opensAtStart()) && (await this.#others?.seal.isSealedAtStart()) === true;
    const root = isSealed ? null : await this.source.findAtStart();
    await (root === null ? this.#serveSealed() : this.#open(root));
    this.#others?.sync.start();
  }

  override open(root: RootKey): Promise<void> {
    return this.#others === null ? this.#open(root) : this.#others.seal.end(root);
  }

  #open(root: RootKey): Promise<void> {
    return this.#openings.run(async () => {
      await this.#sealing;
      await this.#ending;
      const keystore = this.isSealed ? this.#keystoreOf(root) : null;
      root.wipe();
      if (keystore === null) return;
      await keystore.refresh();
      if (keystore.epochs.length === 0) throw keysMissing();
      this.#serve(await createApp({ ...this.resources, keystore }, this.#parts, this.uploads), keystore);
    });
  }

  override async sealOthers(): Promise<void> {
    await this.#others?.seal.begin();
  }

  override seal(): void {
    if (this.isSealed) return;
    this.#keystore.wipe();
    this.#served?.endStreams();
    // If this rejects, the process crashes, which also removes the keys from memory.
    const sealing = this.#serveSealed();
    this.#sealing = sealing;
    this.#listener = (request, response) => void sealing.then(() => this.#listener(request, response));
  }

  /** Fails the readiness check and closes the event streams before shutdown. */
  announceStop(): void {
    this.app.get(ReadinessService, { strict: false }).add('running', () => false);
    this.#served?.endStreams();
  }

  async stop(): Promise<void> {
    await this.#others?.sync.stop();
    await this.#sealing;
    await this.#ending;
    await this.app.close();
  }

  async #serveSealed(): Promise<void> {
    const keystore = this.#keystoreOf(null);
    this.#serve(await createSealedApp({ ...this.resources, keystore }, this.#parts), keystore);
  }

  #serve(served: BuiltApp, keystore: Keystore): void {
    const former = this.#served;
    this.#served = served;
    this.#keystore = keystore;
    this.#listener = served.app.getHttpAdapter().getInstance() as RequestListener;
    if (former !== undefined) this.#ending = this.#end(former);
  }

  async #end({ app }: BuiltApp): Promise<void> {
    try {
      await app.close();
    } catch (error) {
      this.resources.log.error({ err: error }, 'cannot close the previous application');
    }
  }

  get #parts() {
    return { source: this.source, node: this };
  }

  #keystoreOf(root: RootKey | null): Keystore {
    return new Keystore(root, this.resources.database, this.resources.rng);
  }
}
