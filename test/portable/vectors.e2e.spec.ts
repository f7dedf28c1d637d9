// @tier full
import { readFileSync } from 'node:fs';
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { useRealArgon2 } from '../browser/harness/real-argon2.js';
import { BUILD_MS } from '../rust/cargo.js';
import { startInCrate, type ScriptClient } from '../rust/script-client.js';
import { describeWith } from '../support/prerequisites.js';
import { EmbeddedClient } from './embedded-client.js';
import { normalForms } from './normal-forms.js';
import { ENGINES } from './programs.js';
import { vectorProgram } from './vector-program.js';

const SLOW_MS = 900_000;
const read = (name: string) => JSON.parse(readFileSync(new URL(`../vectors/${name}.json`, import.meta.url), 'utf8'));

/** Every character that normalisation or case mapping may touch, and a sample of the rest. */
function characters(): string[] {
  const touched = /[\p{M}\p{P}\p{Z}\p{Cf}\p{Nd}\p{Cased}\p{Changes_When_NFKC_Casefolded}]/u;
  return Array.from({ length: 0x30000 }, (_, codePoint) => String.fromCodePoint(codePoint)).filter(
    (one, at) => touched.test(one) || (one.normalize('NFD') !== one && !/\p{sc=Hangul}/u.test(one)) || at % 97 === 0,
  );
}

/** A mark that the engine does not know would block the diaeresis, or stay out of order. */
const inContext = (one: string): string[] =>
  [...new Set([one, one.normalize('NFD')])].map((form) => `A${form}\u0308\u0334b`);

const EVERYDAY = [
  'Müller-Ñandú',
  'Nguyễn',
  'İşık',
  'Щербаков',
  'ΟΔΟΣ',
  'مُحَمَّد',
  'שָׁלוֹם',
  'क़िला',
  'น้ำแข็ง',
  '한글',
  'ｶﾞ東京',
  '🛶👩‍👧',
];

useRealArgon2();

for (const engine of ['Hermes', 'QuickJS', 'JavaScriptCore', 'Rust'] as const) {
  const programs = engine === 'Rust' ? ['cargo', 'clippy-driver'] : [ENGINES[engine][0]];
  describeWith(programs, `the portable build on ${engine}`, () => {
    let client: ScriptClient;

    beforeAll(async () => {
      if (engine === 'Rust') client = await startInCrate(await vectorProgram('QuickJS'));
      else client = await EmbeddedClient.start(await vectorProgram(engine));
    }, BUILD_MS);
    afterAll(() => client?.close());

    it(
      'passes the vector specs',
      async () => {
        const { count, failures } = await client.callPlain('runSpecs');
        expect(failures).toEqual([]);
        expect(count).toBeGreaterThan(400);
      },
      SLOW_MS,
    );

    it('normalises everyday text and the frozen names and phrases like Node.js', async () => {
      const texts = [
        ...EVERYDAY.flatMap((text) => [text, text.normalize('NFD')]),
        ...read('wardkeep/memorable').vectors.map(({ typed }: { typed: string }) => typed),
        ...read('icao9303/mrz-pairs').pairs.map(({ surname }: { surname: string }) => surname),
      ];
      expect(await client.callPlain('normalForms', texts)).toEqual(normalForms(texts));
    });

    it(
      'normalises any character like Node.js, or refuses it',
      async () => {
        // A Rust string cannot hold an unpaired surrogate.
        const given = characters().filter((one) => engine !== 'Rust' || !/\p{Cs}/u.test(one));
        const texts = given.flatMap(inContext);
        const [actual, wanted] = [await client.callPlain('normalForms', texts), normalForms(texts)];
        const differing = (isRefused: boolean): string[] =>
          texts.filter((_, at) =>
            [0, 1].some((kind) => actual[at][kind] !== wanted[at]?.[kind] && (actual[at][kind] === null) === isRefused),
          );
        expect(differing(false).map(escape)).toEqual([]);
        expect(differing(true).length).toBeLessThan(texts.length / 20);
        // This Hermes predates Unicode 14, and its Vithkuqi capitals.
        expect(differing(true).some((text) => text.includes('\u{10570}'))).toBe(engine === 'Hermes');
      },
      SLOW_MS,
    );
  });
}
