import { Injectable } from '@nestjs/common';
import type { PasskeyProof, WebauthnOptions } from '@wardkeep/operator';
import type { Request } from 'express';
import { Clock } from '../../platform/clock/clock.js';
import { Database } from '../../platform/database/index.js';
import { LoginCookieService } from '../../platform/http/index.js';
import { Keystore } from '../../platform/keystore/keystore.js';
import { authProblem } from './auth-problems.js';
import { selectLoginCredentials } from './login-credentials.js';
import { type OperatorRow, OperatorsRepository } from './operators.repository.js';
import { PasskeyChallengeService, passkeyRefused } from './passkey-challenge.service.js';
import { PasskeysRepository } from './passkeys.repository.js';
import { findCounter, siteOf, userHandleOf } from './webauthn.js';

interface Expected {
  readonly purpose: 'login' | 'step-up';
  /** The operator who must own the passkey. */
  readonly name?: string;
  /** Refuses a passkey that a password was enough to register, as the internet listener always does. */
  readonly isBeyondPassword?: boolean;
}

/** Verifies that a browser holds an operator's passkey. Passkeys are stored unencrypted, so a sealed node can too. */
@Injectable()
export class PasskeyProofService {
  constructor(
    private readonly database: Database,
    private readonly operators: OperatorsRepository,
    private readonly passkeys: PasskeysRepository,
    private readonly challenges: PasskeyChallengeService,
    private readonly cookie: LoginCookieService,
    private readonly keystore: Keystore,
    private readonly clock: Clock,
  ) {}

  /** Options for `navigator.credentials.get`. An unknown operator's name gets indistinguishable options. */
  async options(purpose: Expected['purpose'], name: string | null, request: Request): Promise<WebauthnOptions> {
    const { rpId } = siteOf(request, this.cookie);
    const known =
      purpose === 'step-up' && name !== null
        ? await this.passkeys.listOf(name)
        : selectLoginCredentials(await this.passkeys.listIds(), name, (each) => userHandleOf(each, this.keystore));
    return this.challenges.create(purpose, name, {
      rpId,
      userVerification: 'required',
      allowCredentials: known.map(({ id }) => ({ type: 'public-key', id })),
    });
  }

  /**
   * Verifies an authenticator's response to a challenge, and returns the passkey's owner.
   *
   * @throws ProblemError `PASSKEY_REFUSED`, `PASSKEY_BY_PASSWORD`, `LOGIN_REFUSED` if the account is disabled.
   */
  async verify({ challengeId, response }: PasskeyProof, expected: Expected, request: Request): Promise<OperatorRow> {
    const site = siteOf(request, this.cookie);
    const passkey = await this.passkeys.find(response.id);
    if (passkey === null) throw passkeyRefused();
    const name = passkey.operator_name;
    if ((expected.name ?? name) !== name) throw passkeyRefused();
    const challenge = this.challenges.get(expected.purpose, challengeId, name);
    const counter = await findCounter(response, challenge, site, passkey);
    if (counter === null) throw passkeyRefused();
    return this.database.write(async (tx) => {
      await this.challenges.spend(tx, challengeId);
      if (!(await this.passkeys.countUse(tx, passkey, counter, this.clock.now()))) throw passkeyRefused();
      if ((site.isInternet || expected.isBeyondPassword === true) && (await this.passkeys.isByPassword(passkey.id, tx)))
        throw authProblem('PASSKEY_BY_PASSWORD', 'this passkey was added with a password: add one with a setup code');
      const operator = await this.operators.find(name, tx);
      if (operator?.disabled_at !== null) throw authProblem('LOGIN_REFUSED', 'this account is disabled');
      return operator;
    });
  }
}
