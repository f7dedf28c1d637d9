// @tier ci
import { describe, expect, it } from '@jest/globals';
import { parseCanonicalIdentity } from './canonical-identity.js';
import { BORN, canonical, normalize } from './names.fixture.js';
import * as fc from 'fast-check';

const letter = fc.constantFrom(...Array.from('abcdefghijklmnopqrstuvwxyzäöüßñçåøæþðłéêıİşğőřůœĳŋħ'));
// Excludes titles, placeholders and markers such as née, with or without accents: the vectors cover those.
const isOnlyName = (word: string): boolean =>
  normalize(`x ${word} x`, 'x').warnings.every((warning) => !warning.endsWith('_LEFT_OUT'));
const latinWord = fc
  .string({ unit: letter, minLength: 1, maxLength: 8 })
  .filter((word) => isOnlyName(word) && isOnlyName(word.normalize('NFD').replace(/\p{M}/gu, '')));
const latinName = fc.array(latinWord, { minLength: 1, maxLength: 5 });

describe('properties of normalizeIdentity', () => {
  it('is idempotent for both the canonical and the display form', async () => {
    await fc.assert(
      fc.property(latinName, latinName, (surname, given) => {
        const { canonical: once, display } = normalize(surname.join(' '), given.join('-'));
        const [, words = ''] = once.split('|');
        expect(canonical(words, '')).toBe(once);
        // Either displayed spelling must give the same canonical form.
        for (const pick of [0, -1]) {
          const names = display.slice(0, -`, ${BORN}`.length).split(', ');
          expect(canonical(names.map((name) => name.split(' / ').at(pick)).join(' '), '')).toBe(once);
        }
        expect(parseCanonicalIdentity(once)).toBe(once);
      }),
    );
  });

  it('does not depend on word order, or on the split between surname and given names', async () => {
    const shuffled = latinName.chain((words) =>
      fc.tuple(
        fc.constant(words),
        fc.shuffledSubarray(words, { minLength: words.length }),
        fc.nat({ max: words.length }),
      ),
    );
    await fc.assert(
      fc.property(shuffled, ([words, others, cut]) => {
        const moved = canonical(others.slice(0, cut).join(' '), others.slice(cut).join(' '));
        expect(moved).toBe(canonical(words.join(' '), ''));
      }),
    );
  });

  it('does not depend on case, composition or kind of separator', async () => {
    await fc.assert(
      fc.property(latinName, fc.constantFrom(' ', '-', '<', ', ', '\u00A0', ' – '), (words, separator) => {
        const plain = canonical(words.join(' '), '');
        expect(canonical(words.join(separator).toUpperCase(), '')).toBe(plain);
        expect(canonical(words.join(separator).normalize('NFD'), '')).toBe(plain);
      }),
    );
  });

  it('does not depend on titles, or on a name at birth', async () => {
    const title = fc.constantFrom('Dr.', 'Prof.', 'Mag.', 'Dipl.-Ing.', 'Sir');
    const suffix = fc.constantFrom(
      'Jr.',
      'Sr',
      'II',
      'III',
      'IV',
      'Ph.D.',
      '(née Jones)',
      'geb. Schmidt',
      'e/v Jansen',
    );
    await fc.assert(
      fc.property(latinName, latinName, title, suffix, (surname, given, before, after) => {
        const plain = canonical(surname.join(' '), given.join(' '));
        expect(canonical(`${surname.join(' ')} ${after}`, `${before} ${given.join(' ')}`)).toBe(plain);
      }),
    );
  });

  it('returns a canonical identity or throws a coded error for any text', async () => {
    // Arbitrary code points alone are nearly always rejected, so half of the texts are printable ASCII.
    const text = fc.oneof(fc.string({ unit: 'binary', maxLength: 30 }), fc.string({ maxLength: 6 }));
    let accepted = 0;
    await fc.assert(
      fc.property(text, text, (surname, given) => {
        let identity;
        try {
          identity = canonical(surname, given);
        } catch (error) {
          expect(['IDENTITY_MALFORMED', 'MRZ_MALFORMED', 'SCRIPT_NOT_SUPPORTED']).toContain(
            (error as { code?: string }).code,
          );
          return;
        }
        expect(() => parseCanonicalIdentity(identity)).not.toThrow();
        accepted += 1;
      }),
      { numRuns: 2000 },
    );
    expect(accepted).toBeGreaterThan(0);
  });
});
