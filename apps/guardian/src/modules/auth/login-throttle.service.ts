import { Injectable } from '@nestjs/common';
import { encodeBase64url, utf8 } from '@wardkeep/crypto/internal';
import { z } from 'zod';
import { Clock } from '../../platform/clock/clock.js';
import type { Reads, Tx } from '../../platform/database/index.js';
import { Keystore } from '../../platform/keystore/keystore.js';
import { SettingsRepository } from '../../platform/settings/settings.repository.js';
import { authProblem } from './auth-problems.js';
import { OperatorsRepository } from './operators.repository.js';
import { UnknownOperatorRepository } from './unknown-operator.repository.js';

/** Wrong passwords for one name after which a client is first locked. */
export const FREE_FAILURES = 5;
/** The same for all unknown clients together, which bounds guessing from many addresses. */
export const FREE_FAILURES_OF_STRANGERS = 25;
const FIRST_LOCK_MS = 30_000;
const MAX_LOCK_MS = 60 * 60_000;
/** Known clients per operator and kind. */
const MAX_KNOWN = 10;

/** Most specific first. An attempt counts only against the first that is known. */
const KINDS = ['login', 'device', 'address'] as const;

/** Where a password comes from: an address, and the ids of its device cookie and, for a step-up, its login. */
export type LoginClient = {
  readonly address: string;
  readonly device?: string | undefined;
  readonly login?: string | undefined;
};

const KnownClient = z.object({ kind: z.enum(KINDS), tag: z.string(), failures: z.int(), locked_until: z.number() });
type KnownClient = z.infer<typeof KnownClient>;
type Counter = Pick<KnownClient, 'failures' | 'locked_until'>;
const UNUSED: Counter = { failures: 0, locked_until: 0 };

/**
 * Limits password guesses without letting strangers lock an operator out (docs/operations/access.md). A client from
 * which the operator has logged in has a counter of its own, which strangers can neither raise nor evict.
 */
@Injectable()
export class LoginThrottleService {
  constructor(
    private readonly settings: SettingsRepository,
    private readonly operators: OperatorsRepository,
    private readonly unknown: UnknownOperatorRepository,
    private readonly keystore: Keystore,
    private readonly clock: Clock,
  ) {}

  async isKnown(name: string, client: LoginClient): Promise<boolean> {
    return this.#find(await this.#list(name), client) !== undefined;
  }

  /**
   * Counts an attempt before the password is checked, so that parallel attempts cannot outrun the lockout. Unknown
   * names are looked up, counted and locked in the same way.
   *
   * @throws ProblemError `LOGIN_LOCKED`.
   */
  async count(tx: Tx, name: string, client: LoginClient): Promise<void> {
    const all = await this.#list(name, tx);
    const known = this.#find(all, client);
    if (known === undefined) return this.#countStranger(tx, name, client);
    const counted = { ...known, failures: known.failures + 1, locked_until: this.#nextLock(known, FREE_FAILURES) };
    return this.#save(tx, name, [counted, ...all]);
  }

  /** Clears the counters that {@link count} raised, after the right password. */
  async clear(tx: Tx, name: string, client: LoginClient): Promise<void> {
    const all = await this.#list(name, tx);
    const known = this.#find(all, client);
    if (known !== undefined) return this.#save(tx, name, [{ ...known, ...UNUSED }, ...all]);
    await this.unknown.remove(tx, await this.#keyOf(tx, name, client));
    return this.operators.clearAttempts(tx, name);
  }

  /** Makes a client known after a login. */
  async remember(tx: Tx, name: string, client: LoginClient): Promise<void> {
    const all = await this.#list(name, tx);
    const own = this.#entriesOf(client).map((entry) => all.find(({ tag }) => tag === entry.tag) ?? entry);
    await this.#save(tx, name, [...own, ...all]);
  }

  async #countStranger(tx: Tx, name: string, client: LoginClient): Promise<void> {
    const key = await this.#keyOf(tx, name, client);
    const operator = await this.operators.find(name, tx);
    const unknown = await this.unknown.find(tx, name);
    const ofName = operator ?? unknown ?? UNUSED;
    const ofAddress = (await this.unknown.find(tx, key)) ?? UNUSED;
    const addressLock = this.#nextLock(ofAddress, FREE_FAILURES);
    const nameLock = this.#nextLock(ofName, FREE_FAILURES_OF_STRANGERS);
    // Writes are serial, so a count can miss only a row that was just evicted.
    await (operator === null ? this.unknown : this.operators).countAttempt(tx, name, ofName.failures, nameLock);
    await this.unknown.countAttempt(tx, key, ofAddress.failures, addressLock);
  }

  /** Includes the password's hash, so that a reset unlocks every address. Typed names are lower case, so none equals it. */
  async #keyOf(tx: Tx, name: string, client: LoginClient): Promise<string> {
    return `${name} FROM ${client.address} ${(await this.operators.find(name, tx))?.password_hash ?? ''}`;
  }

  /** @returns The end of the lock after one more failure, or 0. It doubles each time. @throws ProblemError `LOGIN_LOCKED`. */
  #nextLock({ failures, locked_until: until }: Counter, free: number): number {
    const now = this.clock.now();
    // A lock beyond the longest one predates a clock rollback, and would last until the clock catches up.
    if (until > now && until <= now + MAX_LOCK_MS) {
      const retryAfter = Math.ceil((until - now) / 1000);
      throw authProblem('LOGIN_LOCKED', `too many wrong passwords, wait ${retryAfter} seconds`, { retryAfter });
    }
    return failures + 1 < free ? 0 : now + Math.min(MAX_LOCK_MS, FIRST_LOCK_MS * 2 ** (failures + 1 - free));
  }

  /** A login is always known, because it has authenticated. */
  #find(all: readonly KnownClient[], client: LoginClient): KnownClient | undefined {
    for (const entry of this.#entriesOf(client)) {
      const known = all.find(({ tag }) => tag === entry.tag);
      if (known !== undefined || entry.kind === 'login') return known ?? entry;
    }
    return undefined;
  }

  #entriesOf(client: LoginClient): KnownClient[] {
    return KINDS.flatMap((kind) => {
      const id = client[kind];
      if (id === undefined) return [];
      return { kind, tag: encodeBase64url(this.keystore.lookupHmac(utf8(`login client/${kind}/${id}`))), ...UNUSED };
    });
  }

  async #list(name: string, reader?: Reads): Promise<KnownClient[]> {
    return KnownClient.array().parse(JSON.parse((await this.settings.find(`login-clients/${name}`, reader)) ?? '[]'));
  }

  /** @param clients - Most recent first; a later entry with the same tag is dropped. */
  #save(tx: Tx, name: string, clients: readonly KnownClient[]): Promise<void> {
    const distinct = clients.filter((client, at) => clients.findIndex(({ tag }) => tag === client.tag) === at);
    const kept = KINDS.flatMap((kind) => distinct.filter((client) => client.kind === kind).slice(0, MAX_KNOWN));
    return this.settings.save(tx, `login-clients/${name}`, JSON.stringify(kept));
  }
}
