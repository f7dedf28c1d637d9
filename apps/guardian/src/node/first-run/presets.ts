/** The settings that an installation passes to a new node in the environment. */
import { readFile } from 'node:fs/promises';
import { isIP } from 'node:net';
import { UNSET_NODE } from '@wardkeep/operator';
import { findText, isProtocolError, parseNodeAddress, WRONG_ENCODING } from '@wardkeep/protocol/internal';
import { ADMIN_PORT, INTERNET_ADMIN_PORT, PROXIED_PORT } from '../../platform/config/default-ports.js';
import { NodeFile, parseSettings, type StartOptions } from '../../platform/config/node-config.js';
import { StartError } from '../../platform/start-error.js';
import { toStartError } from '../../platform/system-fault.js';

type PresetName =
  | 'domain'
  | 'publicUrl'
  | 'internetAdminUrl'
  | 'bind'
  | 'trustedProxies'
  | 'shareFilesFolder'
  | 'setupCodeFile';
/** Unparsed, because a node that is set up ignores them, valid or not. */
export type Presets = Readonly<Partial<Record<PresetName, string | undefined>>>;

/** Empty values count as unset, as Compose passes them for variables that are not defined. */
export function readPresets(): Presets {
  const given = {
    // WARDKEEP_DOMAIN: First run: the public URL is `https://DOMAIN`, and that of the internet admin listener `https://admin.DOMAIN`.
    domain: process.env.WARDKEEP_DOMAIN,
    // WARDKEEP_PUBLIC_URL: First run: the public URL. It overrides the domain's.
    publicUrl: process.env.WARDKEEP_PUBLIC_URL,
    // WARDKEEP_INTERNET_ADMIN_URL: First run: the URL of the internet admin listener. It overrides the domain's.
    internetAdminUrl: process.env.WARDKEEP_INTERNET_ADMIN_URL,
    // WARDKEEP_BIND: First run: the address that the listeners bind, by default 127.0.0.1.
    bind: process.env.WARDKEEP_BIND,
    // WARDKEEP_TRUSTED_PROXIES: First run: `trustedProxies`, separated by commas.
    trustedProxies: process.env.WARDKEEP_TRUSTED_PROXIES,
    // WARDKEEP_SHARE_FILES_DIR: First run: the folder in which a restore looks for share files.
    shareFilesFolder: process.env.WARDKEEP_SHARE_FILES_DIR,
    // WARDKEEP_SETUP_CODE_FILE: First run: a file with the setup code for the first operator, of 16 to 128 letters and digits.
    setupCodeFile: process.env.WARDKEEP_SETUP_CODE_FILE,
  };
  return Object.fromEntries(
    Object.entries(given).flatMap(([name, value]) => (value?.trim() ? [[name, value.trim()]] : [])),
  );
}

const invalid = (variable: string, fault: string): StartError =>
  new StartError('CONFIG_INVALID', `${variable}: ${fault}`);

/** The content of a new node's `node.json`. */
export function newNodeFile(presets: Presets, { publicPort, adminPort }: StartOptions): NodeFile {
  const host = '127.0.0.1';
  const plain = parseSettings({
    name: UNSET_NODE.name,
    publicUrl: UNSET_NODE.url,
    public: { host, port: PROXIED_PORT },
    admin: { host, port: adminPort ?? ADMIN_PORT },
    // The wizard sets up no certificate, so something else ends TLS.
    behindProxy: true,
  });
  const file = applyPresets(plain, presets, {});
  return { ...file, public: { ...file.public, port: publicPort ?? file.public.port } };
}

/**
 * Applies the presets that differ from the former ones. One that is unset changes nothing.
 *
 * @throws StartError `CONFIG_INVALID`, which names the variable.
 */
export function applyPresets(file: NodeFile, presets: Presets, former: Presets): NodeFile {
  const [now, before] = [parsePresets(presets), parsePresets(former)];
  const [publicUrl, adminUrl, host, proxies] = (['publicUrl', 'adminUrl', 'host', 'proxies'] as const).map((name) =>
    now[name] === before[name] ? undefined : now[name],
  );
  const bind = host === undefined ? {} : { host };
  const internetAdmin =
    adminUrl === undefined
      ? file.internetAdmin
      : { host: file.public.host, port: findDirectPort(adminUrl) ?? INTERNET_ADMIN_PORT, url: adminUrl };
  return parseSettings({
    ...file,
    publicUrl: publicUrl ?? file.publicUrl,
    public: { ...file.public, ...bind, port: findDirectPort(publicUrl) ?? file.public.port },
    admin: { ...file.admin, ...bind },
    internetAdmin: internetAdmin && { ...internetAdmin, ...bind },
    trustedProxies: proxies === undefined ? file.trustedProxies : parseProxies(proxies),
  });
}

function parsePresets({ domain, publicUrl, internetAdminUrl, bind, trustedProxies }: Presets) {
  const site = parseDomain(domain);
  return {
    publicUrl: parseUrl('WARDKEEP_PUBLIC_URL', publicUrl) ?? (site && `https://${site}`),
    adminUrl: parseUrl('WARDKEEP_INTERNET_ADMIN_URL', internetAdminUrl) ?? (site && `https://admin.${site}`),
    host: bind,
    proxies: trustedProxies,
  };
}

function parseUrl(variable: string, text: string | undefined): string | undefined {
  try {
    return text && parseNodeAddress(text);
  } catch (error) {
    throw isProtocolError(error) ? invalid(variable, error.message) : error;
  }
}

function parseDomain(text: string | undefined): string | undefined {
  const url = parseUrl('WARDKEEP_DOMAIN', text);
  if (url === undefined) return undefined;
  const { host, hostname, pathname } = new URL(url);
  if (pathname === '/' && isIP(hostname) === 0 && !hostname.startsWith('[')) return host;
  throw invalid('WARDKEEP_DOMAIN', 'must be a domain name, such as guardian.example');
}

function parseProxies(text: string): string[] {
  const proxies = text.split(/[\s,]+/).filter((each) => each !== '');
  if (NodeFile.shape.trustedProxies.safeParse(proxies).success) return proxies;
  throw invalid('WARDKEEP_TRUSTED_PROXIES', 'must be IP addresses or CIDR networks, separated by commas');
}

/** A plain HTTP address is on this machine and has no proxy, so its port is the listener's. */
function findDirectPort(url: string | undefined): number | undefined {
  return url?.startsWith('http:') === true ? Number(new URL(url).port || 80) : undefined;
}

/** @throws StartError `CONFIG_INVALID`, or a file system error. */
export async function readSetupCode(path: string): Promise<string> {
  const bytes = await readFile(path).catch((cause: unknown) => {
    throw toStartError(cause, 'WARDKEEP_SETUP_CODE_FILE cannot be read');
  });
  const code = findText(bytes)?.trim();
  if (code === undefined) throw invalid('WARDKEEP_SETUP_CODE_FILE', `the file ${WRONG_ENCODING}`);
  // A code is compared by these characters alone, so others add no strength.
  if (code.replace(/[^0-9a-z]/gi, '').length >= 16 && code.length <= 128 && !/[\r\n]/.test(code)) return code;
  throw invalid('WARDKEEP_SETUP_CODE_FILE', 'the file must hold one line of 16 to 128 letters and digits');
}
