import { Injectable } from '@nestjs/common';
import { encodeBase64url } from '@wardkeep/crypto/internal';
import type {
  PasskeyRegistration,
  PasskeySetup,
  PasskeySetupOptions,
  PasskeyView,
  WebauthnOptions,
} from '@wardkeep/operator';
import { AuditRepository } from '../../platform/audit/audit.repository.js';
import { Clock } from '../../platform/clock/clock.js';
import { Database, type Tx } from '../../platform/database/index.js';
import type { OperatorCaller } from '../../platform/http/index.js';
import { Keystore } from '../../platform/keystore/keystore.js';
import { authProblem } from './auth-problems.js';
import { LastAdminService } from './last-admin.service.js';
import { LoginsRepository } from './logins.repository.js';
import { NO_PASSWORD, type OperatorRow, OperatorsRepository } from './operators.repository.js';
import { PasskeyChallengeService, passkeyRefused } from './passkey-challenge.service.js';
import { type PasskeyRow, PasskeysRepository } from './passkeys.repository.js';
import { SetupService } from './setup.service.js';
import { ALGORITHMS, findCredential, type PasskeySite, userHandleOf } from './webauthn.js';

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
    private readonly operators: OperatorsRepository,
    private readonly logins: LoginsRepository,
    private readonly challenges: PasskeyChallengeService,
    private readonly lastAdmin: LastAdminService,
    private readonly audit: AuditRepository,
    private readonly keystore: Keystore,
    private readonly setup: SetupService,
    private readonly clock: Clock,
  ) {}

  /** @returns An operator's passkeys, oldest first. */
  async list({ name }: Pick<OperatorCaller, 'name'>): Promise<PasskeyView[]> {
    return (await this.passkeys.listOf(name)).map(viewOf);
  }

  /**
   * @returns Options for `navigator.credentials.create`.
   * @throws ProblemError `PASSKEYS_FULL`.
   */
  async registrationOptions({ name }: OperatorCaller, site: PasskeySite): Promise<WebauthnOptions> {
    const known = await this.passkeys.listOf(name);
    if (known.length >= MAX_PASSKEYS)
      throw authProblem('PASSKEYS_FULL', `an operator has at most ${MAX_PASSKEYS} passkeys`);
    return this.#options(name, known, site);
  }

  /** @throws ProblemError `PASSKEY_REFUSED`, `PASSKEY_EXISTS`. */
  async register(operator: OperatorCaller, request: PasskeyRegistration, site: PasskeySite): Promise<PasskeyView> {
    const row = await this.#verify(operator.name, request, site);
    await this.database.write(async (tx) => {
      const hasPassword = (await this.operators.find(operator.name, tx))?.password_hash !== NO_PASSWORD;
      await this.#insert(tx, row, request, hasPassword && !site.isInternet);
    });
    return viewOf(row);
  }

  /**
   * As {@link registrationOptions}, for the holder of a setup code. This is the way back in, so neither the number of
   * passkeys nor an earlier one on the same device prevents it.
   *
   * @throws ProblemError as `SetupService.accountFor`.
   */
  async setupOptions(request: PasskeySetupOptions, site: PasskeySite): Promise<WebauthnOptions> {
    return this.#options(await this.setup.accountFor(request), [], site);
  }

  /**
   * Registers a passkey and uses up the setup code, both or neither. Returns the passkey's owner.
   *
   * @throws ProblemError as {@link register} and `SetupService.accountFor`.
   */
  async registerByCode(request: PasskeySetup, site: PasskeySite): Promise<OperatorRow> {
    const name = await this.setup.accountFor(request);
    const row = await this.#verify(name, request, site);
    return this.database.write(async (tx) => {
      const operator = await this.setup.redeem(tx, request.code, name);
      await this.#insert(tx, row, request, false);
      return operator;
    });
  }

  /**
   * Removes one of the caller's passkeys. An admin can remove anyone's, for example after a phone is lost.
   * Logins do not record their passkey, so all of its owner's end, except the caller's.
   *
   * @throws ProblemError `PASSKEY_NOT_FOUND`, `LAST_ADMIN`.
   */
  async remove(operator: OperatorCaller, id: string): Promise<void> {
    const passkey = await this.passkeys.find(id);
    await this.database.write(async (tx) => {
      const owner = operator.role === 'admin' ? null : operator.name;
      const isRemoved = await this.lastAdmin.protect(tx, operator, () => this.passkeys.remove(tx, id, owner));
      if (passkey === null || !isRemoved) throw authProblem('PASSKEY_NOT_FOUND', 'no such passkey');
      await this.logins.revokeOthers(tx, passkey.operator_name, operator.loginId ?? '', this.clock.now());
      await this.audit.record(tx, operator, 'passkey.remove', id);
    });
  }

  async #options(name: string, excluded: readonly PasskeyRow[], { rpId }: PasskeySite): Promise<WebauthnOptions> {
    // Authenticators list passkeys by this label, and several nodes can share a host name.
    const label = `${name} (${await this.setup.nodeName()})`;
    return this.challenges.create('register', name, {
      rp: { id: rpId, name: 'Wardkeep' },
      user: { id: encodeBase64url(userHandleOf(name, this.keystore)), name: label, displayName: label },
      pubKeyCredParams: ALGORITHMS.map((alg) => ({ type: 'public-key', alg })),
      excludeCredentials: excluded.map(({ id }) => ({ type: 'public-key', id })),
      authenticatorSelection: { residentKey: 'preferred', userVerification: 'required' },
      attestation: 'none',
    });
  }

  async #verify(name: string, request: PasskeyRegistration, site: PasskeySite): Promise<PasskeyRow> {
    const challenge = this.challenges.get('register', request.challengeId, name);
    const credential = await findCredential(request.response, challenge, site);
    if (credential === null) throw passkeyRefused();
    return {
      id: credential.id,
      operator_name: name,
      label: request.label,
      public_key: credential.publicKey,
      counter: credential.counter,
      created_at: this.clock.now(),
      last_used_at: null,
    };
  }

  async #insert(tx: Tx, row: PasskeyRow, { challengeId }: PasskeyRegistration, isByPassword: boolean): Promise<void> {
    await this.challenges.spend(tx, challengeId);
    if (!(await this.passkeys.insert(tx, row, isByPassword)))
      throw authProblem('PASSKEY_EXISTS', 'this passkey is already registered');
    await this.audit.record(tx, { name: row.operator_name, via: 'admin' }, 'passkey.create', row.label);
  }
}
