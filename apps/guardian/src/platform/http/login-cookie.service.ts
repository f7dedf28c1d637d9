import { Injectable } from '@nestjs/common';
import { encodeBase64url, utf8 } from '@wardkeep/crypto/internal';
import { CSRF_HEADER } from '@wardkeep/protocol/internal';
import type { CookieOptions, Request, Response } from 'express';
import { Keystore } from '../keystore/keystore.js';
import { problem } from '../problem/index.js';

const NAME_CHARACTERS = 8;

/** The login cookie. Browsers send a host's cookies to all of its ports, so each guardian uses its own cookie name. */
@Injectable()
export class LoginCookieService {
  constructor(private readonly keystore: Keystore) {}

  get name(): string {
    // Derived from a key that belongs to no epoch, because logins outlast epoch transitions.
    return `wardkeep-${encodeBase64url(this.keystore.lookupHmac(utf8('cookie'))).slice(0, NAME_CHARACTERS)}`;
  }

  find(request: Request): string | null {
    const start = `${this.name}=`;
    const pair = (request.headers.cookie ?? '').split(/; */).find((each) => each.startsWith(start));
    return pair === undefined ? null : pair.slice(start.length);
  }

  /** Moves a login's token into the cookie. Returns the rest of the login, for the response body. */
  set<T extends { readonly token: string }>(response: Response, login: T, lifeMs: number): Omit<T, 'token'> {
    const { token, ...rest } = login;
    response.cookie(this.name, token, { ...this.#options(response), maxAge: lifeMs });
    return rest;
  }

  clear(response: Response): void {
    response.clearCookie(this.name, this.#options(response));
  }

  /**
   * CSRF check for requests that change state. Another site cannot set the custom header, and the browser reports its
   * origin.
   *
   * @throws ProblemError `CSRF_REFUSED`.
   */
  assertSameOrigin(request: Request): void {
    const { origin = '', host } = request.headers;
    const isOwn = URL.canParse(origin) && new URL(origin).host === host;
    if (!isOwn || request.headers[CSRF_HEADER] !== '1') {
      throw problem('CSRF_REFUSED', `request must come from the node's own page, with header ${CSRF_HEADER}`);
    }
  }

  #options({ req }: Response): CookieOptions {
    return { httpOnly: true, sameSite: 'strict', path: '/', secure: req.secure };
  }
}
