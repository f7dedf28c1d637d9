import { createHash, randomUUID } from 'node:crypto';
import { Inject, Injectable, type OnModuleInit } from '@nestjs/common';
import { decodeBase64url, encodeBase64url, type Rng } from '@wardkeep/crypto/internal';
import type { LoginResponse, LoginRequest } from '@wardkeep/protocol/internal';
import { AuditRepository } from '../../platform/audit/audit.repository.js';
import { Clock } from '../../platform/clock/clock.js';
import { RNG } from '../../platform/clock/rng.js';
import { Database } from '../../platform/database/index.js';
import { AuthenticationService, type OperatorCaller, type TokenCarrier } from '../../platform/http/index.js';
import { ProblemError } from '../../platform/problem/index.js';
import { type LoginRow, LoginsRepository } from './logins.repository.js';
import { authProblem } from './auth-problems.js';
import { type OperatorRow, OperatorsRepository } from './operators.repository.js';
import { PasswordService } from './password.service.js';
import { UnknownOperatorRepository } from './unknown-operator.repository.js';

/** Failed password attempts after which an account is first locked. */
export const FREE_FAILURES = 5;
const FIRST_LOCK_MS = 30_000;
const MAX_LOCK_MS = 24 * 60 * 60_000;

/**
 * Whether a stored lock is still active. A lock that ends later than the longest lockout predates a clock rollback. It
 * is ignored, or the operator would be locked out until the clock catches up.
 */
const isLocked = (until: number, now: number): boolean => until > now && until <= now + MAX_LOCK_MS;

/** Lockout in milliseconds, given the attempts since the last success including this one. Doubles with each failure. */
const lockoutAfter = (failures: number): number =>
  failures < FREE_FAILURES ? 0 : Math.min(MAX_LOCK_MS, FIRST_LOCK_MS * 2 ** Math.min(failures - FREE_FAILURES, 20));

/** Absolute lifetime of a login. */
export const LOGIN_TTL_MS = 12 * 60 * 60_000;
/** Idle timeout of a login. */
export const LOGIN_IDLE_MS = 60 * 60_000;
/** How long a step-up authentication stays valid. */
export const STEP_UP_TTL_MS = 5 * 60_000;
const TOUCH_EVERY_MS = 60_000;
const RETENTION_MS = 30 * 24 * 60 * 60_000;
const TOKEN_BYTES = 32;

type LoginResult = LoginResponse & { readonly token: string };

const hashToken = (token: Uint8Array): Uint8Array => createHash('sha256').update(token).digest();

/** Manages operator logins (sessions). The node stores only a hash of each token. */
@Injectable()
export class LoginsService implements OnModuleInit {
  constructor(
    private readonly database: Database,
    private readonly operators: OperatorsRepository,
    private readonly unknown: UnknownOperatorRepository,
    private readonly logins: LoginsRepository,
    private readonly passwords: PasswordService,
    private readonly audit: AuditRepository,
    private readonly authentication: AuthenticationService,
    private readonly clock: Clock,
    @Inject(RNG) private readonly rng: Rng,
  ) {}

  onModuleInit(): void {
    this.authentication.registerOperators((token, carrier) => this.authenticate(token, carrier));
  }

  /** @throws ProblemError `LOGIN_REFUSED` or `LOGIN_LOCKED`, identically for unknown names. */
  async logIn({ name, password, cookie }: LoginRequest): Promise<LoginResult> {
    const operator = await this.verifyPassword(name, password);
    return this.issue(operator, cookie ? 'cookie' : 'bearer', false);
  }

  /** @throws ProblemError as {@link logIn}. */
  private async verifyPassword(name: string, password: string): Promise<OperatorRow> {
    const operator = await this.#countAttempt(name);
    const isUsable = operator?.disabled_at === null;
    const isRight = await this.passwords.verify(isUsable ? operator.password_hash : null, password);
    if (!isRight || operator === null) throw authProblem('LOGIN_REFUSED', 'name or password is wrong');
    await this.database.write((tx) => this.operators.clearAttempts(tx, name));
    return operator;
  }

  /**
   * Creates a login for an authenticated operator. Its token cannot be retrieved again.
   *
   * @param isFresh - Whether the authentication also counts as a step-up.
   * @throws ProblemError `LOGIN_REFUSED` if the account was disabled or reset since `operator` was read.
   */
  async issue(operator: OperatorRow, carrier: TokenCarrier, isFresh: boolean): Promise<LoginResult> {
    const { name, role } = operator;
    const token = this.rng.bytes(TOKEN_BYTES);
    const now = this.clock.now();
    const login = {
      id: randomUUID(),
      operator_name: name,
      created_at: now,
      last_used_at: now,
      expires_at: now + LOGIN_TTL_MS,
      by_cookie: carrier === 'cookie' ? 1 : 0,
      stepped_up_until: isFresh ? now + STEP_UP_TTL_MS : 0,
    };
    await this.database.write(async (tx) => {
      const current = await this.operators.find(name, tx);
      if (current?.password_hash !== operator.password_hash || current.disabled_at !== null) {
        throw authProblem('LOGIN_REFUSED', 'name or password is wrong');
      }
      await this.logins.removeOld(tx, now - RETENTION_MS);
      await this.logins.insert(tx, { ...login, token_hash: hashToken(token) });
      await this.audit.record(tx, { name, via: 'admin' }, 'login.create', login.id);
    });
    return { token: encodeBase64url(token), loginId: login.id, name, role, expiresAt: login.expires_at };
  }

  /**
   * Resolves a token to its operator. A token is valid only with the carrier that it was issued for.
   *
   * @throws ProblemError `UNAUTHENTICATED` for an unknown, expired, idle or revoked token.
   */
  async authenticate(token: string, carrier: TokenCarrier): Promise<OperatorCaller> {
    const now = this.clock.now();
    const login = await this.#findLive(token, now);
    if (login === null || (login.by_cookie === 1) !== (carrier === 'cookie')) {
      throw authProblem('UNAUTHENTICATED', 'login is unknown, expired or revoked');
    }
    if (now - login.last_used_at > TOUCH_EVERY_MS)
      await this.database.write((tx) => this.logins.touch(tx, login.id, now));
    const caller = { name: login.operator_name, role: login.role, via: 'admin', loginId: login.id } as const;
    return { kind: 'operator', ...caller, ...(carrier === 'cookie' ? { steppedUpUntil: login.stepped_up_until } : {}) };
  }

  /**
   * Creates a login after passkey authentication, which also counts as a step-up.
   *
   * @throws ProblemError `LOGIN_REFUSED` if the account is disabled.
   */
  async issueTo(name: string, carrier: TokenCarrier): Promise<LoginResult> {
    const operator = await this.operators.find(name);
    if (operator === null) throw authProblem('LOGIN_REFUSED', 'name or password is wrong');
    return this.issue(operator, carrier, true);
  }

  /** @throws ProblemError `STEP_UP_REFUSED`, `LOGIN_LOCKED`. */
  async stepUpByPassword(operator: OperatorCaller, password: string): Promise<number> {
    await this.provePassword(operator, password);
    return this.stepUp(operator, 'password');
  }

  /**
   * Re-verifies a logged-in operator's password. Attempts count towards the lockout.
   *
   * @throws ProblemError `STEP_UP_REFUSED`, `LOGIN_LOCKED`.
   */
  async provePassword(operator: OperatorCaller, password: string): Promise<OperatorRow> {
    try {
      return await this.verifyPassword(operator.name, password);
    } catch (error) {
      const isWrong = error instanceof ProblemError && error.code === 'LOGIN_REFUSED';
      throw isWrong ? authProblem('STEP_UP_REFUSED', 'password is wrong') : error;
    }
  }

  /** Records a successful step-up. Returns when it expires, in milliseconds since the Unix epoch. */
  async stepUp(operator: OperatorCaller, how: 'password' | 'passkey'): Promise<number> {
    const until = this.clock.now() + STEP_UP_TTL_MS;
    const { loginId } = operator;
    if (loginId === undefined) return until;
    await this.database.write(async (tx) => {
      await this.logins.stepUp(tx, loginId, until);
      await this.audit.record(tx, operator, 'login.step-up', how);
    });
    return until;
  }

  /** Checks that a login is still valid, without resetting its idle timeout. */
  isLive(loginId: string): Promise<boolean> {
    const now = this.clock.now();
    return this.logins.isLive(loginId, now, now - LOGIN_IDLE_MS);
  }

  /** @returns The operator's active logins, or everyone's for an admin, oldest first. */
  list(operator: OperatorCaller): Promise<LoginRow[]> {
    const now = this.clock.now();
    return this.logins.listLive(operator.role === 'admin' ? null : operator.name, now, now - LOGIN_IDLE_MS);
  }

  /** @throws ProblemError `LOGIN_NOT_FOUND`, also for another operator's login unless the caller is an admin. */
  async revoke(operator: OperatorCaller, id: string): Promise<void> {
    const owner = operator.role === 'admin' ? null : operator.name;
    await this.database.write(async (tx) => {
      if (!(await this.logins.revoke(tx, id, owner, this.clock.now())))
        throw authProblem('LOGIN_NOT_FOUND', 'no such login');
      await this.audit.record(tx, operator, 'login.revoke', id);
    });
  }

  /**
   * Counts an attempt before the password is checked, so that parallel attempts cannot outrun the lockout. Unknown
   * names are looked up, counted and locked in the same way.
   */
  #countAttempt(name: string): Promise<OperatorRow | null> {
    return this.database.write(async (tx) => {
      const operator = await this.operators.find(name, tx);
      const unknown = await this.unknown.find(tx, name);
      const { failures, locked_until: until } = operator ?? unknown ?? { failures: 0, locked_until: 0 };
      const now = this.clock.now();
      if (isLocked(until, now)) {
        const retryAfter = Math.ceil((until - now) / 1000);
        throw authProblem('LOGIN_LOCKED', `too many wrong passwords, wait ${retryAfter} seconds`, { retryAfter });
      }
      const lockedFor = lockoutAfter(failures + 1);
      const lockedUntil = lockedFor === 0 ? 0 : now + lockedFor;
      const counter = operator === null ? this.unknown : this.operators;
      if (!(await counter.countAttempt(tx, name, failures, lockedUntil))) {
        throw authProblem('LOGIN_LOCKED', 'another login is being checked, try again', { retryAfter: 1 });
      }
      return operator;
    });
  }

  async #findLive(token: string, now: number): ReturnType<LoginsRepository['findLive']> {
    let bytes: Uint8Array;
    try {
      bytes = decodeBase64url(token);
    } catch {
      return null;
    }
    return bytes.length === TOKEN_BYTES ? this.logins.findLive(hashToken(bytes), now, now - LOGIN_IDLE_MS) : null;
  }
}
