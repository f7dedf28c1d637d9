// @tier full
import { describe, expect, it } from '@jest/globals';
import { join } from 'node:path';
import { ROOT } from '#scripts/processes.mjs';
import { loadedBy } from '../support/loaded-code.js';

const run = (program: string, ...args: string[]) => loadedBy(join(ROOT, `scripts/bin/${program}.mjs`), ...args);
const commandsIn = (sources: readonly string[]): string[] =>
  sources.flatMap((path) => /^apps\/cli\/dist\/(.*)\.command\.js$/.exec(path)?.[1] ?? []);

describe('when a program is only asked for its version or help', () => {
  it.each([
    ['wardkeep', '--version', /^\d+\.\d+\.\d+\+/, 25_000],
    ['wardkeep', '--help', /^ {2}enrol +back up secrets/m, 150_000],
    ['wardkeep-guardian', '--version', /^\d+\.\d+\.\d+\+/, 25_000],
    ['wardkeep-guardian', '--help', /^usage: wardkeep-guardian/, 25_000],
  ])('%s %s loads no command', (program, flag, output, maxBytes) => {
    const { stdout, bytes, sources } = run(program, flag);
    expect(stdout).toMatch(output);
    expect(sources).toContainEqual(expect.stringMatching(/\/main\.js$/));
    expect(commandsIn(sources)).toEqual([]);
    expect(bytes).toBeLessThan(maxBytes);
  });
});

describe('when a command runs', () => {
  it.each([
    ['invite list --help', 'federation/invite'],
    ['veto --help', 'backups/veto'],
    ['check-up --help', 'backups/check-up'],
    ['enrol --help', 'backups/enrol'],
    ['help kit', 'backups/kit'],
  ])('%s loads only its own', (line, own) => {
    const { stdout, sources } = run('wardkeep', ...line.split(' '));
    expect(stdout).toContain('--json');
    expect(commandsIn(sources)).toEqual([own]);
  });

  it("loads none of an owner's operations for an operator, and no admin API for an owner", () => {
    const ofOperator = run('wardkeep', 'invite', 'list', '--dir', '/nowhere', '--json');
    expect(JSON.parse(ofOperator.stdout)).toMatchObject({ code: 'NODE_NOT_RUNNING' });
    expect(ofOperator.sources.filter((path) => /^libs\/client\/dist\/(?!core\/)/.test(path))).toEqual([]);
    const ofOwner = run('wardkeep', 'check-in', '--help');
    expect(ofOwner.sources.filter((path) => path.startsWith('libs/operator/dist/routes/'))).toEqual([]);
  });
});
