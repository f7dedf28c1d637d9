import { isDeepStrictEqual } from 'node:util';
import { Injectable } from '@nestjs/common';
import type { AwaitedCopies } from '@wardkeep/operator';
import { type CopyNews, type HadCopies, type Membership, withCopyNews } from '@wardkeep/protocol/internal';
import { z } from 'zod';
import { Database, type Reads } from '../../../platform/database/index.js';
import { SettingsRepository } from '../../../platform/settings/settings.repository.js';
import { FederationService } from '../../membership/federation.service.js';

const Stored = z.object({ guardians: z.array(z.int()), isEnough: z.boolean() });

type NewsSource = (membership: Membership) => Promise<CopyNews>;

/** Knows whether t guardians have had a counted copy, as new owners need (docs/protocol/share-files.md#before-the-first-owner). */
@Injectable()
export class FirstCopiesService {
  #listen: NewsSource | undefined;
  /** Never undone, so it needs no reload. */
  #isEnough = false;

  constructor(
    private readonly db: Database,
    private readonly settings: SettingsRepository,
    private readonly federation: FederationService,
  ) {}

  /** Registers the source of the guardians' reports, which belongs to a higher layer. */
  learnFrom(source: NewsSource): void {
    this.#listen = source;
  }

  /** @returns Null if new owners are admitted, or the node is in no federation. */
  async findAwaited(): Promise<AwaitedCopies | null> {
    const membership = await this.federation.find();
    if (membership === null || membership.current.policies.trial === true) return null;
    await this.learn(membership);
    if (this.#isEnough) return null;
    const had = (await this.#read()).guardians;
    const { guardians, size } = membership.current;
    const lacking = guardians.filter(({ index }) => !had.includes(index)).map(({ name }) => name);
    return { more: size.recoverThreshold - (guardians.length - lacking.length), lacking };
  }

  /** Remembers who has a copy now, which a later report may no longer say. */
  async learn(membership: Membership): Promise<void> {
    if (this.#isEnough) return;
    let known = await this.#read();
    if (!known.isEnough && this.#listen !== undefined) {
      const news = await this.#listen(membership);
      const epochs = membership.chain.map(({ config }) => config);
      if (!isDeepStrictEqual(withCopyNews(known, epochs, news), known))
        known = await this.db.write(async (tx) => {
          const next = withCopyNews(await this.#read(tx), epochs, news);
          await this.settings.save(tx, 'had-copies', JSON.stringify(next));
          return next;
        });
    }
    this.#isEnough ||= known.isEnough;
  }

  /** Whether this guardian has had a counted copy, or knows that enough guardians have. */
  async isVouching(): Promise<boolean> {
    if (this.#isEnough) return true;
    const membership = await this.federation.find();
    if (membership === null) return false;
    const { guardians, isEnough } = await this.#read();
    return isEnough || guardians.includes(this.federation.ownPosition(membership).index);
  }

  async #read(reader: Reads = this.db): Promise<HadCopies> {
    const text = await this.settings.find('had-copies', reader);
    return text === null ? { guardians: [], isEnough: false } : Stored.parse(JSON.parse(text));
  }
}
