#!/usr/bin/env node
/* wardkeep-setup, the command of the Debian package that puts a node on the internet. See docs/adr/deployment.md. */
import { configureCaddy, SITES } from './caddy.mjs';
import { parseDomain, requireInDns } from './domain.mjs';
import { configureNode, createSetupCode, planNode, SERVICE } from './guardian.mjs';
import { waitUntilServed } from './probe.mjs';
import { Changes, run, SetupError } from './system.mjs';

const USAGE = `Usage: sudo wardkeep-setup [--move] DOMAIN

Serves this guardian at https://DOMAIN and its admin app at https://admin.DOMAIN, and prints a setup code.
Both names must point to this server, and ports 80 and 443 must be open.
Run it again whenever you need a new setup code.

With --move, a guardian that has another name takes this one, once its certificates work.`;

const MOVED = `
The node tells the other guardians its new address. If it has a passphrase or unseal keys, unseal it first:
  sudo -u wardkeep wardkeep guardian unseal --dir /var/lib/wardkeep
Passkeys belong to the old name: choose "Use a setup code" to register a new one.
Keep the old name for a few months, because owners' browsers store their keys under it. Then delete its sites from ${SITES}.`;

async function configure(domain, plan) {
  for (const name of [domain, `admin.${domain}`]) await requireInDns(name);
  const changes = new Changes();
  try {
    configureCaddy(domain, plan, changes);
    if (plan.isMove) await requireCertificates(domain);
    await configureNode(domain, plan, changes);
    run(['systemctl', 'enable', 'caddy', SERVICE], 'NODE_FAILED', 'The services cannot be set to start at boot.');
  } catch (error) {
    changes.undo();
    throw error;
  }
}

/** A certificate shows that the internet reaches this server under the name. The node may be stopped, and does not know the name yet. */
async function requireCertificates(domain) {
  for (const name of [domain, `admin.${domain}`]) {
    const problem = await waitUntilServed({ port: 443, name, path: '/', anyStatus: true }, 60);
    if (problem === null) continue;
    const advice = 'The node keeps its old address. Check that the DNS records point to this server, and try again.';
    throw new SetupError('HTTPS_PENDING', `https://${name} does not work yet (${problem}).\n${advice}`);
  }
}

async function requireHttps(name, path) {
  const problem = await waitUntilServed({ port: 443, name, path }, 60);
  if (problem === null) return;
  const advice = `Check that its DNS records point to this server, and that ports 80 and 443 are open in every firewall.
Then run this command again. The node is running, and Caddy keeps trying: see "journalctl -u caddy".`;
  throw new SetupError('HTTPS_PENDING', `https://${name} does not work yet (${problem}).\n${advice}`);
}

async function setUp(domain, mayMove) {
  if (process.getuid() !== 0)
    throw new SetupError('ROOT_REQUIRED', `Run: sudo wardkeep-setup ${mayMove ? '--move ' : ''}${domain}`);
  // Other users must be able to enter the folders, and a plain "su" leaves /usr/sbin off the PATH.
  process.umask(0o022);
  process.chdir('/');
  process.env.PATH += ':/usr/sbin:/sbin';
  console.log('Setting up Caddy and the node…');
  const plan = planNode(domain, mayMove);
  await configure(domain, plan);
  console.log('Waiting for the certificates…');
  await requireHttps(domain, '/health/live');
  await requireHttps(`admin.${domain}`, '/');
  if (plan.isMove) console.log(MOVED);
  console.log(`
Your guardian runs at https://${domain}

  Open:        https://admin.${domain}
  Setup code:  ${createSetupCode()}

Keep the code to yourself. If it expires or you lose your passkey, run this command again.`);
}

const args = process.argv.slice(2).filter((word) => word !== '--move');
if (args.includes('--help') || args.includes('-h')) console.log(USAGE);
else if (args.length !== 1) {
  console.error(USAGE);
  process.exitCode = 2;
} else {
  try {
    await setUp(parseDomain(args[0]), process.argv.includes('--move'));
  } catch (error) {
    // A system error's message has its code and path.
    console.error(error instanceof SetupError || error.syscall ? error.message : error);
    process.exitCode = 1;
  }
}
