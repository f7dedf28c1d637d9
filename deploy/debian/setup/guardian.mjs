/* Gives the node its domain: through presets early in its first run, and in node.json afterwards. */
import { findProblem, waitUntilServed } from './probe.mjs';
import { findFile, run, SetupError, succeeds } from './system.mjs';

export const SERVICE = 'wardkeep-guardian';
const FOLDER = '/var/lib/wardkeep';
const SETTINGS = `${FOLDER}/node.json`;
const PRESETS = '/etc/wardkeep/setup.env';
/** The wizard's steps before the node's address goes to other guardians. */
const EARLY_STEPS = ['node', 'address', 'alerts', 'federation'];
const SEE_LOG = `See "journalctl -u ${SERVICE}".`;

const presetsOf = (
  domain,
) => `# Written by wardkeep-setup. These apply only during the node's first run; node.json holds its settings.
WARDKEEP_DOMAIN=${domain}
WARDKEEP_TRUSTED_PROXIES=127.0.0.1
WARDKEEP_SHARE_FILES_DIR=/var/backups/wardkeep
`;

const internetAdminOf = (domain) => ({ host: '127.0.0.1', port: 8422, url: `https://admin.${domain}` });

function findJson(path) {
  const text = findFile(path)?.content.toString();
  try {
    // trim() also removes a byte order mark.
    return text === undefined ? null : JSON.parse(text.trim());
  } catch ({ message }) {
    throw new SetupError('CONFIG_INVALID', `${path} is not JSON in UTF-8: ${message}`);
  }
}

/** Other guardians and owners know a node by its address, and passkeys belong to theirs, so only --move replaces them. */
function listFaults(settings, domain) {
  const wanted = internetAdminOf(domain);
  const { publicUrl, behindProxy, tls, internetAdmin = wanted } = settings;
  const show = (value) => JSON.stringify(value) ?? 'absent';
  return [
    ['publicUrl', publicUrl?.replace(/\/$/, ''), `https://${domain}`],
    ['public.port', settings.public?.port, 8420],
    ['behindProxy', behindProxy, true],
    ['tls', tls, undefined],
    ['internetAdmin.url', internetAdmin.url?.replace(/\/$/, ''), wanted.url],
    ['internetAdmin.port', internetAdmin.port, wanted.port],
  ]
    .filter(([, found, needed]) => found !== needed)
    .map(([name, found, needed]) => `\n  ${name} is ${show(found)}, not ${show(needed)}`);
}

const movedTo = (settings, domain) => ({
  ...settings,
  publicUrl: `https://${domain}`,
  internetAdmin: { ...internetAdminOf(domain), ...settings.internetAdmin, url: `https://admin.${domain}` },
});

function differs(settings, domain) {
  const faults = listFaults(settings, domain).join('');
  const canMove = listFaults(movedTo(settings, domain), domain).length === 0;
  const advice = canMove ? `\nTo move it to the new name, run: sudo wardkeep-setup --move ${domain}` : '';
  return new SetupError('NODE_DIFFERS', `This node is already set up differently. In ${SETTINGS}:${faults}${advice}`);
}

/** Returns the file to write, if any, whether the node has to read it, and whether others may know its address. Changes nothing. */
export function planNode(domain, mayMove) {
  const settings = findJson(SETTINGS);
  const internetAdmin = internetAdminOf(domain);
  if (settings === null || EARLY_STEPS.includes(findJson(`${FOLDER}/first-run.json`)?.step))
    return { file: [PRESETS, presetsOf(domain)], isChanged: settings?.internetAdmin?.url !== internetAdmin.url };
  const isMove = mayMove && listFaults(settings, domain).length > 0;
  const wanted = isMove
    ? movedTo(settings, domain)
    : { ...settings, internetAdmin: settings.internetAdmin ?? internetAdmin };
  if (listFaults(wanted, domain).length > 0) throw differs(wanted, domain);
  if (!isMove && settings.internetAdmin !== undefined) return { isChanged: false, isKnown: true };
  return { file: [SETTINGS, `${JSON.stringify(wanted, null, 2)}\n`], isChanged: true, isKnown: true, isMove };
}

/** Restarts a node only if it has to, because one with a passphrase starts sealed. */
export async function configureNode(domain, { file, isChanged }, changes) {
  if (file !== undefined) changes.write(...file);
  const adminApp = { port: 8422, name: `admin.${domain}`, path: '/' };
  const isActive = () => succeeds('systemctl', 'is-active', SERVICE);
  if (!isChanged && isActive() && (await findProblem(adminApp)) === null) return;
  changes.onUndo('systemctl', isActive() ? 'restart' : 'stop', SERVICE);
  run(['systemctl', 'restart', SERVICE], 'NODE_FAILED', `The node did not start. ${SEE_LOG}`);
  const problem = await waitUntilServed(adminApp, 300, isActive);
  if (problem !== null) throw new SetupError('NODE_FAILED', `The node does not answer (${problem}). ${SEE_LOG}`);
}

export function createSetupCode() {
  const command = ['runuser', '-u', 'wardkeep', '--', '/usr/bin/wardkeep-guardian', 'setup-code', '--dir', FOLDER];
  return JSON.parse(run(command, 'NODE_FAILED', 'The node runs, but gave no setup code.')).code;
}
