import { Injectable } from '@nestjs/common';
import type { Request } from 'express';
import type { TokenKind } from '@wardkeep/protocol/internal';
import type { OperatorCaller, RequestContext } from './request-context.js';

/** The request data available to the authenticator of a public route. */
export type AuthenticationRequest = {
  readonly method: string;
  /** Path and query as sent. */
  readonly url: string;
  readonly headers: Request['headers'];
};

/** An authenticated caller, and the signed digest of the body, which has not been read yet. */
export type Admitted = {
  readonly caller: unknown;
  /** SHA-256 of the body, base64url. */
  readonly bodyDigest: string;
  readonly signing?: RequestContext['signing'];
};

/** Identifies the caller from the headers alone, or throws a ProblemError. */
type Authenticator = (request: AuthenticationRequest) => Promise<Admitted>;

/** How a login token is sent: in an `Authorization` header, or in the cookie of the admin or the internet listener. */
export type TokenCarrier = 'bearer' | 'cookie' | 'internet-cookie';

/** Resolves a login token to an operator, or throws ProblemError `UNAUTHENTICATED`. `isActive` restarts the idle timeout. */
type OperatorAuthenticator = (token: string, carrier: TokenCarrier, isActive: boolean) => Promise<OperatorCaller>;

/** Throws a ProblemError unless a token is valid. A missing token is the empty string. */
type TokenCheck = (token: string) => Promise<void> | void;

/** Registry of the authenticators that modules provide to the access guard. */
@Injectable()
export class AuthenticationService {
  readonly #callers = new Map<string, Authenticator>();
  readonly #tokens = new Map<TokenKind, TokenCheck>();
  #operators: OperatorAuthenticator | undefined;

  /** Registers the authenticator for `by: 'header'` routes of one kind of caller, such as `peer`. */
  register(who: string, authenticator: Authenticator): void {
    if (this.#callers.has(who)) throw new Error(`${who} already has an authenticator`);
    this.#callers.set(who, authenticator);
  }

  registerOperators(authenticator: OperatorAuthenticator): void {
    this.#operators = authenticator;
  }

  /** Registers the check for routes with `@RequireToken(kind)`. */
  registerToken(kind: TokenKind, check: TokenCheck): void {
    this.#tokens.set(kind, check);
  }

  async requireToken(kind: TokenKind, token: string): Promise<void> {
    const check = this.#tokens.get(kind);
    if (check === undefined) throw new Error(`no check for ${kind} tokens`);
    await check(token);
  }

  find(who: string): Authenticator | null {
    return this.#callers.get(who) ?? null;
  }

  get operators(): OperatorAuthenticator {
    if (this.#operators === undefined) throw new Error('no authenticator for operators');
    return this.#operators;
  }
}
