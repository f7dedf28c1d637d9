// One guardian of a test federation, built from the real modules on a real database. The other guardians exist only as
// keys.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { ModuleMetadata } from '@nestjs/common';
import { ExpressAdapter } from '@nestjs/platform-express';
import { Test } from '@nestjs/testing';
import { type Rng, SecretBytes, sha256, systemRng, utf8 } from '@wardkeep/crypto/internal';
import { guardianAt, type TestFederation } from '@wardkeep/testing';
import express from 'express';
import { pino } from 'pino';
import { KemKeyRepository } from '../modules/membership/kem-key.repository.js';
import { MembershipModule } from '../modules/membership/membership.module.js';
import { PeerStatusService } from '../modules/peers/peer-status.service.js';
import { ReadinessGuardService } from '../modules/peers/readiness-guard.service.js';
import { PeerClient } from '../modules/peers/peer.client.js';
import { PeersModule } from '../modules/peers/peers.module.js';
import { LogModule } from '../modules/log/log.module.js';
import { StatementsModule } from '../modules/statements/statements.module.js';
import { AppHomeModule } from '../modules/federation/app-home/app-home.module.js';
import { WindingDownModule } from '../modules/federation/winding-down/winding-down.module.js';
import { NodeConfig, NodeFile } from '../platform/config/node-config.js';
import type { Database } from '../platform/database/index.js';
import { DiskCapacityService } from '../platform/health/disk-capacity.service.js';
import { ConnectionLimits } from '../platform/http/connection-limits.js';
import { HttpModule } from '../platform/http/http.module.js';
import { Listeners, type Ports } from '../platform/http/listeners.js';
import { RequestQueue } from '../platform/http/request-queue.js';
import { Keystore } from '../platform/keystore/keystore.js';
import { RootKey } from '../platform/keystore/root-key.js';
import { PlatformModule } from '../platform/platform.module.js';
import { defineProblems, problem } from '../platform/problem/index.js';
import { rememberCopies } from './had-copies.js';
import { insertRow } from './tables.js';
import type { FakeClock } from './fake-clock.js';

/** Index of the node under test; it stays in every epoch. */
export const OWN_INDEX = 1;

const NODE_FILE = {
  name: 'Test',
  publicUrl: 'http://127.0.0.1:1',
  public: { host: '127.0.0.1', port: 0 },
  admin: { host: '127.0.0.1', port: 0 },
};

const refuse = defineProblems<'NOT_ACTING'>({ NOT_ACTING: 503 });

/** Fakes a peer's response to a POST. Throws to reject the request or to be unreachable. */
type PeerAnswers = (index: number, path: string, content: unknown) => Promise<unknown>;

/** Peers that return empty quorum reads, hold every version, and are down for every other request. */
export const emptyPeers: PeerAnswers = async (_, path, content) => {
  if (path === '/peer/v1/holdings') {
    const { manifestIds } = content as { manifestIds: string[] };
    return { committed: manifestIds, intact: manifestIds };
  }
  if (path === '/peer/v1/bearing') return { statements: [], next: 0, end: true };
  if (path === '/peer/v1/sent-mail') return { canSend: false, sentAt: null };
  throw new Error('peer is down');
};

/** A random generator that makes the keystore generate the test guardian's known keys, then returns random bytes. */
class PlayedKeys implements Rng {
  readonly #seeds: Uint8Array[] = [];

  bytes(length: number) {
    const seed = this.#seeds[0]?.length === length ? this.#seeds.shift() : undefined;
    return Uint8Array.from(seed ?? systemRng.bytes(length));
  }

  async keep(db: Database, keystore: Keystore, federation: TestFederation): Promise<void> {
    const { signing, sealing, kem, reshareKem } = guardianAt(federation, OWN_INDEX);
    const seedOf = (pair: { seed(): SecretBytes }): Uint8Array => pair.seed().reveal();
    const storageKey = systemRng.bytes(32);
    // In the order of `createEpochKeys`. A test card has one X25519 key for sealing and for the reshare.
    this.#seeds.push(...[signing, sealing, sealing].map(seedOf), storageKey, ...[kem, reshareKem].map(seedOf));
    await db.write(async (tx) => {
      await keystore.createEpochKeys(tx, federation.config.epoch, federation.now);
      for (const { kemKeys } of federation.guardians) await new KemKeyRepository(db).save(tx, kemKeys);
    });
    await keystore.refresh();
  }
}

/** Options of {@link startNodeUnderTest}. */
export interface NodeChoices {
  /** Modules of the flow that is tested. */
  readonly imports: NonNullable<ModuleMetadata['imports']>;
  /** Whether the node is ready. By default it always is. */
  readonly gate?: { readonly isOpen: boolean };
}

/** Stores guardian 1 of a federation, with its keys of all epochs so far, in an empty database. */
export async function foundNode(db: Database, federation: TestFederation): Promise<void> {
  const rng = new PlayedKeys();
  const keystore = keystoreOf(db, rng);
  for (let each: TestFederation | null = federation; each !== null; each = each.former)
    await rng.keep(db, keystore, each);
  await rememberCopies(db);
  await db.write(async (tx) => {
    for (const { config, certificate } of federation.membership.chain) {
      const proof = certificate === null ? null : JSON.stringify(certificate.proof);
      const row = { config_id: config.id, epoch: config.epoch, text: config.statement.text, certificate: proof };
      const times = { proposed_at: federation.now, sealed_at: federation.now };
      await insertRow(tx, 'federation_configs', { ...row, ...times, status: 'sealed' });
    }
  });
}

/** Starts the node of a database, with fake disk capacity, peers and readiness. */
export async function startNodeUnderTest(db: Database, clock: FakeClock, { imports, gate }: NodeChoices) {
  const rng = new PlayedKeys();
  const keystore = keystoreOf(db, rng);
  await keystore.refresh();
  const folder = mkdtempSync(join(tmpdir(), 'wardkeep-node-'));
  const config = new NodeConfig(NodeFile.parse(NODE_FILE), { folder });
  const disk = { isFull: false };
  const peers: { answer: PeerAnswers } = { answer: emptyPeers };
  const connections = new ConnectionLimits(config);
  const log = pino({ level: 'silent' });
  const resources = { config, database: db, keystore, connections, clock, rng: systemRng, log };
  const core = [
    HttpModule,
    StatementsModule,
    LogModule,
    MembershipModule,
    WindingDownModule,
    AppHomeModule,
    PeersModule,
  ];
  const module = await Test.createTestingModule({ imports: [PlatformModule.with(resources), ...core, ...imports] })
    .overrideProvider(DiskCapacityService)
    .useValue({
      assertCapacity: async () => {
        if (disk.isFull) throw problem('DISK_FULL', 'the guardian has no room for new work');
      },
    })
    .overrideProvider(ReadinessGuardService)
    .useValue({
      get isReady() {
        return gate?.isOpen !== false;
      },
      ensure: async () => {
        if (gate?.isOpen === false) throw refuse('NOT_ACTING', 'not acting');
      },
      // There is no peer to pull from.
      onPullRequested: () => undefined,
    })
    .overrideProvider(PeerClient)
    .useValue(
      Object.assign(Object.create(PeerClient.prototype) as PeerClient, {
        post: (index: number, path: string, content: unknown) => peers.answer(index, path, content),
      }),
    )
    .compile();
  // The fake peers share the fake clock.
  module.get(PeerStatusService).agreesWith = () => true;
  const server = express();
  // Lets tests set the client address.
  server.set('trust proxy', 1);
  // eslint-disable-next-line @typescript-eslint/no-unsafe-class-instance-assignment -- Nest takes options as a plain object
  const app = module.createNestApplication(new ExpressAdapter(server), { bodyParser: false, logger: false });
  await app.init();
  const listeners = new Listeners(config, server, connections, new RequestQueue());
  return {
    keystore,
    disk,
    peers,
    /** @returns a provider of its application */
    get: <T>(type: abstract new (...values: never[]) => T): T => app.get<T>(type, { strict: false }),
    /** Opens the listeners. */
    listen: (): Promise<Ports> => listeners.open(false),
    /** Stores the test guardian's keys of another epoch. */
    keepKeys: (federation: TestFederation) => rng.keep(db, keystore, federation),
    stop: async (): Promise<void> => {
      await listeners.close();
      await app.close();
      rmSync(folder, { recursive: true, force: true });
    },
  };
}

const keystoreOf = (db: Database, rng: Rng): Keystore =>
  new Keystore(new RootKey(SecretBytes.from(sha256(utf8('root key')))), db, rng);
