import { readdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { Inject, Injectable } from '@nestjs/common';
import type { OldDatabase } from '@wardkeep/operator';
import { Clock } from '../../../platform/clock/clock.js';
import { NodeConfig } from '../../../platform/config/node-config.js';
import { Database } from '../../../platform/database/index.js';
import { emptySibling, listSiblings, readSiblingKeys } from '../../../platform/database/sibling-databases.js';
import { readPublicKeys } from '../../../platform/keystore/node-key.repository.js';
import { LOG, type Log } from '../../../platform/logging/logger.js';
import { codeOf } from '../../../platform/system-fault.js';
import { FederationService } from '../../membership/federation.service.js';
import { LISTING_MS } from '../scheduled-files.service.js';
import { survivalProblem } from './survival-problems.js';

/** What `replaceMovingAside` has named its folders in every release. */
const MOVED_ASIDE = /^old-database-\w{6}$/;

/**
 * Finds the databases that restores left behind, which keep the shares and keys that the node erases later. It looks for them
 * instead of keeping a list, which a restore would lose and earlier releases did not write.
 */
@Injectable()
export class OldDatabasesService {
  #siblings: { at: number; names: Promise<string[]> } | undefined;

  constructor(
    private readonly config: NodeConfig,
    private readonly db: Database,
    private readonly clock: Clock,
    private readonly federation: FederationService,
    @Inject(LOG) private readonly log: Log,
  ) {}

  /** @param isSuccessor - Whether this machine followed another. Otherwise a database with its keys may be the one that followed it. */
  async list(isSuccessor: boolean): Promise<OldDatabase[]> {
    const { folder } = this.config;
    const folders = (await readdir(folder, { withFileTypes: true }))
      .filter((entry) => entry.isDirectory() && MOVED_ASIDE.test(entry.name))
      .map(({ name }) => join(folder, name));
    return [
      ...folders.sort().map((name) => ({ provider: 'sqlite' as const, name })),
      ...(isSuccessor ? await this.#listSiblings() : []).map((name) => ({ provider: 'postgresql' as const, name })),
    ];
  }

  /** Makes the next {@link list} look again. */
  forget(): void {
    this.#siblings = undefined;
  }

  /** @throws ProblemError OLD_FILES_REMAIN. */
  async delete({ provider, name }: OldDatabase): Promise<void> {
    const { database } = this.config;
    const remains = (why: string) =>
      survivalProblem('OLD_FILES_REMAIN', `cannot delete the old database ${name}: ${why}`);
    let isGone = true;
    try {
      if (provider === 'sqlite') await rm(name, { recursive: true, force: true });
      else isGone = database.provider === 'postgresql' && (await emptySibling(database.url, name));
    } catch (error) {
      this.log.error({ err: error, name }, 'cannot delete an old database');
      throw remains(`it failed with ${codeOf(error) || 'an error that the log shows'}`);
    } finally {
      this.forget();
    }
    if (!isGone) throw remains('something is still connected to it');
  }

  #listSiblings(): Promise<string[]> {
    const at = this.clock.now();
    if (this.#siblings === undefined || Math.abs(at - this.#siblings.at) >= LISTING_MS) {
      const names = this.#findSiblings();
      this.#siblings = { at, names };
      names.catch(() => this.forget());
    }
    return this.#siblings.names;
  }

  /** Only a database with one of this guardian's keys counts: other guardians and programs may share the role. */
  async #findSiblings(): Promise<string[]> {
    const { database } = this.config;
    if (database.provider !== 'postgresql') return [];
    const membership = await this.federation.find();
    const signing = membership?.keysOfMember(this.federation.ownPosition(membership).index) ?? [];
    const own = new Set<string>([...signing, ...(await readPublicKeys(this.db))]);
    const found = [];
    for (const name of await listSiblings(database.url)) {
      try {
        if ((await readSiblingKeys(database.url, name)).some((key) => own.has(key))) found.push(name);
      } catch (error) {
        // A pooler or pg_hba.conf may admit this role to one database only.
        this.log.warn({ err: error, name }, 'cannot tell whether a database is a former one of this guardian');
      }
    }
    return found.sort();
  }
}
