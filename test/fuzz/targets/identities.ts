/** Names, machine-readable lines and dates of birth; memorable information, phrases and passphrases. */
import { strictEqual } from 'node:assert';
import { checkSecretPhrase } from '@wardkeep/client/internal';
import { normalizeEarlyIdentity, normalizeEarlyMemorable } from '@wardkeep/protocol/internal/early-format';
import {
  assessMemorable,
  CYRILLIC_LANGUAGES,
  type IdentityInput,
  normalizeIdentity,
  normalizeMemorableText,
  otherSpellings,
  parseCanonicalIdentity,
  parseNewPassphrase,
  passphraseForms,
  readCanonicalIdentity,
} from '@wardkeep/protocol/internal';
import { type FuzzTarget, textParser } from '../target.js';

const NOW = Date.UTC(2030, 0);

function identityOf(text: string): IdentityInput {
  const [surname = '', givenNames = '', dateOfBirth = '1974-08-12', language] = text.split('|');
  return { surname, givenNames, dateOfBirth, cyrillicLanguage: CYRILLIC_LANGUAGES.find((each) => each === language) };
}

const LATIN = ['Prof. Schäfer (née Böhm)|Käthe-Marie|1955-01-01', 'Гончар|Галина|1990-07-15|uk'];
const IDENTITIES = [
  ...LATIN,
  'P<UTOVAN<DER<BERG<<ANNA<MARIA<<<<<<<<<<<<<<<\nL898902C36UTO7408122F1204159ZE184226B<<<<<10',
  'VAN<DER<BERG<<ANNA<MARIA<<<<<<||1974-XX-XX',
  'الحسن|عبد الله',
  'Παπαδοπούλου|Ελένη',
  'O’Brien Jr.|Seán',
];
const MEMORABLES = ['The blue boat at Arosa, 1984.', 'ﬁve “Cafe\u0301s” — qwerty 123123', '青い船 می\u200cخواهم'];

/** Guardians must accept every canonical identity that a device makes. */
function readIdentity(text: string): unknown {
  const { canonical } = normalizeIdentity(identityOf(text), NOW);
  strictEqual(asGuardianReads(canonical), canonical);
  return [canonical, ...otherSpellings(identityOf(text), NOW)];
}

function asGuardianReads(text: string): string {
  try {
    return parseCanonicalIdentity(text);
  } catch (cause) {
    throw new Error('a normalised identity was rejected', { cause });
  }
}

export const target: FuzzTarget = {
  covers: [
    'encryption/identity/',
    'encryption/memorable/',
    'early-format/normalize',
    'protocol/src/input/',
    'secret-phrase',
  ],
  parsers: {
    identity: textParser(IDENTITIES, readIdentity),
    earlyIdentity: textParser(LATIN, (text) => normalizeEarlyIdentity(identityOf(text), NOW)),
    canonical: textParser(
      IDENTITIES.slice(0, 4).map((text) => normalizeIdentity(identityOf(text), NOW).canonical),
      (text) => readCanonicalIdentity(parseCanonicalIdentity(text)),
    ),
    memorable: textParser(MEMORABLES, (text) => [normalizeMemorableText(text), assessMemorable(text)]),
    earlyMemorable: textParser(MEMORABLES, normalizeEarlyMemorable),
    phrase: textParser(['kettle orbit velvet candle thunder moss'], checkSecretPhrase),
    passphrase: textParser(MEMORABLES, (text) => [passphraseForms(text), parseNewPassphrase(text)]),
  },
};
