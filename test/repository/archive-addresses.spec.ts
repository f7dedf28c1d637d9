import { describe, expect, it } from '@jest/globals';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { addArchiveAddresses } from '#scripts/archive-addresses.mjs';
import { ROOT } from '#scripts/processes.mjs';

const SETTINGS = { registry: 'https://example.org/npm/', '@own:registry': 'https://own.example.org' };
const LOCKED = { version: '1.2.3', integrity: 'sha512-digest' };

function complete(path: string, entry: object, settings: Record<string, string> = SETTINGS): unknown {
  return JSON.parse(addArchiveAddresses(JSON.stringify({ packages: { [path]: entry } }), settings)).packages[path];
}

describe('addArchiveAddresses', () => {
  it.each([
    ['node_modules/a', 'https://example.org/npm/a/-/a-1.2.3.tgz'],
    ['apps/cli/node_modules/a/node_modules/@b/c', 'https://example.org/npm/@b/c/-/c-1.2.3.tgz'],
    ['node_modules/@own/a', 'https://own.example.org/@own/a/-/a-1.2.3.tgz'],
  ])('gives %s its address, and keeps its digest', (path, resolved) => {
    expect(complete(path, LOCKED)).toEqual({ ...LOCKED, resolved });
  });

  it('uses the real name of an aliased package', () => {
    expect(complete('node_modules/@own/alias', { ...LOCKED, name: 'a' })).toMatchObject({
      resolved: 'https://example.org/npm/a/-/a-1.2.3.tgz',
    });
  });

  it.each([
    ['a workspace link', { resolved: 'libs/a', link: true }],
    ['a package without a digest', { version: '1.2.3' }],
    ['a package with an address', { ...LOCKED, resolved: 'file:a.tgz' }],
  ])('leaves %s unchanged', (_, entry) => {
    expect(complete('node_modules/a', entry)).toEqual(entry);
  });

  it('adds no address when npm hides or masks the registry', () => {
    expect(complete('node_modules/a', LOCKED, {})).toEqual(LOCKED);
    expect(complete('node_modules/a', LOCKED, { registry: 'https://ada:***@example.org/' })).toEqual(LOCKED);
  });
});

describe('the committed lock file', () => {
  it('names no registry', () => {
    expect(readFileSync(join(ROOT, 'package-lock.json'), 'utf8').match(/"resolved": "https?:.*/g)).toBeNull();
  });
});
