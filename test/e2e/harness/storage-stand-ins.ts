// More habits of real storage: a web server in front of it, and the refusals of Google and Dropbox.
import { once } from 'node:events';
import { readFile, writeFile } from 'node:fs/promises';
import { createServer, type IncomingMessage } from 'node:http';
import { request as forward } from 'node:https';
import type { AddressInfo } from 'node:net';
import { delimiter, join } from 'node:path';
import { findProgram } from '#scripts/test/prerequisites.mjs';
import { HOST, serveTls } from './loopback-tls.js';
import { startWebdav, type StorageServer } from './storage-servers.js';

/** The status with which a web server answers by itself, or null to pass the request on. */
type Interception = (request: IncomingMessage) => number | null;

/** Puts a web server in front of a storage. */
export async function startProxy<Server extends StorageServer & { readonly cert: string }>(
  inner: Server,
): Promise<Server & { intercept: Interception }> {
  const ca = await readFile(inner.cert);
  const form = inner.form('');
  const [field, address] = form.kind === 's3' ? ['endpoint', form.endpoint] : ['url', form.url];
  const front = await serveTls((request, response) => {
    const { method, url: path, headers } = request;
    const status = proxy.intercept(request);
    if (status !== null) return void response.writeHead(status).end('<html><body>One moment</body></html>');
    const passed = forward(address, { method, path, headers, ca }, (answer) => {
      answer.pipe(response.writeHead(answer.statusCode!, answer.headers));
    });
    request.pipe(passed.on('error', () => response.destroy()));
  });
  const proxy = {
    ...inner,
    intercept: (() => null) as Interception,
    form: (folder: string) => ({ ...inner.form(folder), [field]: front.url }),
    stop: async () => void (await Promise.all([front.stop(), inner.stop()])),
  };
  return proxy;
}

/** WebDAV behind a web server that refuses a larger file by its announced length, as nginx does. Needs `rclone`. */
export async function startLimitedWebdav(maxBytes: number): Promise<StorageServer<'webdav'>> {
  const proxy = await startProxy(await startWebdav());
  proxy.intercept = ({ headers }) => (Number(headers['content-length']) > maxBytes ? 413 : null);
  return proxy;
}

const RENEWALS = {
  200: { access_token: 'renewed', token_type: 'Bearer', expires_in: 3600 },
  400: { error: 'invalid_grant' },
  503: { error: 'temporarily_unavailable' },
};
const HOSTS = ['*.googleapis.com', '*.google.com', '*.dropboxapi.com', '*.dropbox.com'];

export interface RefusingProvider {
  /** A `PATH` whose `rclone` is the real one, with this stand-in as its proxy. Only that may run {@link config}. */
  readonly path: string;
  /** An `rclone.conf` with the remotes `drive:` and `dropbox:`, whose access tokens are due for renewal. */
  readonly config: string;
  /** How every request for a token ends. 400 is a permission that has ended (RFC 6749, 5.2), and 503 an outage. */
  renewal: keyof typeof RENEWALS;
  /** The answer to every other request, in the form of Google's errors. */
  refusal: { code: number; reason: string; message: string };
  stop(): Promise<void>;
}

/** Google and Dropbox when they refuse the node. It passes no request on. Needs `rclone`. */
export async function startRefusingProvider(): Promise<RefusingProvider> {
  const provider = await serveTls((request, response) => {
    const { code, reason, message } = grant.refusal;
    const [status, body] = request.url?.endsWith('/token')
      ? [grant.renewal, RENEWALS[grant.renewal]]
      : [code, { error: { code, message, errors: [{ reason, message }] } }];
    request.resume();
    response.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify(body));
  }, HOSTS);
  const proxy = createServer().on('connect', (_, socket) => {
    socket.write('HTTP/1.1 200 OK\r\n\r\n');
    provider.server.emit('connection', socket);
  });
  await once(proxy.listen(0, HOST), 'listening');
  const address = `http://${HOST}:${(proxy.address() as AddressInfo).port}`;
  const script = `#!/bin/sh\nHTTPS_PROXY=${address} HTTP_PROXY=${address} exec '${findProgram('rclone')}' "$@"\n`;
  await writeFile(join(provider.home, 'rclone'), script, { mode: 0o700 });
  const token = JSON.stringify({ access_token: 'access', refresh_token: 'refresh', expiry: '2020-01-01T00:00:00Z' });
  const grant: RefusingProvider = {
    path: [provider.home, process.env.PATH].join(delimiter),
    config: ['drive', 'dropbox'].map((type) => `[${type}]\ntype = ${type}\ntoken = ${token}\n`).join(''),
    renewal: 200,
    refusal: { code: 401, reason: 'authError', message: 'Invalid Credentials' },
    stop: async () => void (await Promise.all([provider.stop(), once(proxy.close(), 'close')])),
  };
  return grant;
}
