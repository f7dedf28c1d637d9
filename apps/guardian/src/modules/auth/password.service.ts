import { Injectable } from '@nestjs/common';
import { hash, verify } from 'argon2';
import { normalizePassphrase, passphraseForms } from '@wardkeep/protocol/internal';

/** RFC 9106 §4, second recommended option: 64 MiB, 3 passes, 4 lanes. */
const OPTIONS = { memoryCost: 65_536, timeCost: 3, parallelism: 4 } as const;
/** Each hash takes 64 MiB, so login attempts must not be able to exhaust the node's memory. */
const MAX_CONCURRENT = 2;

/** Hashes and verifies operators' passwords with Argon2id. */
@Injectable()
export class PasswordService {
  #running = 0;
  readonly #queue: (() => void)[] = [];
  #decoy: Promise<string> | undefined;

  /** @returns A PHC string, which includes the salt and parameters. */
  hash(password: string): Promise<string> {
    return this.#limited(() => hash(normalizePassphrase(password).normalize('NFKC'), OPTIONS));
  }

  /**
   * @param stored - A PHC string, or null for an unknown account, which takes equally long and fails.
   * @param isUrgent - Whether it goes ahead of the waiting checks.
   */
  async verify(stored: string | null, password: string, isUrgent = false): Promise<boolean> {
    // Computed on the first call for any name. Otherwise the first unknown name would take twice as long.
    const decoy = await (this.#decoy ??= this.hash('no account has this password'));
    for (const form of passphraseForms(password)) {
      if (await this.#limited(() => verify(stored ?? decoy, form.normalize('NFKC')), isUrgent)) return stored !== null;
    }
    return false;
  }

  async #limited<T>(work: () => Promise<T>, isUrgent = true): Promise<T> {
    if (this.#running >= MAX_CONCURRENT)
      await new Promise<void>((resolve) => this.#queue[isUrgent ? 'unshift' : 'push'](resolve));
    else this.#running++;
    try {
      return await work();
    } finally {
      const next = this.#queue.shift();
      if (next === undefined) this.#running--;
      else next();
    }
  }
}
