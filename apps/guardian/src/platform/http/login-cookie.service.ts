import { Injectable } from '@nestjs/common';
import { encodeBase64url, equalBytes, utf8 } from '@wardkeep/crypto/internal';
import { CSRF_HEADER } from '@wardkeep/operator';
import type { CookieOptions, Request, Response } from 'express';
import { NodeConfig } from '../config/node-config.js';
import { Keystore } from '../keystore/keystore.js';
import { problem } from '../problem/index.js';
import type { TokenCarrier } from './authentication.service.js';
import { isFromInternet } from './request-context.js';

const NAME_CHARACTERS = 8;
const DEVICE_SUFFIX = '-device';
/** The longest that browsers keep a cookie. */
const DEVICE_LIFE_MS = 400 * 24 * 60 * 60_000;

/** A browser in which an operator has logged in. It authorizes nothing, but strangers cannot use up its limits. */
export type KnownDevice = { readonly operator: string; readonly id: string };

/** The login and device cookies. Browsers send a host's cookies to all of its ports, so each guardian uses its own names. */
@Injectable()
export class LoginCookieService {
  constructor(
    private readonly keystore: Keystore,
    private readonly config: NodeConfig,
  ) {}

  carrierOf(request: Request): TokenCarrier {
    return isFromInternet(request) ? 'internet-cookie' : 'cookie';
  }

  find(request: Request): string | null {
    return findCookie(request, this.#nameFor(request));
  }

  /** Moves a login's token into the cookie. Returns the rest of the login, for the response body. */
  set<T extends { readonly token: string }>(response: Response, login: T, lifeMs: number): Omit<T, 'token'> {
    const { token, ...rest } = login;
    response.cookie(this.#nameFor(response.req), token, { ...this.#options(response), maxAge: lifeMs });
    return rest;
  }

  clear(response: Response): void {
    response.clearCookie(this.#nameFor(response.req), this.#options(response));
  }

  /** @returns Null also while the node is sealed, and cannot verify the cookie. */
  findDevice(request: Request): KnownDevice | null {
    if (this.keystore.isSealed) return null;
    const value = findCookie(request, this.#nameFor(request) + DEVICE_SUFFIX);
    if (value === null) return null;
    const [operator = '', id = ''] = value.split('~');
    return equalBytes(utf8(value), utf8(this.#encodeDevice({ operator, id }))) ? { operator, id } : null;
  }

  setDevice(response: Response, device: KnownDevice): void {
    const options = { ...this.#options(response), maxAge: DEVICE_LIFE_MS };
    response.cookie(this.#nameFor(response.req) + DEVICE_SUFFIX, this.#encodeDevice(device), options);
  }

  /**
   * CSRF check for requests that change state. Another site cannot set the custom header, and the browser reports its
   * origin.
   *
   * @throws ProblemError `CSRF_REFUSED`.
   */
  assertSameOrigin(request: Request): void {
    const { origin = '', host } = request.headers;
    const url = isFromInternet(request) ? this.config.file.internetAdmin?.url : undefined;
    const isOwn =
      url === undefined ? URL.canParse(origin) && new URL(origin).host === host : origin === new URL(url).origin;
    if (!isOwn || request.headers[CSRF_HEADER] !== '1') {
      throw problem('CSRF_REFUSED', `request must come from the node's own page, with header ${CSRF_HEADER}`);
    }
  }

  #nameFor(request: Request): string {
    // Derived from a key that belongs to no epoch, because logins outlast epoch transitions.
    const name = `wardkeep-${encodeBase64url(this.keystore.lookupHmac(utf8('cookie'))).slice(0, NAME_CHARACTERS)}`;
    // Browsers let no other host, such as the portal's parent domain, set a cookie with this prefix.
    return isFromInternet(request) ? `__Host-${name}` : name;
  }

  #encodeDevice({ operator, id }: KnownDevice): string {
    return `${operator}~${id}~${encodeBase64url(this.keystore.lookupHmac(utf8(`device/${operator}~${id}`)))}`;
  }

  #options({ req }: Response): CookieOptions {
    return { httpOnly: true, sameSite: 'strict', path: '/', secure: req.secure || isFromInternet(req) };
  }
}

function findCookie({ headers }: Request, name: string): string | null {
  const pair = (headers.cookie ?? '').split(/; */).find((each) => each.startsWith(`${name}=`));
  return pair === undefined ? null : pair.slice(name.length + 1);
}
