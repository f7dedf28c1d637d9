import { describe, expect, it } from '@jest/globals';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ROOT } from '#scripts/processes.mjs';
import { PACKAGE_NAMES, PACKAGES } from './import-rules.mjs';

interface Manifest {
  name: string;
  version?: string;
  dependencies?: Record<string, string>;
  devDependencies?: Record<string, string>;
}

const read = (folder: string): Manifest =>
  JSON.parse(readFileSync(join(ROOT, folder, 'package.json'), 'utf8')) as Manifest;

describe.each(Object.entries(PACKAGES))('the package %s', (folder, { may }) => {
  const dependencies = Object.entries(read(folder).dependencies ?? {});

  it('depends only on packages below it', () => {
    const own = dependencies.flatMap(([name]) =>
      name.startsWith('@wardkeep/') ? [name.slice('@wardkeep/'.length)] : [],
    );
    expect(own.filter((name) => !may.includes(name))).toEqual([]);
  });

  it('pins every version', () => {
    const outside = dependencies.filter(([name]) => !name.startsWith('@wardkeep/'));
    expect(outside.filter(([, version]) => !/^\d+\.\d+\.\d+(-[\w.]+)?$/.test(version))).toEqual([]);
  });

  it('leaves the version of Wardkeep to the root package', () => {
    expect(read(folder).version).toBeUndefined();
    expect(dependencies.filter(([name, version]) => name.startsWith('@wardkeep/') && version !== '*')).toEqual([]);
  });
});

describe('the import rules', () => {
  it('cover every package of the workspace', () => {
    const folders = ['libs', 'apps'].flatMap((top) =>
      readdirSync(join(ROOT, top))
        .filter((name) => existsSync(join(ROOT, top, name, 'package.json')))
        .map((name) => `${top}/${name}`),
    );
    expect(Object.keys(PACKAGES).sort()).toEqual(folders.sort());
  });

  it('let each package import only packages listed before it', () => {
    const upwards = Object.values(PACKAGES).flatMap(({ may, tests }, at) =>
      [...may, ...tests].filter((name) => PACKAGE_NAMES.indexOf(name) >= at),
    );
    expect(upwards).toEqual([]);
  });
});

describe('the root package', () => {
  it('pins every version', () => {
    const versions = Object.entries(read('.').devDependencies ?? {});
    expect(versions.filter(([, version]) => !/^(npm:[\w-]+@)?\d+\.\d+\.\d+(-[\w.-]+)?$/.test(version))).toEqual([]);
  });
});
