import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { ADMIN_API, type AdminResponse } from '@wardkeep/operator';
import { problemResponse } from '@wardkeep/protocol/internal';
import { CONSOLE_SOCKET, loadNodeFile, type NodeFile } from '../../platform/config/node-config.js';
import { StartError } from '../../platform/start-error.js';
import { codeOf } from '../../platform/system-fault.js';
import { requestJson } from '../doctor/request-json.js';

const WAIT_MS = 20_000;
const STARTING = new Set(['NOT_INITIALISED', 'ENOENT', 'ECONNREFUSED']);

type SetupCode = AdminResponse<'createSetupCode'>;

/** The address of the admin app; undefined if its port changes at each start. Passkeys need `localhost`, not an IP address. */
export function findAdminUrl(
  { internetAdmin, adminUrl, admin, tls, publicUrl }: NodeFile,
  port = admin.port,
): string | undefined {
  const isLocal = ['127.0.0.1', '::1', 'localhost'].includes(admin.host);
  const isAny = ['0.0.0.0', '::'].includes(admin.host);
  const host = isLocal || isAny ? 'localhost' : admin.host.replace(/^.*:.*$/, '[$&]');
  const site = tls === undefined || isLocal ? `http://${host}` : `https://${new URL(publicUrl).hostname}`;
  return internetAdmin?.url ?? adminUrl ?? (port === 0 ? undefined : `${site}:${port}`);
}

/**
 * Asks the running node for a new setup code. It waits for one that is starting, as just after its installation.
 *
 * @throws StartError `NOT_RUNNING`, `SEALED`, or `CONFIG_INVALID`.
 */
export async function requestSetupCode(folder: string, waitMs = WAIT_MS): Promise<SetupCode> {
  const deadline = performance.now() + waitMs;
  for (;;) {
    try {
      return await askConsole(folder);
    } catch (cause) {
      if (!STARTING.has(codeOf(cause))) throw cause;
      if (performance.now() >= deadline)
        throw new StartError('NOT_RUNNING', `no node runs in ${folder}: start it, or read its log`, { cause });
      await sleep(250);
    }
  }
}

async function askConsole(folder: string): Promise<SetupCode> {
  // Not `loadConfig`, which needs the service's DATABASE_URL.
  const file = await loadNodeFile(folder);
  const socketPath = join(folder, CONSOLE_SOCKET);
  const { method, path, response } = ADMIN_API.createSetupCode;
  const { status, body } = await requestJson(`http://localhost${path}`, WAIT_MS, { socketPath, method });
  if (status < 300) return { ...response.parse(body), url: findAdminUrl(file) };
  const { code, detail } = problemResponse.parse(body);
  if (code === 'SEALED')
    throw new StartError(
      code,
      `the node is sealed: as its user, run “wardkeep guardian unseal --dir ${folder}”, which needs no passkey, then try again`,
    );
  throw new StartError('NOT_RUNNING', `the node cannot create a code now: ${detail ?? code}`);
}
