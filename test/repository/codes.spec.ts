// @tier ci
import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { codesNotNamed, codesNotReached, declaredCodes, givenCodes, surveyCodes } from '#scripts/test/codes.mjs';
import { ROOT } from '#scripts/processes.mjs';

describe('when a source declares codes', () => {
  const source = `
    export const A_CODES = ['ONE', 'TWO'] as const;
    export const B_STATUSES = Object.freeze({ THREE: 404 });
    export type CCode = 'FOUR' | 'FIVE';
    export const problem = defineProblems({ SIX: 500 });
    const other = ['SEVEN'];
    throw new Refusal('TWO');`;

  it('reads a list, a table, a union and a call', () => {
    expect(declaredCodes('a.ts', source).codes).toEqual(['ONE', 'TWO', 'THREE', 'FOUR', 'FIVE', 'SIX']);
  });

  it('distinguishes a raised code from one that is only declared', () => {
    const { codes, rest } = declaredCodes('a.ts', source);
    expect(codesNotNamed(codes, [rest])).toEqual(['FIVE', 'FOUR', 'ONE', 'SIX', 'THREE']);
  });
});

describe('when a source uses error codes', () => {
  it('reads code properties and the first arguments of errors, and nothing else', () => {
    const source = `
      throw new ApiError('ONE', 0); send({ code: 'TWO' }); text.normalize('NFC'); new Map(['THREE']);
      if (error.code === 'ENOENT') show({ code: 'not-ours', name: 'FOUR' });`;
    expect(givenCodes('a.ts', source)).toEqual(['ONE', 'TWO']);
  });
});

describe('when tests are searched for codes', () => {
  it('matches only whole string literals', () => {
    const tests = [`it('throws ONE', () => refuses("TWO")) // THREE`];
    expect(codesNotNamed(['ONE', 'TWO', 'THREE'], tests)).toEqual(['ONE', 'THREE']);
  });
});

describe('when the codes that tests reached are evaluated', () => {
  it('lists unreached codes, except those that are returned instead of thrown', () => {
    const codes = new Map([
      ['ONE', 'a.ts'],
      ['TWO', 'a.ts'],
      ['THREE', 'libs/protocol/src/membership/preflight.ts'],
    ]);
    expect(codesNotReached(codes, new Set(['TWO']))).toEqual(['ONE']);
  });
});

describe('when a process runs under the recorder', () => {
  let folder: string;
  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), 'wardkeep-codes-'));
  });
  afterEach(() => {
    rmSync(folder, { recursive: true });
  });

  /** Runs a module of that name in the folder; gives what was written down. */
  const recordOf = (name: string, text: string): string[] => {
    const script = join(folder, name);
    const record = join(folder, 'record');
    writeFileSync(record, '');
    writeFileSync(script, text);
    const recorder = pathToFileURL(join(ROOT, 'test/support/record-codes.mjs')).href;
    execFileSync(process.execPath, [`--import=${recorder}`, script], {
      env: { ...process.env, WARDKEEP_REACHED_CODES: record },
    });
    return readFileSync(record, 'utf8').split('\n').filter(Boolean);
  };
  const refuse = (kind: string, code: string) => `
    class ${kind} extends Error { constructor(code) { super('no'); this.code = code; } }
    for (const each of [1, 2]) try { throw new ${kind}('${code}'); } catch (error) { if (!(error instanceof Error)) throw error; }`;

  it('records each raised code once', () => {
    expect(recordOf('product.mjs', refuse('Refusal', 'SOME_CODE'))).toEqual(['SOME_CODE']);
  });

  it('records a code even if the process is killed right afterwards', () => {
    const killed = `${refuse('Refusal', 'SOME_CODE')} setImmediate(() => process.kill(process.pid, 'SIGKILL'));`;
    expect(() => recordOf('product.mjs', killed)).toThrow(expect.objectContaining({ signal: 'SIGKILL' }));
    expect(readFileSync(join(folder, 'record'), 'utf8')).toBe('SOME_CODE\n');
  });

  it.each([
    ['an error thrown by a spec file', 'made.spec.ts.mjs', refuse('Refusal', 'SOME_CODE')],
    ['a code relayed from another process', 'product.mjs', refuse('RefusedError', 'SOME_CODE')],
    ['an error without a Wardkeep code', 'product.mjs', refuse('Refusal', 'some-code')],
    ['a code that is named but not thrown', 'product.mjs', `const known = ['SOME_CODE'];`],
  ])('does not record %s', (_, name, text) => {
    expect(recordOf(name, text)).toEqual([]);
  });
});

describe('when this checkout is surveyed', () => {
  const survey = surveyCodes();

  it('finds codes in the crypto, protocol and guardian packages', () => {
    const folders = new Set([...survey.codes.values()].map((path) => path.split('/').slice(0, 2).join('/')));
    expect([...folders]).toEqual(expect.arrayContaining(['libs/crypto', 'libs/protocol', 'apps/guardian']));
  });

  it('finds a test that expects each code that is returned', () => {
    expect(survey.unexpected).toEqual([]);
  });

  it('finds every used code in a declared list', () => {
    expect(survey.unlisted).toEqual([]);
  });

  it('finds a place that raises each code', () => {
    expect(survey.unraised).toEqual([]);
  });
});
