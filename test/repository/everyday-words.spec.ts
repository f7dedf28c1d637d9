/** Screens, alerts and mails are read by volunteers, so they avoid the protocol's terms. */
import { describe, expect, it } from '@jest/globals';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

const ROOT = fileURLToPath(new URL('../..', import.meta.url));
const JARGON = /\b(epochs?|deal(s|t|ers?|ings?)?|quarantin\w+|suites?|digests?|cuarentena|hash)\b|época/i;
/** A backup is an owner's stored secret, never a guardian's share file. */
const OTHER_BACKUP = /(automatic|scheduled|machine[’']s) backups?|back up (and restore|(this|the|your) node)/i;
/** Stored names and commands also say `executor` and `beneficiary`, but people read only “heir” and “heredero”. */
const OTHER_HEIR = /\b(beneficiar(y|ies|i[oa]s?)|executors?|ejecutor\w*|albaceas?|named (persons?|people))\b/i;
/** The Spanish name of a court's document, where the legal office is meant. */
const LEGAL_OFFICE = /nombramiento (como|oficial \(de) albacea/i;
/** Comments come first, so that an apostrophe in one does not open a string. */
const TOKENS = /\/\*[^]*?\*\/|\/\/.*|(['"`])((?:\\.|(?!\1)[^\\])*)\1/g;
const NOT_PROSE = /\{\{\w+\}\}|\$\{[^}]*\}|wardkeep portal digest/g;

/** The strings of a catalogue or source file, without keys, identifiers, placeholders and commands. */
function textsOf(source: string): string[] {
  return [...source.matchAll(TOKENS)]
    .map(([, , text = '']) => text)
    .filter((text) => /\s|^\p{Lu}/u.test(text))
    .map((text) => text.replace(NOT_PROSE, ''));
}

/** The lines of a Markdown page, without its code. */
const proseOf = (page: string): string[] => page.replace(/```[^]*?```|`[^`]*`/g, '').split('\n');

const misnamesHeir = (text: string): boolean => OTHER_HEIR.test(text.replace(LEGAL_OFFICE, ''));
const isJargon = (text: string): boolean => JARGON.test(text) || OTHER_BACKUP.test(text) || misnamesHeir(text);

describe('everyday words', () => {
  it.each([
    'apps/admin/src/messages',
    'apps/portal/src/messages',
    'libs/client/src/wording/messages',
    'libs/ui/src/messages',
    'libs/operator/src/monitoring',
    'apps/guardian/src/modules/notifications/mail/messages',
    'apps/guardian/src/modules/monitoring/conditions',
  ])('are all that %s uses', (folder) => {
    const texts = readdirSync(join(ROOT, folder))
      .filter((name) => /(?<!\.spec|\.fixture)\.(json|ts)$/.test(name))
      .flatMap((name) => textsOf(readFileSync(join(ROOT, folder, name), 'utf8')));
    expect(texts.length).toBeGreaterThan(20);
    expect(texts.filter(isJargon)).toEqual([]);
  });

  it('are required of texts, but not of keys, placeholders or comments', () => {
    const source = `// An epoch's key\n{ "epoch": "Key set {{epoch}}", "a": "Época 2", b: 'Digest', c: "Automatic backups" }`;
    expect(textsOf(source).filter(isJargon)).toEqual(['Época 2', 'Digest', 'Automatic backups']);
  });
});

describe('the word for an heir', () => {
  it.each(readdirSync(join(ROOT, 'docs/guides')))('is “heir” in docs/guides/%s', (name) => {
    expect(proseOf(readFileSync(join(ROOT, 'docs/guides', name), 'utf8')).filter(misnamesHeir)).toEqual([]);
  });

  it('is required of prose in both languages, but not of code or a court’s document', () => {
    const wrong = ['Add a beneficiary', 'Your executors', 'Su beneficiario', 'Avise a su albacea'];
    const allowed = ['Run `wardkeep beneficiary`', '```', '"executors": []', '```', 'su nombramiento como albacea'];
    expect(proseOf([...wrong, ...allowed].join('\n')).filter(misnamesHeir)).toEqual(wrong);
  });
});
