// @tier ci
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { findViolations } from '#scripts/lint/source-rules.mjs';
import { ROOT } from '#scripts/processes.mjs';

const rulesBrokenBy = (text: string, path = 'a.ts') => findViolations(path, text).map(({ rule }) => rule);

describe("when a file is checked against the project's own rules", () => {
  it.each([
    ['no-enum', 'enum Colour { Red }'],
    ['no-vague-name', 'class KeyManager {}'],
    ['no-vague-name', 'function helper() {}'],
    ['no-vague-name', 'interface DateUtils {}'],
    ['no-vague-name', 'type TestHelpers = 1;'],
    ['no-vague-name', 'function f() { const utils = 1; }'],
    ['no-interface-prefix', 'interface IClock {}'],
    ['no-as-never', 'f(text as never);'],
    ['tsdoc-undefined-tag', '/** @nonsense */ const a = 1;'],
    ['tsdoc-param-tag-missing-hyphen', 'const a = `${b}`; class A { /** @param a text */ }'],
    ['directive-reason', '// eslint-disable-next-line eqeqeq'],
    ['directive-reason', 'f(); /* oxlint-disable-line eqeqeq -- */'],
    ['directive-rules', '// eslint-disable-next-line -- why'],
    ['directive-pair', '/* eslint-disable a -- why */'],
    ['directive-pair', '/* eslint-disable a -- why */ /* eslint-disable b -- why */ /* eslint-enable a, b */'],
    ['directive-duplicate', '/* eslint-disable a -- why */ /* eslint-disable-line a -- why */ /* eslint-enable a */'],
    ['directive-unused-enable', '/* eslint-enable a */'],
  ])('reports %s in %s', (rule, text) => {
    expect(rulesBrokenBy(text)).toEqual([rule]);
  });

  it.each([
    ['a.ts', 'interface IPAddress { manager: 1 } const { helpers } = a; /**/'],
    ['a.ts', '/* eslint-disable a, b -- why */ f(); /* eslint-enable a, b */'],
    ['a.ts', 'f("/** @nonsense */", `${a}/** @nonsense */`, /[/** @nonsense */]/);'],
    ['a.spec.ts', 'f({} as never);'],
    ['a.tsx', 'const a = <p>/** @nonsense */</p>;'],
    ['a.mjs', '/** @param {string} a text */ function f(a) {}'],
  ])('accepts %s with %s', (path, text) => {
    expect(rulesBrokenBy(text, path)).toEqual([]);
  });

  it('gives the position of a comment inside JSX', () => {
    expect(findViolations('a.tsx', "const a = <p>it's\n  {/* eslint-disable-line a */}</p>;")).toMatchObject([
      { line: 2, column: 4, rule: 'directive-reason' },
    ]);
  });
});

describe('when lint runs with the real configuration', () => {
  const EXPECT = "import { expect } from '@jest/globals';";
  const PLANTED = [
    ['libs/crypto/src/upwards.ts', 'no-restricted-imports', "import '@wardkeep/protocol';"],
    ['libs/crypto/src/upwards.spec.ts', 'no-restricted-imports', "import '@wardkeep/testing';"],
    ['apps/guardian/src/testing.ts', 'no-restricted-imports', "import '@wardkeep/testing';"],
    ['libs/client/src/module.ts', 'no-restricted-imports', "import 'node:fs';"],
    ['apps/portal/src/client.ts', 'no-restricted-imports', "import '@wardkeep/client/node';"],
    ['apps/cli/src/crypto.ts', 'no-restricted-imports', "export { sealBox } from '@wardkeep/crypto';"],
    ['libs/protocol/src/global.ts', 'no-restricted-globals', 'export const a = typeof Buffer;'],
    ['libs/client/src/promise.ts', 'no-floating-promises', 'Promise.resolve();'],
    ['libs/client/src/long.ts', 'max-lines', '// line\n'.repeat(301)],
    ['libs/ui/src/hook.tsx', 'rules-of-hooks', "import { useId } from 'react'; export function f() { useId(); }"],
    ['scripts/global.mjs', 'no-undef', 'missing();'],
    ['test/loose.spec.ts', 'eqeqeq', 'export const a = Date.now() == 1;'],
    ['test/any-error.spec.ts', 'require-to-throw-message', `${EXPECT} expect(Date.now).toThrow();`],
    [
      'libs/client/src/any-rejection.spec.ts',
      'require-to-throw-message',
      `${EXPECT} await expect(fetch('')).rejects.toThrow();`,
    ],
    ['test/enum.ts', 'no-enum', 'export enum Colour { Red }'],
  ] as const;
  const ALLOWED = [
    ['libs/client/src/node/module.ts', "import 'node:fs';"],
    ['apps/guardian/src/testing.spec.ts', "import '@wardkeep/testing';"],
    ['test/no-error.spec.ts', `${EXPECT} expect(Date.now).not.toThrow();`],
    ['test/long.spec.ts', '// line\n'.repeat(499)],
  ] as const;

  let folder: string;
  let lines: string[];
  const lint = (...paths: string[]) =>
    spawnSync(process.execPath, [join(ROOT, 'scripts/lint/main.mjs'), ...paths, '--format', 'unix'], {
      cwd: folder,
      encoding: 'utf8',
    });
  const reportsOf = (path: string) => lines.filter((line) => line.startsWith(`${path}:`));

  beforeAll(() => {
    folder = mkdtempSync(join(tmpdir(), 'wardkeep-lint-'));
    const write = (path: string, text: string) => {
      mkdirSync(dirname(join(folder, path)), { recursive: true });
      writeFileSync(join(folder, path), text);
    };
    write('package.json', '{ "type": "module" }');
    write('oxlint.config.js', `export { default } from '${pathToFileURL(join(ROOT, 'oxlint.config.js')).href}';`);
    symlinkSync(join(ROOT, 'node_modules'), join(folder, 'node_modules'), 'junction');
    for (const [path, , text] of PLANTED) write(path, text);
    for (const [path, text] of ALLOWED) write(path, text);
    lines = lint().stdout.split('\n');
  });
  afterAll(() => rmSync(folder, { recursive: true }));

  it.each(PLANTED.map(([path, rule]) => [path, rule]))('reports %s for %s', (path, rule) => {
    expect(reportsOf(path)).toEqual([expect.stringContaining(`(${rule})`)]);
  });

  it('accepts the exceptions for Node.js code and tests', () => {
    expect(ALLOWED.flatMap(([path]) => reportsOf(path))).toEqual([]);
  });

  it.each(['test/loose.spec.ts', 'test/enum.ts'])('exits 1 for %s alone', (path) => {
    expect(lint(path).status).toBe(1);
  });
});
