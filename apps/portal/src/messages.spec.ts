import { describe, expect, it } from '@jest/globals';
import { findMessageFaults } from '@wardkeep/ui/testing';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

const FOLDER = join(fileURLToPath(import.meta.url), '..');
const CLIENT_MESSAGES = join(FOLDER, '../../../libs/client/src/wording/messages');
const BORROWED = readdirSync(CLIENT_MESSAGES)
  .filter((name) => !name.startsWith('wallet.'))
  .map((name) => join(CLIENT_MESSAGES, name));
const PROBLEMS = [
  'backups/storage/backup-problems.ts',
  'claims/claim-problems.ts',
  'peers/version-floor.service.ts',
  'rehearsal/rehearsal-problems.ts',
];
/** Error codes that only operators or wallet apps see, that the client handles itself, or that it never triggers. */
const NOT_SHOWN_IN_PORTAL =
  /^(CHECKLIST_INVALID|CLAIM_IS_PRACTICE|DEATH_(BEFORE_MEETING|DATE_INVALID|KNOWN|NOT_STATED)|EVIDENCE_(DIGEST_MISMATCH|FULL|NOT_FOUND)|GROUND_MISMATCH|GROUNDS_EXHAUSTED|IDENTITY_\w+|INVITES_DROPPED|(GUARDIANS|MEMORABLE|PHRASE)_UNCONFIRMED|NONCE_USED|NOT_APPROVED_HERE|NOTES_FULL|NOTHING_TO_OVERRIDE|OVERRIDE_\w+|OBJECTION_NOT_FOUND|PAUSE_\w+|PERSON_NOT_FOUND|PRACTICE_REFUSED|SINCE_\w+|(POLICY|VERSION)_TOO_HIGH|VOTE_\w+)$/;

/** Codes that the client, its browser side and guardians declare. */
function declaredCodes(): string[] {
  const client = ['core/error-codes.ts', 'browser/errors.ts'].flatMap((path) => {
    const text = readFileSync(join(FOLDER, '../../../libs/client/src', path), 'utf8');
    return [...text.matchAll(/^ {2}'([A-Z_]+)',$/gm)].map(([, code = '']) => code);
  });
  const guardian = PROBLEMS.flatMap((path) => {
    const text = readFileSync(join(FOLDER, '../../guardian/src/modules', path), 'utf8');
    return [...text.matchAll(/\b([A-Z_]+): [45]\d\d\b/g)].map(([, code = '']) => code);
  });
  return [...client, ...guardian];
}

const errorsIn = (name: string, folder = join(FOLDER, 'messages')): object =>
  (JSON.parse(readFileSync(join(folder, name), 'utf8')) as { errors: object }).errors;

/** Codes that emergency recovery and share-file parsing raise. Errors in typed text use the general messages. */
function emergencyCodes(): string[] {
  const folders = ['client/src/emergency', 'protocol/src/share-files'].map((path) =>
    join(FOLDER, '../../../libs', path),
  );
  const sources = folders.flatMap((folder) =>
    readdirSync(folder)
      .filter((name) => !/\.(spec|fixture)\.ts$/.test(name))
      .map((name) => readFileSync(join(folder, name), 'utf8')),
  );
  const codes = sources.flatMap((text) => [
    ...text.matchAll(/'((SHARE|PASSPHRASE|BACKUP|MEMORABLE|WRONG)_?[A-Z_]+)'/g),
  ]);
  return [...new Set(codes.map(([, code = '']) => code))];
}

describe('messages', () => {
  it('exist in every language, with no missing or unused key', () => {
    const { unused, ...faults } = findMessageFaults(FOLDER, BORROWED);
    expect(faults).toEqual({ different: [], missing: [], uncapped: [] });
    // Errors are asked for by the code that comes with them.
    expect(unused.filter((key) => !key.startsWith('errors.'))).toEqual([]);
  });

  it('never say “your key”, which an owner would take for the key of her wallet', () => {
    const files = [join(FOLDER, 'messages'), CLIENT_MESSAGES].flatMap((folder) =>
      readdirSync(folder).map((name) => join(folder, name)),
    );
    const texts = files.flatMap((path) => (path.endsWith('en.json') ? readFileSync(path, 'utf8') : [])).join();
    expect(texts).toContain('your Wardkeep key');
    expect(texts.match(/.*\b(your|my) keys?\b(?! file).*/gi)).toBeNull();
  });

  it('cover every error code that an owner or a claimant can encounter', () => {
    const parts = [
      ...['errors.en.json', 'heirs.en.json'].map((name) => errorsIn(name, CLIENT_MESSAGES)),
      ...['advice.en.json', 'heirs.en.json', 'emergency.en.json'].map((name) => errorsIn(name)),
    ] as Record<string, object>[];
    const isWhole = (code: string) => ['title', 'next'].every((key) => parts.some((part) => key in (part[code] ?? {})));
    const met = declaredCodes().filter((code) => !NOT_SHOWN_IN_PORTAL.test(code));
    expect(met.length).toBeGreaterThan(50);
    expect(met.filter((code) => !isWhole(code))).toEqual([]);
  });

  it('cover every error code of emergency recovery in its own catalogue', () => {
    const codes = emergencyCodes();
    expect(codes.length).toBeGreaterThan(12);
    expect(codes.filter((code) => !Object.hasOwn(errorsIn('emergency.en.json'), code))).toEqual([]);
  });
});
