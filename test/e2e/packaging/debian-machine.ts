/** A minimal Debian 12 with a running systemd, in namespaces of its own. Its only network is its own loopback. */
import { describe, it } from '@jest/globals';
import { type ChildProcess, execFile, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { promisify } from 'node:util';
import { findDebObstacle } from '#scripts/pack/deb.mjs';
import { ROOT } from '#scripts/processes.mjs';
import { arePrerequisitesRequired } from '#scripts/test/prerequisites.mjs';
import { waitFor } from '../harness/wait.js';

const execute = promisify(execFile);
const DEBIAN = process.env.WARDKEEP_DEBIAN_ROOT ?? '';
const NAMESPACES = ['--mount', '--pid', '--net', '--ipc', '--uts', '--cgroup'];
const ENV = {
  PATH: '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin',
  HOME: '/root',
  DEBIAN_FRONTEND: 'noninteractive',
};

/** This process's cgroup, below which each machine gets one for its systemd. */
function findOwnCgroup(): string | null {
  const mount = /^\S+ (\S+) cgroup2 rw/m.exec(readFileSync('/proc/mounts', 'utf8'))?.[1];
  const own = /^0::(.*)/m.exec(readFileSync('/proc/self/cgroup', 'utf8'))?.[1];
  return mount && own ? join(mount, own) : null;
}

/** Declares tests that boot a {@link DebianMachine}. No script can install the rights for that, so without them they are skipped. */
export function describeWithDebian(title: string, tests: () => void): void {
  const canBoot = spawnSync('unshare', [...NAMESPACES, '--fork', 'true']).status === 0 && findOwnCgroup() !== null;
  const obstacle = canBoot ? findDebObstacle() : 'needs root, Linux namespaces and a writable cgroup';
  const missing = 'needs the Debian root of .ci/prerequisites';
  if (obstacle !== null) describe.skip(`${title} (${obstacle})`, tests);
  else if (existsSync(DEBIAN)) describe(title, tests);
  else if (!arePrerequisitesRequired()) describe.skip(`${title} (${missing})`, tests);
  else it(`${title} has its prerequisites`, () => Promise.reject(new Error(missing)));
}

export class DebianMachine {
  readonly #folder = mkdtempSync(join(tmpdir(), 'wardkeep-debian-'));
  readonly #cgroup = join(findOwnCgroup()!, basename(this.#folder));
  #unshare: ChildProcess | null = null;
  #pid: string | null = null;

  get #systemd(): string {
    if (this.#pid === null) throw new Error('the machine is not running');
    return this.#pid;
  }

  async boot(): Promise<void> {
    mkdirSync(this.#cgroup);
    const inCgroup = ['-ec', 'echo $$ > "$0/cgroup.procs"; exec "$@"', this.#cgroup];
    // The machine ends with this process, however that ends.
    const unshare = ['setpriv', '--pdeathsig', 'KILL', 'unshare', ...NAMESPACES, '--kill-child'];
    const boot = ['bash', join(ROOT, 'test/e2e/packaging/boot-debian.sh'), DEBIAN, this.#folder];
    const child = spawn('sh', [...inCgroup, ...unshare, ...boot], { env: ENV, stdio: ['ignore', 'ignore', 'pipe'] });
    this.#unshare = child;
    let errors = '';
    child.stderr.on('data', (chunk: Buffer) => (errors += chunk.toString()));
    this.#pid = await waitFor('systemd', () => {
      if (child.exitCode !== null) throw new Error(`the machine did not boot: ${errors}`);
      const pid = readFileSync(`/proc/${child.pid}/task/${child.pid}/children`, 'utf8').trim();
      // Until the script has become systemd, its root may still be the host's.
      const isSystemd = pid !== '' && readFileSync(`/proc/${pid}/comm`, 'utf8') === 'systemd\n';
      return isSystemd && existsSync(`/proc/${pid}/root/run/systemd/private`) && pid;
    });
    await this.run('systemctl start multi-user.target');
  }

  /** Where the test finds a file of the running machine. */
  path(path: string): string {
    return `/proc/${this.#systemd}/root${path}`;
  }

  /** Runs a script in a login shell of root, and resolves to its output. Rejects, with `code` and `stderr`, unless it exits 0. */
  async run(script: string): Promise<string> {
    const shell = ['bash', '--login', '-c', `set -euo pipefail; cd; exec < /dev/null\n${script}`];
    const { stdout } = await execute('nsenter', ['--target', this.#systemd, ...NAMESPACES, ...shell], { env: ENV });
    return stdout.trim();
  }

  /** Kills every process of the machine, and keeps its files. */
  async powerOff(): Promise<void> {
    const child = this.#unshare;
    if (child === null) return;
    this.#unshare = this.#pid = null;
    if (child.kill('SIGKILL')) await once(child, 'exit');
    const events = join(this.#cgroup, 'cgroup.events');
    await waitFor('the machine to stop', () => readFileSync(events, 'utf8').includes('populated 0'));
    await execute('find', [this.#cgroup, '-type', 'd', '-delete']);
  }

  async close(): Promise<void> {
    await this.powerOff();
    rmSync(this.#folder, { recursive: true, force: true });
  }
}
