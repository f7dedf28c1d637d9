import { Inject, Injectable } from '@nestjs/common';
import { encodeBase64url, type Rng, utf8 } from '@wardkeep/crypto/internal';
import type { PasskeyRegistration, PasskeyView, WebauthnOptions } from '@wardkeep/protocol/internal';
import { AuditRepository } from '../../platform/audit/audit.repository.js';
import { Clock } from '../../platform/clock/clock.js';
import { RNG } from '../../platform/clock/rng.js';
import { Database } from '../../platform/database/index.js';
import type { OperatorCaller } from '../../platform/http/index.js';
import { Keystore } from '../../platform/keystore/keystore.js';
import { authProblem } from './auth-problems.js';
import { selectLoginCredentials } from './login-credentials.js';
import { type ChallengePurpose, type PasskeyRow, PasskeysRepository } from './passkeys.repository.js';
import { SetupService } from './setup.service.js';
import { ALGORITHMS, findCounter, findCredential, type PasskeySite } from './webauthn.js';

const CHALLENGE_TTL_MS = 5 * 60_000;
const MAX_PASSKEYS = 10;

const viewOf = (row: PasskeyRow): PasskeyView => ({
  passkeyId: row.id,
  label: row.label,
  createdAt: row.created_at,
  lastUsedAt: row.last_used_at,
});

/** Manages operators' passkeys (WebAuthn Level 3). User verification, by PIN or biometrics, is always required. */
@Injectable()
export class PasskeysService {
  constructor(
    private readonly database: Database,
    private readonly passkeys: PasskeysRepository,
    private readonly audit: AuditRepository,
    private readonly keystore: Keystore,
    private readonly setup: SetupService,
    private readonly clock: Clock,
    @Inject(RNG) private readonly rng: Rng,
  ) {}

  /** @returns An operator's passkeys, oldest first. */
  async list({ name }: Pick<OperatorCaller, 'name'>): Promise<PasskeyView[]> {
    return (await this.passkeys.listOf(name)).map(viewOf);
  }

  /**
   * @returns Options for `navigator.credentials.create`.
   * @throws ProblemError `PASSKEYS_FULL`.
   */
  async registrationOptions({ name }: OperatorCaller, { rpId }: PasskeySite): Promise<WebauthnOptions> {
    const known = await this.passkeys.listOf(name);
    if (known.length >= MAX_PASSKEYS)
      throw authProblem('PASSKEYS_FULL', `an operator has at most ${MAX_PASSKEYS} passkeys`);
    // Authenticators list passkeys by this label, and several nodes can share a host name.
    const label = `${name} (${await this.setup.nodeName()})`;
    return this.#challenge('register', name, {
      rp: { id: rpId, name: 'Wardkeep' },
      user: { id: encodeBase64url(this.#userHandleOf(name)), name: label, displayName: label },
      pubKeyCredParams: ALGORITHMS.map((alg) => ({ type: 'public-key', alg })),
      timeout: CHALLENGE_TTL_MS,
      excludeCredentials: known.map(({ id }) => ({ type: 'public-key', id })),
      authenticatorSelection: { residentKey: 'preferred', userVerification: 'required' },
      attestation: 'none',
    });
  }

  /** @throws ProblemError `PASSKEY_REFUSED`, `PASSKEY_EXISTS`. */
  async register(operator: OperatorCaller, request: PasskeyRegistration, site: PasskeySite): Promise<PasskeyView> {
    const challenge = await this.#take(request.challengeId, 'register', operator.name);
    const credential = await findCredential(request.response, challenge.challenge, site);
    if (credential === null) throw passkeyRejected();
    const now = this.clock.now();
    const row = {
      id: credential.id,
      operator_name: operator.name,
      label: request.label,
      public_key: credential.publicKey,
      counter: credential.counter,
      created_at: now,
    };
    await this.database.write(async (tx) => {
      if (!(await this.passkeys.insert(tx, row)))
        throw authProblem('PASSKEY_EXISTS', 'this passkey is already registered');
      await this.audit.record(tx, operator, 'passkey.create', request.label);
    });
    return viewOf({ ...row, last_used_at: null });
  }

  /** Options for `navigator.credentials.get`. An unknown operator's name gets indistinguishable options. */
  async proofOptions(
    purpose: 'login' | 'step-up',
    name: string | null,
    { rpId }: PasskeySite,
  ): Promise<WebauthnOptions> {
    const known =
      purpose === 'step-up' && name !== null
        ? await this.passkeys.listOf(name)
        : selectLoginCredentials(await this.passkeys.listIds(), name, (each) => this.#userHandleOf(each));
    return this.#challenge(purpose, name, {
      rpId,
      timeout: CHALLENGE_TTL_MS,
      userVerification: 'required',
      allowCredentials: known.map(({ id }) => ({ type: 'public-key', id })),
    });
  }

  /**
   * Verifies an authenticator's response to a challenge, and returns the name of the passkey's owner.
   *
   * @throws ProblemError `PASSKEY_REFUSED`.
   */
  async prove(
    purpose: 'login' | 'step-up',
    assertion: { readonly challengeId: string; readonly response: { readonly id: string } },
    site: PasskeySite,
  ): Promise<string> {
    const challenge = await this.#take(assertion.challengeId, purpose);
    const passkey = await this.passkeys.find(assertion.response.id);
    const isExpected = challenge.operator_name === null || challenge.operator_name === passkey?.operator_name;
    if (passkey === null || !isExpected) throw passkeyRejected();
    const counter = await findCounter(assertion.response, challenge.challenge, site, passkey);
    if (counter === null) throw passkeyRejected();
    const isCounted = await this.database.write((tx) => this.passkeys.countUse(tx, passkey, counter, this.clock.now()));
    if (!isCounted) throw passkeyRejected();
    return passkey.operator_name;
  }

  /**
   * Removes one of the caller's passkeys. An admin can remove anyone's, for example after a phone is lost.
   *
   * @throws ProblemError `PASSKEY_NOT_FOUND`.
   */
  async remove(operator: OperatorCaller, id: string): Promise<void> {
    await this.database.write(async (tx) => {
      const owner = operator.role === 'admin' ? null : operator.name;
      if (!(await this.passkeys.remove(tx, id, owner))) throw authProblem('PASSKEY_NOT_FOUND', 'no such passkey');
      await this.audit.record(tx, operator, 'passkey.remove', id);
    });
  }

  /**
   * An authenticator keeps one passkey per host name and user handle, and every tunnelled node is `localhost`. The
   * handle therefore depends on the root key, which differs between guardians and outlasts reshares and restores.
   */
  #userHandleOf(name: string): Uint8Array {
    return this.keystore.lookupHmac(utf8(`passkey user/${name}`));
  }

  async #challenge(purpose: ChallengePurpose, name: string | null, options: object): Promise<WebauthnOptions> {
    const challenge = encodeBase64url(this.rng.bytes(32));
    const id = encodeBase64url(this.rng.bytes(16));
    const now = this.clock.now();
    const row = { id, purpose, operator_name: name, challenge, expires_at: now + CHALLENGE_TTL_MS };
    await this.database.write((tx) => this.passkeys.insertChallenge(tx, row, now));
    return { challengeId: id, options: { ...options, challenge } };
  }

  async #take(id: string, purpose: ChallengePurpose, name?: string) {
    const now = this.clock.now();
    const challenge = await this.database.write((tx) => this.passkeys.takeChallenge(tx, id, purpose, now));
    if (challenge === null || (name !== undefined && challenge.operator_name !== name)) throw passkeyRejected();
    return challenge;
  }
}

const passkeyRejected = (): Error =>
  authProblem('PASSKEY_REFUSED', 'passkey was not accepted: try again, or use the password');
