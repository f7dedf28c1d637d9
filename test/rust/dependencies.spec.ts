// A wallet has one version of each compatible range, so what the crate pins, it pins for the wallet (docs/adr/wallets.md).
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from '@jest/globals';
import { CRATE } from './cargo.js';

const read = (name: string): string => readFileSync(join(CRATE, name), 'utf8');

describe("the crate's dependencies", () => {
  it('include no pre-release, which cannot be in a program beside its own release', () => {
    const packages = [...read('Cargo.lock').matchAll(/^name = "(.*)"\r?\nversion = "([^+"]*)/gm)];
    expect(packages.length).toBeGreaterThan(100);
    expect(packages.filter(([, , version]) => version!.includes('-')).map(([, name]) => name)).toEqual([]);
  });

  it('accept every later compatible version', () => {
    const [tables] = /^\[dependencies\].*?^\[dev-dependencies\]/ms.exec(read('Cargo.toml'))!;
    const requirements = tables.match(/(?<=^[\w-]+ = (?:\{ version = )?")[^"]+/gm)!;
    expect(requirements.length).toBeGreaterThan(10);
    expect(requirements.filter((each) => !/^[\d.]+$/.test(each))).toEqual([]);
  });
});
