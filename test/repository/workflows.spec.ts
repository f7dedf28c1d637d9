// @tier ci
import { describe, expect, it } from '@jest/globals';
import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import { parse } from 'yaml';
import { ROOT } from '#scripts/processes.mjs';
import { describeWith } from '../support/prerequisites.js';

const { satisfies, minVersion } = createRequire(import.meta.url)('semver');
const read = (path: string) => readFileSync(join(ROOT, path), 'utf8');
const tracked = (pattern: string) =>
  execFileSync('git', ['ls-files', pattern], { cwd: ROOT, encoding: 'utf8' }).trim().split('\n');
const workflows = tracked('.github/workflows');
const manifest = JSON.parse(read('package.json'));
const LOCKS = { npm: tracked('*package-lock.json'), cargo: tracked('*Cargo.lock') };

describeWith(['actionlint'], 'the GitHub workflows', () => {
  it('pass actionlint', () => {
    expect(spawnSync('actionlint', workflows, { cwd: ROOT, encoding: 'utf8' })).toMatchObject({
      status: 0,
      stdout: '',
    });
  });

  it.each(workflows)('only call our scripts, in %s', (path) => {
    const jobs = Object.values<{ steps: { run?: string }[] }>(parse(read(path)).jobs);
    const commands = jobs.flatMap(({ steps }) => steps.flatMap(({ run }) => run ?? []));
    const isOurs = (command: string) =>
      command.replace(/^npm (run )?/, '') in manifest.scripts || existsSync(join(ROOT, command.replace(/^bash /, '')));
    expect(commands).not.toEqual([]);
    expect(commands.filter((command) => !isOurs(command))).toEqual([]);
  });
});

describe('dependency updates', () => {
  const { updates } = parse(read('.github/dependabot.yml'));

  it.each(Object.entries(LOCKS))('cover every lock file of %s', (ecosystem, locks) => {
    const { directories } = updates.find((each: Record<string, unknown>) => each['package-ecosystem'] === ecosystem);
    expect(directories.sort()).toEqual(locks.map((path) => dirname(`/${path}`)).sort());
  });

  it('leave every direct dependency able to run on the oldest supported Node.js', () => {
    const { packages } = JSON.parse(read('package-lock.json'));
    const oldest = minVersion(manifest.engines.node);
    const direct = Object.keys(packages)
      .filter((folder) => !folder.includes('node_modules'))
      .flatMap((folder) =>
        Object.keys({ ...packages[folder].dependencies, ...packages[folder].devDependencies }).map((name) =>
          [join(folder, 'node_modules', name), `node_modules/${name}`].find((path) => path in packages)!,
        ),
      );
    expect(direct.filter((path) => !satisfies(oldest, packages[path].engines?.node ?? '*'))).toEqual([]);
    expect(packages['node_modules/argon2'].version).toBe('0.44.0');
  });
});

it('.ci/advisories goes on after a finding, and then fails with the names of the lock files', () => {
  const folder = mkdtempSync(join(tmpdir(), 'wardkeep-advisories-'));
  writeFileSync(join(folder, 'npm'), '#!/bin/sh\nexit 1\n', { mode: 0o755 });
  writeFileSync(join(folder, 'cargo-audit'), '#!/bin/sh\necho "checked $3"\n', { mode: 0o755 });
  const env = { ...process.env, PATH: folder + delimiter + process.env.PATH! };
  const { status, stdout, stderr } = spawnSync('bash', ['.ci/advisories'], { cwd: ROOT, env, encoding: 'utf8' });
  rmSync(folder, { recursive: true });
  expect(status).toBe(1);
  expect(stdout.match(/(?<=checked ).*/g)).toEqual(LOCKS.cargo);
  expect(stderr.match(/\S+$/gm)).toEqual(LOCKS.npm);
});
