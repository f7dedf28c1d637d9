// @tier full
import { afterAll, beforeAll, describe, expect, it, jest } from '@jest/globals';
import { execFile, spawnSync } from 'node:child_process';
import { chmod, copyFile, mkdir, mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { ROOT } from '#scripts/processes.mjs';
import { requireIntendedSpecs } from './documented-commands.js';
import { startLocalRegistry, type LocalRegistry } from './local-registry.js';

jest.setTimeout(300_000);

const execute = promisify(execFile);
const NAMESPACES = ['--mount', '--pid', '--fork', '--mount-proc', '--kill-child'];
/** Those of the runbook, which no other test uses. */
const PORTS = [8420, 8421];

async function isFree(port: number): Promise<boolean> {
  const server = createServer();
  try {
    await new Promise<void>((resolve, reject) => server.once('error', reject).listen(port, '127.0.0.1', resolve));
    return true;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'EADDRINUSE') return false;
    throw error;
  } finally {
    server.close();
  }
}

/** Why nobody can walk here; null when somebody can. */
async function findSkipReason(): Promise<string | null> {
  if (process.getuid?.() !== 0) return 'needs root, for the user and the service';
  const asOther = [
    'runuser',
    '-u',
    'nobody',
    '--',
    'env',
    '-i',
    'PATH=/usr/local/bin:/usr/bin:/bin',
    'node',
    '--version',
  ];
  if (spawnSync('unshare', [...NAMESPACES, ...asOther]).status !== 0) {
    return 'needs Linux namespaces, and Node.js where every user finds it';
  }
  const free = await Promise.all(PORTS.map(isFree));
  return free.every(Boolean) ? null : `needs the ports ${PORTS.join(' and ')}`;
}

interface Step {
  readonly who: string;
  readonly commands: string;
}

/** What a person types, by who types it, in the order of the page. */
async function stepsOfRunbook(way: 'walked' | 'restored'): Promise<Step[]> {
  const page = way === 'walked' ? 'deploy/runbook.md' : 'docs/operations/share-files.md';
  const runbook = await readFile(join(ROOT, page), 'utf8');
  const marked = new RegExp(`<!-- ${way} as (root|wardkeep) -->\\s*\`\`\`sh\\n(.*?)\\n *\`\`\``, 'gs');
  return [...runbook.matchAll(marked)].map(([, who, commands]) => ({
    who: who!,
    commands: requireIntendedSpecs(commands!),
  }));
}

/** After the last step: whose the folders are, and what answers where the proxy and the tunnel look. */
const inspectionCommands = (keptIn: string): string => `
stat --format '%n %U %a' /var/lib/wardkeep /var/lib/wardkeep/${keptIn} /opt/wardkeep
node -e "
Promise.all(['http://127.0.0.1:8420/health/live', 'http://localhost:8421/'].map((url) => fetch(url))).then((answers) => {
  for (const { url, status, headers } of answers) console.log(url, status, headers.get('content-type'));
});"
`;

const expectedInspection = (keptIn: string) => [
  '/var/lib/wardkeep wardkeep 700',
  `/var/lib/wardkeep/${keptIn} wardkeep 600`,
  '/opt/wardkeep root 755',
  expect.stringMatching(/^http:\/\/127\.0\.0\.1:8420\/health\/live 200 /),
  expect.stringMatching(/^http:\/\/localhost:8421\/ 200 text\/html/),
];
/** Its share file, under the name that the restore asks for. */
const BACKUP = `
runuser -u wardkeep -- wardkeep guardian backup --dir /var/lib/wardkeep --out /var/lib/wardkeep/made.wkshare --unencrypted
mv /var/lib/wardkeep/made.wkshare guardian.wkshare
`;

const reason = await findSkipReason();
if (reason !== null) process.stderr.write(`not run (${reason}): the walk through deploy/runbook.md\n`);

(reason === null ? describe : describe.skip)('when the runbook is run exactly as written on a fresh machine', () => {
  let folder = '';
  let registry: LocalRegistry;

  beforeAll(async () => {
    folder = await mkdtemp(join(tmpdir(), 'wardkeep-runbook-'));
    await chmod(folder, 0o755);
    registry = await startLocalRegistry(folder);
    await execute(process.execPath, [join(ROOT, 'scripts/pack.mjs'), '--no-build', '--no-deb', folder]);
    await mkdir(join(folder, 'bin'));
    await copyFile(join(ROOT, 'test/e2e/packaging/runbook/systemctl'), join(folder, 'bin/systemctl'));
    await chmod(join(folder, 'bin/systemctl'), 0o755);
  });
  afterAll(async () => {
    registry.close();
    await rm(folder, { recursive: true, force: true });
  });

  /** Each walk begins on a fresh machine, of which only the folder is left afterwards. */
  async function walk(steps: readonly Step[]): Promise<string> {
    for (const name of await readdir(folder)) if (name.endsWith('.sh')) await rm(join(folder, name));
    for (const [at, { who, commands }] of steps.entries()) {
      await writeFile(join(folder, `${String(at)}.${who}.sh`), commands);
    }
    const walker = ['bash', join(ROOT, 'test/e2e/packaging/runbook/walk.sh'), folder];
    const env = { ...process.env, ...registry.env };
    return (await execute('unshare', [...NAMESPACES, ...walker], { env })).stdout;
  }

  it('starts a node that runs as its own user, on the ports that the examples name', async () => {
    const steps = await stepsOfRunbook('walked');
    expect(steps.map(({ who }) => who)).toEqual(['root', 'wardkeep', 'root', 'wardkeep']);
    const stdout = await walk([
      ...steps,
      { who: 'root', commands: BACKUP },
      { who: 'root', commands: inspectionCommands('root.key') },
    ]);
    expect(stdout).toMatch(/Setup code for the first operator, in the admin app: ([0-9A-Z]{4}-){3}[0-9A-Z]{4}/);
    expect(stdout).toContain('Running; not part of a federation yet');
    expect(stdout.trim().split('\n').slice(-5)).toEqual(expectedInspection('root.key'));
  });

  it('restores the same guardian on an empty machine from its share file', async () => {
    const [install] = await stepsOfRunbook('walked');
    const restore = (await stepsOfRunbook('restored')).map(({ who, commands }) => ({
      who,
      // Nobody sits here who could be asked for a passphrase.
      commands: commands
        .replaceAll('guardian restore', 'guardian restore --unencrypted')
        .replace(/set passphrase .*/, "$& --passphrase-file - <<< 'nine herons over the old mill'"),
    }));
    const stdout = await walk([install!, ...restore, { who: 'root', commands: inspectionCommands('key-source.json') }]);
    expect(stdout).toContain('Notary Ada, not in a federation yet');
    expect(stdout).toContain('Nothing was changed.');
    expect(stdout).toContain('Key source: a passphrase.');
    expect(stdout.trim().split('\n').slice(-5)).toEqual(expectedInspection('key-source.json'));
  });
});

describe('when the examples of deploy/ are read', () => {
  it.each(['Caddyfile', 'nginx.conf', 'runbook.md'])('%s names the port of the node', async (name) => {
    expect(await readFile(join(ROOT, 'deploy', name), 'utf8')).toContain('8420');
  });
});
