/**
 * A node as each kind of installation starts it, and a terminal on its machine. The programs are real. Docker and StartOS
 * are stand-ins, which enter the node's environment only for the names in the shipped files.
 */
import { findFreePort } from '@wardkeep/testing/free-ports';
import { execFileSync, spawn } from 'node:child_process';
import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { ROOT } from '#scripts/processes.mjs';
import { ignoreCodes, waitFor } from '../../e2e/harness/index.js';
import { read } from '../../e2e/home/shipped.js';
import { kill } from '../../e2e/support/interrupted/guardian-command.js';

export const INSTALLATIONS = ['package', 'archive', 'checkout', 'docker', 'umbrel', 'startos'] as const;
type Kind = (typeof INSTALLATIONS)[number];

function shipped(path: string, pattern: RegExp): string {
  const found = pattern.exec(read(`deploy/${path}`))?.[1];
  if (found === undefined) throw new Error(`${path} does not match ${String(pattern)}`);
  return found;
}

/** The words that run a command in the node's container. */
function doorOf(kind: Kind): string | null {
  if (kind === 'docker') return `docker compose exec ${shipped('compose.yaml', /^ {2}(\w+):\n {4}build:/m)}`;
  if (kind === 'umbrel') {
    const service = shipped('umbrel/docker-compose.yml', /^ {2}(\w+):\n(?: {4}.*\n)*.*guardian\.mjs/m);
    return `sudo docker exec -it ${shipped('umbrel/umbrel-app.yml', /^id: (.*)/m)}_${service}_1`;
  }
  if (kind !== 'startos') return null;
  const id = shipped('startos/startos/manifest/index.ts', /id: '(.*)'/);
  return `start-cli package attach ${id} -n ${shipped('startos/startos/main.ts', /MOUNTS, '(.*)'/)} --`;
}

export async function install(kind: Kind, root: string) {
  const [folder, bin, tools] = [join(root, "Ana's node"), join(root, 'bin'), join(root, 'tools')];
  for (const each of [bin, tools]) mkdirSync(each, { recursive: true });
  const script = (path: string, text: string): void => writeFileSync(path, text, { mode: 0o755 });
  const source = (name: string): string => join(ROOT, `scripts/bin/${name}.mjs`);
  for (const name of ['wardkeep', 'wardkeep-guardian']) {
    if (kind === 'archive') symlinkSync(source(name), join(bin, name));
    else script(join(bin, name), `#!${process.execPath}\nimport(${JSON.stringify(source(name))});\n`);
  }
  const door = doorOf(kind);
  if (door !== null) {
    const [tool = '', ...words] = door.split(' ');
    const check = `case "$*" in "${words.join(' ')} "*) shift ${words.length};; *) echo "no such container" >&2; exit 1;; esac`;
    script(join(tools, tool), `#!/bin/sh\n${check}\nexport PATH="${bin}" WARDKEEP_DIR="${folder}"\nexec "$@"\n`);
  }
  const url = `http://localhost:${await findFreePort()}`;
  const entries: Partial<Record<Kind, string>> = {
    checkout: source('wardkeep-guardian'),
    umbrel: join(ROOT, 'deploy/umbrel/guardian.mjs'),
  };
  const marks: Partial<Record<Kind, string>> = {
    // The image needs no mark, because of its folder.
    docker: 'docker',
    startos: shipped('startos/startos/main.ts', /WARDKEEP_INSTALLATION: '(.*)'/),
  };
  const env = { WARDKEEP_DIR: folder, WARDKEEP_INTERNET_ADMIN_URL: url, WARDKEEP_INSTALLATION: marks[kind] };
  const args = [entries[kind] ?? join(bin, 'wardkeep-guardian'), 'start', '--public-port', '0', '--admin-port', '0'];
  const child = spawn(process.execPath, args, { env, stdio: ['ignore', 'ignore', 'inherit'] });
  const type = (command: string): string =>
    execFileSync('/bin/sh', ['-c', command], {
      cwd: root,
      env: { PATH: door === null ? '/usr/sbin:/usr/bin' : tools },
      encoding: 'utf8',
    });
  return {
    url,
    folder,
    type,
    untilUp: () => waitFor('the node', async () => (await fetch(url).catch(ignoreCodes('ECONNREFUSED')))?.ok),
    /** Runs the command of the StartOS action that has this name. */
    runAction(name: string): string {
      const words = shipped(
        'startos/startos/actions.ts',
        new RegExp(`name: i18n\\('${name}'\\)[^]*?execFail\\(\\[(.*?)\\]`),
      );
      return type(`${door} ${words.replaceAll(',', '')}`);
    },
    stop: () => kill(child),
  };
}
export type Installed = Awaited<ReturnType<typeof install>>;
