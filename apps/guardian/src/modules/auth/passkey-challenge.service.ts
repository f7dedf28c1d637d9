import { Inject, Injectable } from '@nestjs/common';
import { encodeBase64url, hmacSha256, type Rng, utf8 } from '@wardkeep/crypto/internal';
import type { WebauthnOptions } from '@wardkeep/operator';
import { Clock } from '../../platform/clock/clock.js';
import { RNG } from '../../platform/clock/rng.js';
import type { Tx } from '../../platform/database/index.js';
import { Keystore } from '../../platform/keystore/keystore.js';
import { authProblem } from './auth-problems.js';
import { PasskeysRepository } from './passkeys.repository.js';

const CHALLENGE_TTL_MS = 5 * 60_000;
/** Far beyond its expiry, so that setting the clock back does not revive a used challenge. */
const REMEMBERED_MS = 30 * 24 * 60 * 60_000;
/** An id is the expiry time, a byte that says whether the challenge names an operator, and random bytes. */
const TIME_BYTES = 6;
const ID_BYTES = 24;

/** A response to a challenge is valid only for the challenge's purpose. */
type Purpose = 'register' | 'login' | 'step-up';

export const passkeyRefused = (): Error => authProblem('PASSKEY_REFUSED', 'passkey was not accepted');

/**
 * WebAuthn challenges. Anyone can request one, so it is a MAC of its id, and is stored only once a passkey has answered
 * it: strangers can neither fill the disk nor displace an operator's challenge.
 */
@Injectable()
export class PasskeyChallengeService {
  /** Stands in for the root key while the node is sealed. */
  #sealedKey: Uint8Array | undefined;

  constructor(
    private readonly passkeys: PasskeysRepository,
    private readonly keystore: Keystore,
    private readonly clock: Clock,
    @Inject(RNG) private readonly rng: Rng,
  ) {}

  /** Adds a challenge to WebAuthn options. With a null name, any operator may answer it. */
  create(purpose: Purpose, name: string | null, options: object): WebauthnOptions {
    const id = Buffer.from(this.rng.bytes(ID_BYTES));
    id.writeUIntBE(this.clock.now() + CHALLENGE_TTL_MS, 0, TIME_BYTES);
    id[TIME_BYTES] = name === null ? 0 : 1;
    const challengeId = encodeBase64url(id);
    const challenge = this.#derive(purpose, challengeId, name);
    return { challengeId, options: { ...options, timeout: CHALLENGE_TTL_MS, challenge } };
  }

  /**
   * @returns The challenge that this operator's passkey must have signed.
   * @throws ProblemError `PASSKEY_REFUSED` if it has expired.
   */
  get(purpose: Purpose, challengeId: string, name: string): string {
    const id = Buffer.from(challengeId, 'base64url');
    if (id.length !== ID_BYTES || id.readUIntBE(0, TIME_BYTES) < this.clock.now()) throw passkeyRefused();
    return this.#derive(purpose, challengeId, id[TIME_BYTES] === 0 ? null : name);
  }

  /** @throws ProblemError `PASSKEY_REFUSED` if the challenge was answered before. */
  async spend(tx: Tx, challengeId: string): Promise<void> {
    const now = this.clock.now();
    if (!(await this.passkeys.spendChallenge(tx, challengeId, now + REMEMBERED_MS, now))) throw passkeyRefused();
  }

  #derive(purpose: Purpose, challengeId: string, name: string | null): string {
    const input = utf8(`passkey challenge/${JSON.stringify([purpose, challengeId, name])}`);
    if (!this.keystore.isSealed) return encodeBase64url(this.keystore.lookupHmac(input));
    return encodeBase64url(hmacSha256((this.#sealedKey ??= this.rng.bytes(32)), input));
  }
}
