// @tier ci
import { beforeAll, expect, it } from '@jest/globals';
import { checkSecretPhrase, generateSecretPhrase } from '@wardkeep/client/internal';
import { fromUtf8 } from '@wardkeep/crypto/internal';
import { normalizeEarlyIdentity, normalizeEarlyMemorable } from '@wardkeep/protocol/internal/early-format';
import {
  type IdentityInput,
  isProtocolError,
  normalizeIdentity,
  normalizeMemorableText,
  normalizePassphrase,
  foldFurtherMarks,
  otherSpellings,
} from '@wardkeep/protocol/internal';
import * as fc from 'fast-check';
import { describeWith } from '../support/prerequisites.js';
import { callOpener } from './run-opener.js';

const RUNS = 2500;
/** Each costs the opener eight searches of the word list. */
const PHRASE_RUNS = 300;
const NOW = Date.UTC(2026, 0, 1);

const pick = (list: string) => fc.constantFrom(...list.split('|'));
const range = (min: number, max: number) => fc.integer({ min, max }).map((point) => String.fromCodePoint(point));
const joined = (part: fc.Arbitrary<string>, maxLength: number) =>
  fc.array(part, { minLength: 1, maxLength }).map((parts) => parts.join(''));
const mostly = <T>(usual: fc.Arbitrary<T>, rare: fc.Arbitrary<T>) => fc.oneof({ arbitrary: usual, weight: 12 }, rare);

const anyCharacter = fc.oneof(
  range(0, 0x33ff),
  range(0xfb00, 0xffef),
  range(0x1d400, 0x1d7ff),
  range(0x1f300, 0x1f64f),
);
const typed = mostly(
  joined(
    fc.oneof(
      pick('a|Boat|I|İ|ı|i|ß|ẞ|Σ|ς|ά|ᾳ|Ş|Ꭰ|ꭰ|ﬁ|½|٤|ي|ك|❤|👩|🏽'),
      pick(' |  |\t|\r\n|.|...|…|,|;|:|!|?|-|–|«|»|‹|’|´|“|。|؟'),
      pick('\u00a0|\u202f|\u0085|\ufeff|\u00ad|\u200c|\u200d|\ufe0f|\u20e3|\u0301|\u0307|\u0323|\u0345'),
      anyCharacter,
    ),
    10,
  ),
  fc.constantFrom('', '\ud800', 'a'.repeat(1024), 'é'.repeat(513), `a${' '.repeat(8192)}`),
);

const latin = fc.oneof(
  pick('Anna|Mueller|Aaron|Dj|Nxx|Uxx|oe|e|O’|Ａ|ǅ|Ⅲ|\u0308'),
  range(0xc0, 0x17f),
  range(0x1e00, 0x1ef9),
  pick('Dr.|Mäg|med.|med|Jr|FNU|née|geb.|born|e. v.|z domu|a.k.a.|(Roth)|[|（|）').map((word) => ` ${word} `),
);
const arabic = mostly(fc.oneof(range(0x621, 0x652), pick('\u0629|\u0651')), range(0x670, 0x6d3));
const between = mostly(pick(' |-|, |.|;|:|<|\n|\u0085|\ufeff'), anyCharacter);
const name = fc.oneof(
  ...[latin, latin, range(0x400, 0x45f), arabic].map((letter) => joined(fc.oneof(letter, letter, letter, between), 8)),
);
const line = fc
  .tuple(
    pick('|P<UTO|P<D<<|PDIND|P<QQQ|I<MAR|IDFRA|V<USA|p< gbr'),
    joined(pick('ERIKSSON|anna|DR|BORN|<|<<|«| '), 8),
    fc.constantFrom(0, 30, 31, 36, 39, 44, 72, 88),
  )
  .map(([start, names, length]) => (start + names).padEnd(length, '<'))
  .chain((text) => mostly(fc.constant(text), fc.constant('1'.repeat(60) + text)));
const dated = fc
  .tuple(
    fc.oneof(fc.tuple(name, name), fc.tuple(name, pick('| |Eva')), fc.tuple(line, mostly(pick('| '), name))),
    fc.boolean(),
    pick('1961-08-12|2000-02-29|1950-XX-xx|1850-XX-31'),
    fc.constantFrom(undefined, 'be', 'bg', 'mk', 'sr', 'uk'),
  )
  .map(([[first, second], isSwapped, dateOfBirth, cyrillicLanguage]) => {
    const [surname, givenNames] = isSwapped ? [second, first] : [first, second];
    return { surname, givenNames, dateOfBirth, cyrillicLanguage };
  });

// An unusual date is the only fault, because the order of errors is not specified.
const misdated = pick('1900-02-29|1849-12-31|۱۳۴۰-۰۵-۲۱|\u200f१९६१–०८–१२|1961-8-12|1961-08-12\n').map(
  (dateOfBirth) => ({
    surname: 'Roth',
    givenNames: '',
    dateOfBirth,
  }),
);
const identity = mostly<IdentityInput>(dated, misdated);

const phrase = fc
  .tuple(
    fc.uint8Array({ minLength: 14, maxLength: 14 }),
    pick(' |, |\n2. |-| and '),
    fc.integer({ min: 3, max: 8 }),
    pick('e|E|é|ｅ|a'),
  )
  .map(([bytes, separator, length, e]) => {
    const words = generateSecretPhrase({ bytes: () => Uint8Array.from(bytes) }).split(' ');
    return words
      .map((word) => word.slice(0, length))
      .join(separator)
      .replace('e', e);
  });

describeWith(['python3'], 'the Python opener agrees with the product', () => {
  /** The characters that Python's Unicode version lacks. */
  let unassigned: ReadonlySet<string>;
  const isKnownToBoth = (text: string): boolean =>
    !/\p{Cn}/u.test(text) && ![...text].some((each) => unassigned.has(each));
  beforeAll(async () => {
    const list = 'lambda end: "".join(c for c in map(chr, range(end)) if unicodedata.category(c) == "Cn")';
    unassigned = new Set(String(await callOpener(list, [0x20000])));
  });

  it('recognises a seed that was stored with its label', async () => {
    const check =
      'lambda passphrase: may_be_shifted(b"seed legal winner thank year wave sausage worth useful legal winner accident", passphrase.encode())';
    expect(await callOpener(check, ['account', 'zoo', 'Otter47', ''])).toEqual([true, false, false, false]);
  });

  async function compare<T>(
    inputs: fc.Arbitrary<T>,
    expression: string,
    product: (input: T) => string | null,
    runs = RUNS,
  ) {
    const samples = await fc.sample(
      inputs.filter((input) => isKnownToBoth(JSON.stringify(input))),
      { numRuns: runs, seed: 1 },
    );
    const results = await callOpener(expression, samples);
    const outcomes = samples.map((input, at) => {
      try {
        return { input, opener: results[at], product: product(input) };
      } catch (error) {
        if (!isProtocolError(error)) throw error;
        return { input, opener: results[at], product: { code: error.code } };
      }
    });
    expect(outcomes.filter((each) => JSON.stringify(each.opener) !== JSON.stringify(each.product)).slice(0, 5)).toEqual(
      [],
    );
    expect(results.filter((result) => typeof result === 'string').length).toBeGreaterThan(runs / 3);
  }

  it('on names', () => compare(identity, 'normalize_identity', (input) => normalizeIdentity(input, NOW).canonical));

  it('on memorable information', () => compare(typed, 'normalize_memorable', normalizeMemorableText));

  it('on names in their own scripts', () => {
    const blocks = [0x180, 0x390, 0x490, 0x540, 0x5b0, 0x6a0, 0x910, 0x995, 0xd20, 0xe10, 0x1000, 0x10d0, 0x1200];
    const words = [...blocks, 0x1790, 0x3050, 0x4e00, 0xac00, 0x1e900, 0x20000].map((first) =>
      joined(mostly(range(first, first + 0x40), between), 5),
    );
    const names = fc.oneof(...words).map((surname) => ({ surname, givenNames: 'Eva', dateOfBirth: '1961-08-12' }));
    return compare(names, 'normalize_identity', (input) => normalizeIdentity(input, NOW).canonical);
  });

  it('on other spellings', () => {
    const parts = ['Md|A|Jamal|Dr|.|. | ', 'ك|ک|ي|ی|ى|ه|ہ|ة|ا|أ|ل|عبد|الله|ابراهيم|\u200c| | '];
    const names = fc
      .oneof(...parts.map((list) => joined(pick(list), 7)))
      .map((givenNames) => ({ surname: '', givenNames, dateOfBirth: '1961-08-12' }));
    const all = (input: IdentityInput) =>
      [input, ...otherSpellings(input, NOW)].map((each) => normalizeIdentity(each, NOW).canonical).join();
    return compare(names, 'lambda x: ",".join(spellings(x))', all, PHRASE_RUNS);
  });

  it('on further marks', () =>
    compare(
      joined(fc.oneof(pick('ነው|घर|a| |.|:|::|።|፡|፣|။|៕|፯|ہ'), fc.constant('|')), 6),
      'lambda x: fold_further_marks(normalize_memorable(x))',
      (input) => foldFurtherMarks(normalizeMemorableText(input)),
    ));

  it('on keeping a label as the file name, except for unsafe characters', async () => {
    const labels = ['मेरो इच्छापत्र.txt', 'พินัยกรรม', 'သေတမ်းစာ။', 'وصیت\u200cنامه', 'cafe\u0301'];
    expect(await callOpener('file_name', [...labels, '../a\\b:\u202e\n. '])).toEqual([...labels, '_a_b_']);
  });

  it('on passphrases', () => compare(typed, 'normalize_passphrase', normalizePassphrase));

  it('on generated phrases', () =>
    compare(
      phrase,
      'bare_words',
      (input) => {
        const check = checkSecretPhrase(input);
        return check.status === 'valid' ? check.phrase : null;
      },
      PHRASE_RUNS,
    ));

  it('on names of the early format', () =>
    compare(identity, 'lambda x: normalize_identity(x, True)', (input) => normalizeEarlyIdentity(input, NOW)));

  it('on memorable information of the early format', () =>
    compare(typed, 'lambda x: normalize_memorable(x, True)', (input) =>
      fromUtf8(normalizeEarlyMemorable(input).reveal()),
    ));
});
