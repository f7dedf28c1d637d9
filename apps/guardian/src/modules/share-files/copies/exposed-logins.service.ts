import { Inject, Injectable } from '@nestjs/common';
import { decodeBase64url, encodeBase64url, utf8 } from '@wardkeep/crypto/internal';
import { type CopiesResponse, describeStorage, storageForm } from '@wardkeep/operator';
import { z } from 'zod';
import { Clock } from '../../../platform/clock/clock.js';
import { NodeConfig } from '../../../platform/config/node-config.js';
import { Database, type Reads, type Tx } from '../../../platform/database/index.js';
import { Keystore } from '../../../platform/keystore/keystore.js';
import { LOG, type Log } from '../../../platform/logging/logger.js';
import { SettingsRepository } from '../../../platform/settings/settings.repository.js';
import { codeOf } from '../../../platform/system-fault.js';
import type { Sheet } from './copies.repository.js';
import { CopyInventoryService } from './copy-inventory.service.js';
import { DestinationService, isLocal, readConfig, viewOf } from './destination.service.js';
import { afterTry, ExposedLogin, isDue, namesKeyFile, type Verdict } from './exposed-login.js';
import { withSpooled } from './spool.js';
import { type Destination, StorageClient } from './storage.client.js';
import { within } from './storage.js';

const CONTEXT = 'settings/copies/exposed-logins';
/** The next copy waits for this. */
const TRY_MS = 45_000;

const Login = z.union([storageForm, z.object({ kind: z.literal('remote'), path: z.string(), config: z.string() })]);
type Login = z.infer<typeof Login>;

const Exposure = z.object({
  /** The last reshare for theft whose login was noted. */
  epoch: z.int().default(0),
  logins: z.array(ExposedLogin).default([]),
});
type Exposure = z.infer<typeof Exposure>;

/** Keeps the storage's credentials from the time of a theft, and tries them until the storage refuses them. */
@Injectable()
export class ExposedLoginsService {
  constructor(
    private readonly config: NodeConfig,
    private readonly db: Database,
    private readonly settings: SettingsRepository,
    private readonly keystore: Keystore,
    private readonly destinations: DestinationService,
    private readonly inventory: CopyInventoryService,
    private readonly client: StorageClient,
    private readonly clock: Clock,
    @Inject(LOG) private readonly log: Log,
  ) {}

  /** The logins that the storage is not known to refuse. */
  async list(): Promise<CopiesResponse['exposedLogins']> {
    const { logins } = await this.#read();
    return logins.filter(({ refusedAt }) => refusedAt === null).map(({ storage, workedAt }) => ({ storage, workedAt }));
  }

  /** Keeps the present login, once for each theft that this sheet predates. Call it before either is replaced. */
  async note(sheet: Sheet): Promise<void> {
    const epoch = await this.inventory.findTheftAfter(sheet);
    if (epoch === null || epoch <= (await this.#read()).epoch) return;
    const destination = await this.destinations.find();
    const login = destination && (await this.#keep(destination));
    await this.#update((before) => {
      if (epoch <= before.epoch) return before;
      return { epoch, logins: login === null ? before.logins : [...before.logins, login] };
    });
  }

  /** Tries each login daily, and whenever the guardian has asked for a copy. */
  async tryDue({ isAsked }: { readonly isAsked: boolean }, signal: AbortSignal): Promise<void> {
    const due = (await this.#read()).logins.filter((login) => isAsked || isDue(login, this.clock.now()));
    for (const { sealed } of due) {
      const verdict = await this.#try(sealed, signal);
      await this.#update(({ epoch, logins }) => ({
        epoch,
        logins: logins.flatMap((each) =>
          each.sealed === sealed ? (afterTry(each, verdict, this.clock.now()) ?? []) : each,
        ),
      }));
    }
  }

  async forget(tx: Tx): Promise<void> {
    await this.settings.remove(tx, 'copies/exposed-logins');
  }

  /** @returns Null if the storage has no credentials that the node could try later. */
  async #keep(destination: Destination): Promise<ExposedLogin | null> {
    const config = await readConfig(destination);
    if (destination.kind === 'disk' || (await isLocal(destination)) || namesKeyFile(config)) return null;
    const login: Login =
      destination.kind === 'remote' ? { kind: 'remote', path: destination.path, config } : destination;
    return {
      sealed: encodeBase64url(this.keystore.encryptAtRest('none', CONTEXT, utf8(JSON.stringify(login)))),
      storage: describeStorage(viewOf(destination)),
      notedAt: this.clock.now(),
      triedAt: null,
      workedAt: null,
      refusedAt: null,
    };
  }

  async #try(sealed: string, signal: AbortSignal): Promise<Verdict> {
    const login = Login.parse(JSON.parse(this.keystore.decryptTextAtRest('none', CONTEXT, decodeBase64url(sealed))));
    const list = (destination: Destination) =>
      within(TRY_MS, signal, (limited) => this.client.open(destination).list(limited));
    try {
      const files = await (login.kind === 'remote'
        ? withSpooled(this.config, [utf8(login.config)], signal, (configFile) =>
            list({ kind: 'remote', path: login.path, configFile }),
          )
        : list(login));
      // An empty listing may be a proxy's 404.
      return files.length > 0 ? 'works' : 'unknown';
    } catch (error) {
      signal.throwIfAborted();
      if (['STORAGE_REFUSED', 'STORAGE_GRANT_EXPIRED'].includes(codeOf(error))) return 'refused';
      this.log.warn({ err: error }, "cannot tell whether the storage's credentials from before a theft still work");
      return 'unknown';
    }
  }

  async #read(reader: Reads = this.db): Promise<Exposure> {
    return Exposure.parse(JSON.parse((await this.settings.find('copies/exposed-logins', reader)) ?? '{}'));
  }

  #update(change: (before: Exposure) => Exposure): Promise<void> {
    return this.db.write(async (tx) => {
      await this.settings.save(tx, 'copies/exposed-logins', JSON.stringify(change(await this.#read(tx))));
    });
  }
}
