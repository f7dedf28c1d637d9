import { describe, expect, it } from '@jest/globals';
import { lineField } from '@wardkeep/protocol/internal';
import * as fc from 'fast-check';
import { distinctLabel, toLabel, withExtension } from './secret-label.js';

describe('toLabel', () => {
  it.each([
    ['decomposed letters', 'Tre\u0301sor.vult', 'Tr\u00e9sor.vult'],
    ['a line break and a direction mark', 'a\nb\u202egpj.vult ', 'abgpj.vult'],
    ['a joiner that Persian needs', 'وصیت\u200cنامه.pdf', 'وصیت\u200cنامه.pdf'],
    ['a long name', `${'x'.repeat(200)}.kdbx`, `${'x'.repeat(75)}.kdbx`],
    ['a cut inside a surrogate pair', `${'x'.repeat(79)}\u{1f511}\u{1f511}`, 'x'.repeat(79)],
  ])('handles %s', (_, name, label) => expect(toLabel(name)).toBe(label));

  it('gives a valid label or nothing for any text', async () => {
    const labels = await fc.sample(fc.string({ unit: 'binary', maxLength: 120, size: 'max' }), {
      seed: 1,
      numRuns: 500,
    });
    const made = labels.map((text) => toLabel(text)).filter((label) => label !== '');
    expect(made.filter((label) => !lineField(80).safeParse(label).success)).toEqual([]);
    expect(made.length).toBeGreaterThan(400);
  });
});

describe('withExtension', () => {
  it.each([
    ['My passwords', 'passwords.kdbx', 'My passwords.kdbx'],
    ['My passwords.KDBX', 'passwords.kdbx', 'My passwords.KDBX'],
    ['Keys v1.2', 'keys.tar.gz', 'Keys v1.2.tar.gz'],
    ['Will', 'will.final.pdf', 'Will.pdf'],
    ['Wallet', 'default_wallet', 'Wallet'],
    ['x'.repeat(80), 'a.7z', `${'x'.repeat(77)}.7z`],
  ])('names %s from %s', (label, fileName, expected) => expect(withExtension(label, fileName)).toBe(expected));
});

it.each([
  ['Seed', ['Will'], 'Seed'],
  ['Seed', ['seed', 'Seed 2'], 'Seed 3'],
  ['will.pdf', ['will.pdf'], 'will 2.pdf'],
  ['a'.repeat(80), ['a'.repeat(80)], `${'a'.repeat(78)} 2`],
])('makes %s distinct from %j', (label, others, expected) => {
  expect(distinctLabel(label, others)).toBe(expected);
});
