import { createHash, randomUUID } from 'node:crypto';
import { Inject, Injectable, type OnModuleInit } from '@nestjs/common';
import { decodeBase64url, encodeBase64url, type Rng } from '@wardkeep/crypto/internal';
import type { LoginResponse } from '@wardkeep/operator';
import type { Request, Response } from 'express';
import { AuditRepository } from '../../platform/audit/audit.repository.js';
import { Clock } from '../../platform/clock/clock.js';
import { RNG } from '../../platform/clock/rng.js';
import { Database } from '../../platform/database/index.js';
import {
  AuthenticationService,
  callerOf,
  LoginCookieService,
  type OperatorCaller,
  type TokenCarrier,
} from '../../platform/http/index.js';
import { type LoginClient, LoginThrottleService } from './login-throttle.service.js';
import { type LoginRow, LoginsRepository } from './logins.repository.js';
import { authProblem } from './auth-problems.js';
import { type OperatorRow, OperatorsRepository } from './operators.repository.js';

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

/** The internet listener hashes differently, so that neither listener can find the other's logins. */
const hashToken = (token: Uint8Array, carrier: TokenCarrier): Uint8Array =>
  createHash('sha256')
    .update(token)
    .update(carrier === 'internet-cookie' ? carrier : '')
    .digest();

/** Manages operator logins (sessions). The node stores only a hash of each token. */
@Injectable()
export class LoginsService implements OnModuleInit {
  constructor(
    private readonly database: Database,
    private readonly operators: OperatorsRepository,
    private readonly throttle: LoginThrottleService,
    private readonly logins: LoginsRepository,
    private readonly cookie: LoginCookieService,
    private readonly audit: AuditRepository,
    private readonly authentication: AuthenticationService,
    private readonly clock: Clock,
    @Inject(RNG) private readonly rng: Rng,
  ) {}

  onModuleInit(): void {
    this.authentication.registerOperators((token, carrier, isActive) => this.authenticate(token, carrier, isActive));
  }

  clientOf(request: Request): LoginClient {
    return { address: callerOf(request), device: this.cookie.findDevice(request)?.id };
  }

  /**
   * Creates a login for an authenticated operator, and remembers the client. The token goes into a cookie or the result,
   * and cannot be retrieved again. A passkey also counts as a step-up.
   *
   * @throws ProblemError `LOGIN_REFUSED` if the account was disabled or reset since `operator` was read.
   */
  async logIn(
    operator: OperatorRow,
    { by, cookie }: { readonly by: 'password' | 'passkey'; readonly cookie: boolean },
    response: Response,
  ): Promise<LoginResponse> {
    const { address, device = randomUUID() } = this.clientOf(response.req);
    const isFresh = by === 'passkey';
    if (!cookie) return this.#issue(operator, 'bearer', isFresh, { address });
    const issued = await this.#issue(operator, this.cookie.carrierOf(response.req), isFresh, { address, device });
    const login = this.cookie.set(response, issued, LOGIN_TTL_MS);
    this.cookie.setDevice(response, { operator: operator.name, id: device });
    return login;
  }

  async #issue(
    operator: OperatorRow,
    carrier: TokenCarrier,
    isFresh: boolean,
    client: LoginClient,
  ): Promise<LoginResult> {
    const { name, role } = operator;
    const token = this.rng.bytes(TOKEN_BYTES);
    const now = this.clock.now();
    const login = {
      id: randomUUID(),
      operator_name: name,
      created_at: now,
      last_used_at: now,
      expires_at: now + LOGIN_TTL_MS,
      by_cookie: carrier === 'bearer' ? 0 : 1,
      stepped_up_until: isFresh ? now + STEP_UP_TTL_MS : 0,
    };
    await this.database.write(async (tx) => {
      const current = await this.operators.find(name, tx);
      if (current?.password_hash !== operator.password_hash || current.disabled_at !== null) {
        throw authProblem('LOGIN_REFUSED', 'name or password is wrong');
      }
      await this.logins.removeOld(tx, now - RETENTION_MS);
      await this.logins.insert(tx, { ...login, token_hash: hashToken(token, carrier) });
      await this.throttle.remember(tx, name, client);
      await this.audit.record(tx, { name, via: 'admin' }, 'login.create', login.id);
    });
    return { token: encodeBase64url(token), loginId: login.id, name, role, expiresAt: login.expires_at };
  }

  /**
   * Resolves a token to its operator. A token is valid only with the carrier that it was issued for.
   *
   * @throws ProblemError `UNAUTHENTICATED` for an unknown, expired, idle or revoked token.
   */
  async authenticate(token: string, carrier: TokenCarrier, isActive: boolean): Promise<OperatorCaller> {
    const now = this.clock.now();
    const login = await this.#findLive(token, carrier, now);
    if (login === null || (login.by_cookie === 0) !== (carrier === 'bearer')) {
      throw authProblem('UNAUTHENTICATED', 'login is unknown, expired or revoked');
    }
    if (isActive && now - login.last_used_at > TOUCH_EVERY_MS)
      await this.database.write((tx) => this.logins.touch(tx, login.id, now));
    const caller = { name: login.operator_name, role: login.role, via: 'admin', loginId: login.id } as const;
    const browser = { steppedUpUntil: login.stepped_up_until, isInternet: carrier === 'internet-cookie' };
    return { kind: 'operator', ...caller, ...(carrier === 'bearer' ? {} : browser) };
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

  async #findLive(token: string, carrier: TokenCarrier, now: number): ReturnType<LoginsRepository['findLive']> {
    let bytes: Uint8Array;
    try {
      bytes = decodeBase64url(token);
    } catch {
      return null;
    }
    return bytes.length === TOKEN_BYTES
      ? this.logins.findLive(hashToken(bytes, carrier), now, now - LOGIN_IDLE_MS)
      : null;
  }
}
