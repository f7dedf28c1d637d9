/* Adds the node's sites to the machine's Caddy. They go in a file of their own; the Caddyfile gets one line, which postrm removes. */
import { existsSync, readFileSync, realpathSync } from 'node:fs';
import { run, SetupError, succeeds } from './system.mjs';

const CADDYFILE = '/etc/caddy/Caddyfile';
export const SITES = '/etc/caddy/wardkeep/guardian.caddy';
/** A pattern, so that Caddy still starts if the file is deleted. */
const IMPORT = 'import /etc/caddy/wardkeep/*.caddy';
const OWN_PROXY = 'To keep another web server, see "With nginx" in /usr/lib/wardkeep/deploy/runbook.md.';

/** The blocks of a file of ours, each with its host name and the port that it forwards to. */
const parseSites = (text) =>
  [...text.matchAll(/^(\S+) \{$.*?reverse_proxy \S+:(\d+).*?^\}\n/gms)].map(([block, host, port]) => ({
    block,
    host,
    port,
  }));

function shippedSites(domain) {
  const fill = (_, name, fallback) => (name === 'WARDKEEP_DOMAIN' ? domain : fallback);
  return parseSites(
    readFileSync(new URL('../../Caddyfile', import.meta.url), 'utf8').replace(/\{\$(\w+):(.*?)\}/g, fill),
  );
}

/** The HTTPS routes of the configuration on disk. Not `caddy validate`, which would create the sites' log files as root. */
function readRoutes(advice) {
  const { apps } = JSON.parse(run(['caddy', 'adapt', '--config', CADDYFILE], 'CADDYFILE_INVALID', advice));
  return Object.values(apps?.http?.servers ?? {})
    .filter(({ listen }) => listen.some((address) => address.endsWith(':443')))
    .flatMap(({ routes = [] }) => routes);
}

/** Leaves out a site that the operator already forwards to the node. Owners' keys and kits still need a former name. */
function sitesToWrite(domain, keepsFormer) {
  const routes = readRoutes(`Caddy cannot read ${CADDYFILE}. Correct it first.`);
  const written = isImported() && existsSync(SITES) ? parseSites(readFileSync(SITES, 'utf8')) : [];
  const shipped = shippedSites(domain);
  const former = written.filter(({ host }) => keepsFormer && shipped.every((site) => site.host !== host));
  return [...shipped, ...former].filter(({ host, port }) => {
    const route = routes.find(({ match = [] }) =>
      match.some((each) => each.host?.some((name) => name.toLowerCase() === host)),
    );
    if (route === undefined || written.some((site) => site.host === host)) return true;
    if (new RegExp(`"dial":"(127\\.0\\.0\\.1|localhost)?:${port}"`).test(JSON.stringify(route))) return false;
    const advice = `Choose another name, or remove that site from ${CADDYFILE}.`;
    throw new SetupError('DOMAIN_IN_USE', `Caddy already serves something else at ${host}. ${advice}`);
  });
}

const isImported = () =>
  readFileSync(CADDYFILE, 'utf8')
    .split('\n')
    .some((line) => line.trim() === IMPORT);

/** Makes Caddy serve the node and the admin app. Caddy keeps its running configuration if it refuses the new one. */
export function configureCaddy(domain, { isKnown = false }, changes) {
  if (!succeeds('caddy', 'version') || !existsSync(CADDYFILE))
    throw new SetupError('CADDY_MISSING', `Install Caddy first: apt install caddy. ${OWN_PROXY}`);
  if (succeeds('systemctl', 'is-active', 'caddy-api'))
    throw new SetupError(
      'CADDY_FAILED',
      'Caddy is configured through its API. Add the sites of /usr/lib/wardkeep/deploy/Caddyfile there.',
    );
  const blocks = sitesToWrite(domain, isKnown).map(({ block }) => block);
  changes.write(SITES, ['# Written by wardkeep-setup, which replaces any edits.\n', ...blocks].join('\n'));
  if (!isImported()) {
    const before = readFileSync(CADDYFILE);
    const line = `${before.toString().endsWith('\n') ? '' : '\n'}${IMPORT}\n`;
    changes.write(realpathSync(CADDYFILE), Buffer.concat([before, Buffer.from(line)]));
  }
  readRoutes(
    `Caddy cannot add sites to ${CADDYFILE}. If that has a single site without braces, put braces around its body.`,
  );

  const wasActive = succeeds('systemctl', 'is-active', 'caddy');
  const advice = `Caddy did not load the sites. Another program may be using port 80 or 443: see "journalctl -u caddy". ${OWN_PROXY}`;
  changes.onUndo('systemctl', wasActive ? 'reload-or-restart' : 'stop', 'caddy');
  // Also without a change: a reload makes Caddy ask for a missing certificate at once.
  run(['systemctl', 'reload-or-restart', 'caddy'], 'CADDY_FAILED', advice);
}
