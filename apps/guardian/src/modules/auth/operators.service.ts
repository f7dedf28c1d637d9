import { Injectable } from '@nestjs/common';
import type {
  MeResponse,
  NewOperator,
  OperatorReset,
  OperatorView,
  OwnPasswordRequest,
  RestoreReviewResponse,
} from '@wardkeep/operator';
import type { OperatorRole } from '@wardkeep/protocol/internal';
import { AuditRepository } from '../../platform/audit/audit.repository.js';
import { Clock } from '../../platform/clock/clock.js';
import { Database } from '../../platform/database/index.js';
import type { OperatorCaller } from '../../platform/http/index.js';
import { SettingsRepository } from '../../platform/settings/settings.repository.js';
import { LastAdminService } from './last-admin.service.js';
import { LoginsRepository } from './logins.repository.js';
import { authProblem } from './auth-problems.js';
import { NO_PASSWORD, OperatorsRepository } from './operators.repository.js';
import { PasskeysRepository } from './passkeys.repository.js';
import { PasswordProofService } from './password-proof.service.js';
import { PasswordService } from './password.service.js';
import { findReview } from './restore-review.js';

/** Only the console can create or reset an account, so control of the machine implies control of the accounts. */
@Injectable()
export class OperatorsService {
  constructor(
    private readonly database: Database,
    private readonly operators: OperatorsRepository,
    private readonly logins: LoginsRepository,
    private readonly proof: PasswordProofService,
    private readonly lastAdmin: LastAdminService,
    private readonly settings: SettingsRepository,
    private readonly passkeys: PasskeysRepository,
    private readonly passwords: PasswordService,
    private readonly audit: AuditRepository,
    private readonly clock: Clock,
  ) {}

  /** @returns All accounts, sorted by name. */
  async list(): Promise<OperatorView[]> {
    const now = this.clock.now();
    const passkeys = await this.passkeys.countByOperator();
    return (await this.operators.list()).map((row) => ({
      name: row.name,
      role: row.role,
      createdAt: row.created_at,
      disabledAt: row.disabled_at,
      lockedUntil: row.locked_until > now ? row.locked_until : null,
      passkeys: passkeys.get(row.name) ?? 0,
      hasMail: row.mail !== null,
    }));
  }

  async describe({ name, role, via, loginId, steppedUpUntil, isInternet }: OperatorCaller): Promise<MeResponse> {
    const row = via === 'console' ? null : await this.operators.find(name);
    const passkeys = row === null ? 0 : (await this.passkeys.listOf(name)).length;
    return {
      name,
      role,
      via,
      ...(loginId === undefined ? {} : { loginId }),
      ...(steppedUpUntil === undefined ? {} : { steppedUpUntil }),
      mail: row?.mail ?? null,
      passkeys,
      ...(isInternet === true || row?.password_hash === NO_PASSWORD ? { passkeyOnly: true } : {}),
    };
  }

  /** @param address - The operator's notification address; null to remove it. */
  async setMail(operator: OperatorCaller, address: string | null): Promise<void> {
    await this.database.write(async (tx) => {
      await this.operators.setMail(tx, operator.name, address);
      await this.audit.record(tx, operator, 'operator.mail', operator.name);
    });
  }

  /**
   * Changes the caller's password and revokes their other logins.
   *
   * @throws ProblemError `STEP_UP_REFUSED`, `LOGIN_LOCKED`.
   */
  async changePassword(
    operator: OperatorCaller,
    { current, password }: OwnPasswordRequest,
    address: string,
  ): Promise<void> {
    const account = await this.proof.verifyAgain(operator, current, address);
    const hash = await this.passwords.hash(password);
    await this.database.write(async (tx) => {
      const isChanged = await this.operators.replacePassword(tx, account, hash);
      if (!isChanged) throw authProblem('STEP_UP_REFUSED', 'password was changed meanwhile');
      await this.logins.revokeOthers(tx, account.name, operator.loginId ?? '', this.clock.now());
      await this.audit.record(tx, operator, 'operator.password', account.name);
    });
  }

  /** @throws ProblemError `OPERATOR_EXISTS`. */
  async create(by: OperatorCaller, { name, role, password }: NewOperator): Promise<void> {
    const hash = await this.passwords.hash(password);
    await this.database.write(async (tx) => {
      const isNew = await this.operators.insert(tx, name, role, hash, this.clock.now());
      if (!isNew) throw authProblem('OPERATOR_EXISTS', 'an operator with this name already exists: reset it instead');
      await this.audit.record(tx, by, 'operator.create', name);
    });
  }

  /**
   * Sets a new password and optionally a role, revokes the account's logins and passkeys, and unlocks and enables it.
   *
   * @throws ProblemError `OPERATOR_NOT_FOUND`.
   */
  async reset(by: OperatorCaller, name: string, { password, role }: OperatorReset): Promise<void> {
    const hash = await this.passwords.hash(password);
    await this.database.write(async (tx) => {
      const current = await this.operators.find(name, tx);
      if (current === null) throw authProblem('OPERATOR_NOT_FOUND', 'no such operator');
      await this.operators.reset(tx, name, role ?? current.role, hash);
      await this.logins.revokeAll(tx, name, this.clock.now());
      // An intruder may have registered one.
      await this.passkeys.removeAll(tx, name);
      await this.settings.remove(tx, `setup-code/${name}`);
      await this.settings.remove(tx, `login-clients/${name}`);
      await this.audit.record(tx, by, 'operator.reset', name);
    });
  }

  /**
   * Changes an account's role, with immediate effect on its logins. Admins cannot change their own role.
   *
   * @throws ProblemError `OPERATOR_NOT_FOUND`, `OPERATOR_OWN`, `LAST_ADMIN`.
   */
  async setRole(by: OperatorCaller, name: string, role: OperatorRole): Promise<void> {
    if (by.via === 'admin' && by.name === name) {
      throw authProblem('OPERATOR_OWN', 'you cannot change your own role: ask another admin, or use the console');
    }
    await this.database.write(async (tx) => {
      const isThere = await this.lastAdmin.protect(tx, by, () => this.operators.setRole(tx, name, role));
      if (!isThere) throw authProblem('OPERATOR_NOT_FOUND', 'no such operator');
      await this.audit.record(tx, by, 'operator.role', `${name} ${role}`);
    });
  }

  async describeReview(): Promise<RestoreReviewResponse> {
    const review = await findReview(this.settings);
    if (review === null) return { review };
    const waiting = (await this.operators.list()).filter((row) => row.disabled_at === review.at);
    return { review: { accounts: waiting.map(({ name, role }) => ({ name, role })), hadSchedule: review.hadSchedule } };
  }

  /**
   * Enables some of the accounts that a restore disabled. Afterwards only a reset enables the others.
   *
   * @throws ProblemError `OPERATOR_NOT_FOUND`.
   */
  async finishReview(by: OperatorCaller, names: readonly string[]): Promise<void> {
    await this.database.write(async (tx) => {
      const review = await findReview(this.settings, tx);
      for (const name of new Set(names)) {
        if (review === null || !(await this.operators.enable(tx, name, review.at)))
          throw authProblem('OPERATOR_NOT_FOUND', `${name} is not an account that waits for confirmation`);
      }
      if (await this.settings.remove(tx, 'restore-review'))
        await this.audit.record(tx, by, 'operator.confirm', names.join(' '));
    });
  }

  /**
   * Disables an account and revokes its logins.
   *
   * @throws ProblemError `OPERATOR_NOT_FOUND`, `LAST_ADMIN`.
   */
  async disable(by: OperatorCaller, name: string): Promise<void> {
    await this.database.write(async (tx) => {
      const isThere = await this.lastAdmin.protect(tx, by, () => this.operators.disable(tx, name, this.clock.now()));
      if (!isThere) throw authProblem('OPERATOR_NOT_FOUND', 'no such operator');
      await this.logins.revokeAll(tx, name, this.clock.now());
      await this.audit.record(tx, by, 'operator.disable', name);
    });
  }
}
