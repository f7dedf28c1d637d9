import { Inject, Injectable } from '@nestjs/common';
import { z } from 'zod';
import { AuditRepository } from '../../platform/audit/audit.repository.js';
import { Clock } from '../../platform/clock/clock.js';
import { Database, type Tx } from '../../platform/database/index.js';
import type { OperatorCaller } from '../../platform/http/index.js';
import { LOG, type Log } from '../../platform/logging/logger.js';
import { SettingsRepository } from '../../platform/settings/settings.repository.js';
import { authProblem } from './auth-problems.js';
import { type LoginClient, LoginThrottleService } from './login-throttle.service.js';
import { NO_PASSWORD, type OperatorRow, OperatorsRepository } from './operators.repository.js';
import { PasswordService } from './password.service.js';

/** Attempts of unknown clients that may be in progress. Further ones are refused at once. */
export const MAX_STRANGERS = 8;
const UNKNOWN_NAMES_EVERY_MS = 60 * 60_000;
const UnknownNames = z.object({ auditedAt: z.number().default(0), count: z.int().default(0) });

/** Checks typed passwords within the throttle's limits, and reports the wrong ones. */
@Injectable()
export class PasswordProofService {
  #strangers = 0;

  constructor(
    private readonly database: Database,
    private readonly operators: OperatorsRepository,
    private readonly throttle: LoginThrottleService,
    private readonly passwords: PasswordService,
    private readonly settings: SettingsRepository,
    private readonly audit: AuditRepository,
    private readonly clock: Clock,
    @Inject(LOG) private readonly log: Log,
  ) {}

  /** @throws ProblemError `LOGIN_REFUSED` or `LOGIN_LOCKED`, identically for unknown names. */
  async verify(name: string, password: string, client: LoginClient): Promise<OperatorRow> {
    const isKnown = await this.throttle.isKnown(name, client);
    const check = () => this.#check(name, password, client, isKnown);
    const operator = await (isKnown ? check() : this.#asStranger(check));
    if (operator === null) throw authProblem('LOGIN_REFUSED', 'name or password is wrong');
    return operator;
  }

  /**
   * Re-verifies a logged-in operator's password. Only this login's own failures can lock it.
   *
   * @throws ProblemError `STEP_UP_REFUSED`, `LOGIN_LOCKED`.
   */
  async verifyAgain({ name, loginId }: OperatorCaller, password: string, address: string): Promise<OperatorRow> {
    const operator = await this.#check(name, password, { address, login: loginId }, true);
    if (operator === null) throw authProblem('STEP_UP_REFUSED', 'password is wrong');
    return operator;
  }

  async #asStranger<T>(check: () => Promise<T>): Promise<T> {
    if (this.#strangers >= MAX_STRANGERS)
      throw authProblem('LOGIN_LOCKED', 'too many logins are being checked, try again', { retryAfter: 1 });
    this.#strangers += 1;
    try {
      return await check();
    } finally {
      this.#strangers -= 1;
    }
  }

  async #check(name: string, password: string, client: LoginClient, isUrgent: boolean): Promise<OperatorRow | null> {
    await this.database.write((tx) => this.throttle.count(tx, name, client));
    const operator = await this.operators.find(name);
    const isUsable = operator?.disabled_at === null && operator.password_hash !== NO_PASSWORD;
    if (await this.passwords.verify(isUsable ? operator.password_hash : null, password, isUrgent)) {
      await this.database.write((tx) => this.throttle.clear(tx, name, client));
      return operator;
    }
    // An unknown name may be a mistyped password, so it is never recorded.
    this.log.warn({ operator: operator?.name ?? null, address: client.address }, 'wrong password');
    const action = client.login === undefined ? 'login.refused' : 'login.step-up-refused';
    await this.database.write((tx) =>
      operator === null
        ? this.#reportUnknown(tx)
        : this.audit.record(tx, { name, via: 'admin' }, action, client.address),
    );
    return null;
  }

  /** The throttle bounds an account's audit entries. Unknown names are unlimited, so they share one entry an hour. */
  async #reportUnknown(tx: Tx): Promise<void> {
    const { auditedAt, count } = UnknownNames.parse(
      JSON.parse((await this.settings.find('login-failures', tx)) ?? '{}'),
    );
    const now = this.clock.now();
    const isDue = Math.abs(now - auditedAt) >= UNKNOWN_NAMES_EVERY_MS;
    if (isDue) await this.audit.record(tx, { name: '?', via: 'admin' }, 'login.unknown-names', String(count + 1));
    const next = isDue ? { auditedAt: now, count: 0 } : { auditedAt, count: count + 1 };
    await this.settings.save(tx, 'login-failures', JSON.stringify(next));
  }
}
