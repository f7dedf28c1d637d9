import { Injectable } from '@nestjs/common';
import { encodeBase64url } from '@wardkeep/crypto/internal';
import { Clock } from '../clock/clock.js';
import {
  countRows,
  Database,
  insertIfAbsent,
  kysely,
  type NewRow,
  precompile,
  type Reads,
  type Tx,
} from '../database/index.js';

const DAY_MS = 86_400_000;
/** Interval between deletions of expired nonces. */
const SWEEP_MS = 60_000;
/** Nonces that a process keeps in memory before it falls back to the database. */
const MAX_IN_MEMORY = 20_000;

const insertNonce = precompile((row: NewRow<'nonces'>) => insertIfAbsent('nonces', row));

/** Single-use request nonces, shared by all processes of this guardian and kept across restarts. */
@Injectable()
export class NonceRepository {
  #sweptAt = Number.NEGATIVE_INFINITY;
  /** Expiry time by nonce. */
  readonly #remembered = new Map<string, number>();

  constructor(
    private readonly db: Database,
    private readonly clock: Clock,
  ) {}

  /**
   * Consumes a nonce.
   *
   * @param purpose - Its namespace, for example `peer/3`.
   * @param expiresAt - When its request would be rejected as too old anyway, in Unix milliseconds.
   * @returns Whether it was fresh.
   */
  async use(purpose: string, value: Uint8Array, expiresAt: number): Promise<boolean> {
    const now = this.clock.now();
    const isSweep = performance.now() - this.#sweptAt >= SWEEP_MS;
    if (isSweep) this.#sweptAt = performance.now();
    return this.db.write(async (tx) => {
      if (isSweep) await tx.run(kysely.deleteFrom('nonces').where('expires_at', '<', now));
      return this.useWithin(tx, purpose, value, expiresAt);
    });
  }

  /** As {@link use}, in the transaction of the action that must happen only once. */
  async useWithin(tx: Tx, purpose: string, value: Uint8Array, expiresAt: number): Promise<boolean> {
    return (await tx.run(insertNonce({ purpose, value, expires_at: expiresAt }))) === 1;
  }

  async isUsed(purpose: string, value: Uint8Array): Promise<boolean> {
    return (await this.db.scalar(countRows('nonces').where('purpose', '=', purpose).where('value', '=', value))) > 0;
  }

  count(reader: Reads, purpose: string): Promise<number> {
    return reader.scalar(countRows('nonces').where('purpose', '=', purpose));
  }

  /** Takes one of a day's limited slots, or returns false. The limit holds across concurrent callers and processes. */
  async takeDailySlot(name: string, limit: number): Promise<boolean> {
    const day = Math.floor(this.clock.now() / DAY_MS);
    const [purpose, expiresAt] = [`${name}/${day}`, (day + 2) * DAY_MS];
    for (;;) {
      const taken = await this.count(this.db, purpose);
      if (taken >= limit) return false;
      // The loser of a race for a slot tries the next one.
      if (await this.use(purpose, Uint8Array.of(taken >> 8, taken & 255), expiresAt)) return true;
    }
  }

  /**
   * As {@link use}, for read-only requests. A replay of one reveals nothing new, so only this process remembers the nonce
   * and the response does not wait for the disk.
   */
  useInMemory(purpose: string, value: Uint8Array, expiresAt: number): boolean | Promise<boolean> {
    const name = `${purpose}/${encodeBase64url(value)}`;
    if (this.#remembered.has(name)) return false;
    if (this.#remembered.size >= MAX_IN_MEMORY) {
      const now = this.clock.now();
      for (const [known, until] of this.#remembered) if (until < now) this.#remembered.delete(known);
    }
    if (this.#remembered.size >= MAX_IN_MEMORY) return this.use(purpose, value, expiresAt);
    this.#remembered.set(name, expiresAt);
    return true;
  }
}
