// `crate.e2e.spec.ts` compiles the program. These tests keep it frozen and complete, and need no Rust.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from '@jest/globals';
import { digestOf, filesIn } from '../compatibility/release-set.js';
import { CRATE } from './cargo.js';

const PROGRAM = join(CRATE, 'tests/released');
const DIGESTS = {
  v0_14_1: 'aac8bd70e5286aa00317045709aba35944ed7e29888df872f54e3eb7c6d025ae',
  v0_16_0: '1e7ecbe3ee86409b5d9e08d5bdb388285cc223744316dc83567fab3d946b1773',
  v0_17_0: '49cb71844f78527029b8d864fdb3bb6b61f0d01cf7642b3f6cc19f96988e5fd9',
  v0_18_0: '4efcd900c10d81f01cefbb2b8ddcf1aac3e237391fc2f1345298d4aaaa6fe07b',
};

/** The engine is a private module, so its `pub` items are not part of the API. */
const sourcesIn = (folder: string): string =>
  filesIn(folder)
    .filter((path) => !path.startsWith('engine/'))
    .map((path) => readFileSync(join(folder, path), 'utf8').replace(/\/\/.*/g, ''))
    .join('\n');

describe("the program that uses the crate's released API", () => {
  it('includes the module of each release, unchanged; restore the item in the crate instead', () => {
    const modules = readdirSync(PROGRAM).filter((name) => name !== 'main.rs');
    expect(Object.fromEntries(modules.map((name) => [name, digestOf(join(PROGRAM, name))]))).toEqual(DIGESTS);
    for (const name of modules) expect(sourcesIn(PROGRAM)).toContain(`\nmod ${name};`);
  });

  it('names every public type, method and field; add a module for new ones', () => {
    const declared = /(?<=\bpub (?:async )?(?:fn|struct|enum|trait|type|const) )\w+|(?<=\bpub )\w+(?=:)/g;
    const names = sourcesIn(join(CRATE, 'src')).match(declared)!;
    const used = new Set(sourcesIn(PROGRAM).match(/\w+/g));
    expect(names).toEqual(expect.arrayContaining(['Client', 'protect_wallet', 'guesses_left']));
    expect(names.filter((name) => !used.has(name))).toEqual([]);
  });
});
