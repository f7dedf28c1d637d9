// @tier full
// Unlike the packaging tests, this one asks cargo's registry, as a wallet's first build does.
import { cp, mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it, jest } from '@jest/globals';
import { describeWith } from '../support/prerequisites.js';
import { BUILD_MS, CRATE, outputOf } from './cargo.js';

jest.setTimeout(BUILD_MS);

/** Cargo allows one version of each `0.x` in a program, so another generation of a library can move a shared dependency. */
const NEIGHBOURS: Record<string, Record<string, string>> = {
  'ml-kem 0.2': { 'ml-kem': '0.2' },
  "Fedimint 0.13's pre-release of ed25519-dalek": { 'ml-kem': '0.2', 'ed25519-dalek': '=3.0.0-rc.0' },
  'ml-kem 0.3 and its generation of libraries': {
    'ml-kem': '0.3',
    argon2: '0.6',
    chacha20poly1305: '0.11',
    'ed25519-dalek': '3',
    sha2: '0.11',
    sha3: '0.12',
  },
};

describeWith(['cargo'], 'the crate in an outside wallet', () => {
  let cwd: string;

  beforeEach(async () => {
    cwd = await mkdtemp(join(tmpdir(), 'wardkeep-neighbours-'));
    await mkdir(join(cwd, 'src'));
    await writeFile(join(cwd, 'src/lib.rs'), 'pub use {ml_kem::MlKem768, wardkeep::Client};\n');
    await cp(join(CRATE, 'Cargo.lock'), join(cwd, 'Cargo.lock'));
  });
  afterEach(() => rm(cwd, { recursive: true }));

  const writeManifest = (others: Record<string, string>, features: string[] = []) =>
    writeFile(
      join(cwd, 'Cargo.toml'),
      [
        '[package]\nname = "neighbour"\nedition = "2024"\n[profile.dev]\ndebug = false\nincremental = false\n[dependencies]',
        `wardkeep = { path = ${JSON.stringify(CRATE)}, features = ${JSON.stringify(features)} }`,
        ...Object.entries(others).map(([name, version]) => `${name} = "${version}"`),
      ].join('\n'),
    );

  it.each(Object.entries(NEIGHBOURS))('compiles beside %s', async (_, others) => {
    await writeManifest(others);
    expect(await outputOf('cargo', ['check'], { cwd })).toBe('');
  });

  it.each([[['bindgen']], [[]]])('with the features %j, has bindgen for a phone only if asked', async (features) => {
    await writeManifest({}, features);
    const tree = await outputOf('cargo', ['tree', '--target', 'aarch64-linux-android', '--prefix', 'none'], { cwd });
    expect(/^bindgen v/m.test(tree)).toBe(features.length > 0);
  });
});
