import { SoftwareAuthenticator } from './software-authenticator.js';
import { call, type TestNode, type TestResponse } from './test-node.js';

const ORIGINS = { admin: 'http://localhost:1234', internetAdmin: 'https://admin.guardian.example' } as const;

/** Settings of a node with both admin listeners behind a proxy. */
export const TWO_LISTENERS = {
  adminUrl: ORIGINS.admin,
  internetAdmin: { host: '127.0.0.1', port: 0, url: ORIGINS.internetAdmin },
  behindProxy: true,
};

type Offer = { readonly challengeId: string; readonly options: { readonly challenge: string } };

/** Sends the admin app's requests to a node with {@link TWO_LISTENERS}. It keeps cookies, and has one passkey. */
export class TestBrowser {
  readonly cookies = new Map<string, string>();
  key: SoftwareAuthenticator;

  /** @param address - The client address that the proxy reports. */
  constructor(
    private readonly node: Pick<TestNode, 'running'>,
    private readonly listener: keyof typeof ORIGINS,
    private readonly address?: string,
  ) {
    this.key = new SoftwareAuthenticator(ORIGINS[listener]);
  }

  async send(method: string, path: string, body?: unknown, extra: Record<string, string> = {}): Promise<TestResponse> {
    const origin = ORIGINS[this.listener];
    const cookie = [...this.cookies].map((pair) => pair.join('=')).join('; ');
    const forwarded = this.address === undefined ? {} : { 'x-forwarded-for': this.address };
    const headers = { host: new URL(origin).host, origin, cookie, 'wardkeep-csrf': '1', ...forwarded, ...extra };
    const port = this.node.running.ports[this.listener];
    if (port === undefined) throw new Error('node has no internet listener');
    const response = await call({ port }, method, `/admin/v1${path}`, { body, headers });
    for (const line of response.headers['set-cookie'] ?? []) {
      const [name = '', value = ''] = line.split(/[=;]/);
      this.cookies.set(name, value);
    }
    return response;
  }

  /** @returns The error code, or else the status. */
  async outcome(...request: Parameters<TestBrowser['send']>): Promise<string | number> {
    const response = await this.send(...request);
    return (response.body as { code?: string }).code ?? response.status;
  }

  /** Answers a new challenge with the passkey. */
  async proof(path: '/login/passkey' | '/step-up'): Promise<object> {
    const { challengeId, options } = (await this.send('POST', `${path}/options`, {})).body as Offer;
    return { challengeId, response: this.key.get(options.challenge) };
  }

  async logInByPasskey(): Promise<string | number> {
    return this.outcome('POST', '/login/passkey', { ...(await this.proof('/login/passkey')), cookie: true });
  }

  /** Registers the passkey with a setup code, or else with the current login. */
  async register(setup?: { readonly code: string; readonly name?: string }): Promise<TestResponse> {
    const path = setup === undefined ? '/passkeys' : '/setup/passkey';
    const offer = await this.send('POST', `${path}/options`, setup);
    if (offer.status !== 200) return offer;
    const { challengeId, options } = offer.body as Offer;
    return this.send('POST', path, {
      ...setup,
      challengeId,
      label: 'phone',
      response: this.key.create(options.challenge),
    });
  }
}
