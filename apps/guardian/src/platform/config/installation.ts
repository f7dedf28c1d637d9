/** Works out how an operator reaches this node's console from a terminal on its machine. */
import { existsSync, readFileSync } from 'node:fs';
import { userInfo } from 'node:os';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { type Installation, INSTALLATION_KINDS } from '@wardkeep/operator';
import { quoted } from '../files/shell-word.js';
import { codeOf } from '../system-fault.js';

/** Folder of a node that runs from `deploy/Dockerfile`. */
export const CONTAINER_FOLDER = '/data';
const CLI = new URL('../../../../../scripts/bin/wardkeep.mjs', import.meta.url);

/** The image sets the user and the folder. Commands that ask for a passphrase need a terminal. */
const IN_CONTAINER = {
  docker: 'docker compose exec guardian wardkeep',
  umbrel: 'sudo docker exec -it wardkeep-guardian_guardian_1 wardkeep',
  startos: 'start-cli package attach wardkeep -n guardian -- wardkeep',
} as const;

export function describeInstallation(folder: string): Installation {
  // WARDKEEP_INSTALLATION: `host`, `docker`, `umbrel` or `startos`: whose commands the admin app shows. The packages set it where needed.
  const given = process.env.WARDKEEP_INSTALLATION;
  const kind = INSTALLATION_KINDS.find((each) => each === given) ?? (folder === CONTAINER_FOLDER ? 'docker' : 'host');
  if (kind !== 'host') return { kind, command: { before: IN_CONTAINER[kind], after: '' } };
  const before = [...switchUser(), ...program()].map(quoted).join(' ');
  return { kind, command: { before, after: `--dir ${quoted(folder)}` } };
}

/** A server without sudo is administered as root. */
function switchUser(): string[] {
  try {
    const { username } = userInfo();
    return existsSync('/usr/bin/sudo') ? ['sudo', '-u', username] : ['runuser', '-u', username, '--'];
  } catch (error) {
    // The node's user id has no account to switch to.
    if (codeOf(error) === 'ERR_SYSTEM_ERROR') return [];
    throw error;
  }
}

/** Full paths, because sudo replaces PATH. Only the Debian package's command names its own Node.js. */
function program(): string[] {
  const installed = join(dirname(process.argv[1] ?? process.execPath), 'wardkeep');
  if (!installed.endsWith('/bin/wardkeep') || !existsSync(installed)) return [process.execPath, fileURLToPath(CLI)];
  const namesRuntime = readFileSync(installed, 'utf8').startsWith(`#!${process.execPath}\n`);
  return namesRuntime ? [installed] : [process.execPath, installed];
}
