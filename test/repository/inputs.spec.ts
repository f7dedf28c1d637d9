/** Holds the code to the list of inputs in docs/reference/input.md. */
import { describe, expect, it } from '@jest/globals';
import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ROOT } from '#scripts/processes.mjs';

type Sources = ReadonlyMap<string, string>;

const read = (path: string): string => readFileSync(join(ROOT, path), 'utf8');
const LIST = ['ls-files', '--cached', '--others', '--exclude-standard', 'apps/*/src/*', 'libs/*/src/*'];
const SOURCES: Sources = new Map(
  execFileSync('git', LIST, { cwd: ROOT, encoding: 'utf8' })
    .split('\n')
    .filter((path) => /\.tsx?$/.test(path) && !/\.(?:spec|fixture)\.|\/testing\//.test(path))
    .filter((path) => existsSync(join(ROOT, path)))
    .map((path) => [path, read(path).replace(/^\s*(?:\/\/|\/?\*).*$/gm, '')]),
);

/** The code by which text or a file enters each program. */
const ENTRANCES: readonly (readonly [programs: RegExp, code: RegExp])[] = [
  [
    /^apps\/cli\//,
    /\.ask\(|\bask(?:Hidden|Secret)\(|\bread(?:Input|With|Text|Json|SecretFile|Cards|Evidence|PolicyFile|RescueSheet|Memorable|(?:New)?Passphrase|(?:Stored)?Identity)\(/,
  ],
  [/^apps\/(?:cli|guardian)\//, /\breadFile(?:Sync)?\(|\bcreateReadStream\(|\bprocess\.stdin\b|\breadStandardInput\(/],
  [
    /^(?:apps\/(?:portal|admin)|libs\/ui)\//,
    /\W<(?:\w*Input|input|[tT]extarea|Autocomplete|FileButton|Qr(?:Reader|Scanner)|(?:Secret|Passphrase|Number|File|Evidence)Field)\b|\b(?:clipboardData|dataTransfer)\b/,
  ],
  [/^apps\//, /\brepairLink\(/],
];

interface Kind {
  /** What a second reader of this kind would have to use. */
  readonly marks: RegExp;
  /** The files or folders that may use it too: the reader's other parts, or others with a reason. */
  readonly parts?: readonly string[];
}

const [CLIENT, PROTOCOL] = ['libs/client/src', 'libs/protocol/src'];

/** Primitives, lists of exports, and the early format, which must keep reading as its release did. */
const NO_READERS = /^libs\/crypto\/|^libs\/\w+\/src\/index\.ts$|\/early-format\//;

/** By the headings of the page. */
const KINDS: Readonly<Record<string, Kind>> = {
  'Text in files': { marks: /['"]utf-?16|\bgetBOMEncoding\b/ },
  'Settings in JSON': {
    marks: /\bcheckJsonFile\(|from 'json[c5]/,
    // Lists every fault of node.json, where a start stops at the first.
    parts: ['apps/guardian/src/node/doctor/check-configuration.ts'],
  },
  Seeds: {
    marks: /\b(?:ENGLISH_MNEMONICS|otherMnemonicLists|isElectrumSeed|checkBareSeed)\b|@scure\/bip39/,
    parts: [
      `${CLIENT}/secrets/seed-phrase.ts`,
      `${CLIENT}/secrets/word-lists.ts`,
      // These take words that were stored, in their standard form.
      `${CLIENT}/secrets/check-text.ts`,
      `${CLIENT}/secrets/broken-secret.ts`,
      `${CLIENT}/secrets/shifted-seed.ts`,
      `${PROTOCOL}/encryption/fedimint/wallet.ts`,
      // A secret phrase is no seed, but is made of the same words.
      `${CLIENT}/secrets/secret-phrase.ts`,
      // Tries the typed order when the reader cannot choose one, because finding money settles it.
      'apps/cli/src/fedimint/wallet-text.ts',
    ],
  },
  'Keys, notes and files to back up': {
    marks: /\b(?:isWifKey|isExtendedKey|isBech32Of|isBase58Address|isZipCutShort)\(|[bB]ase58/,
    parts: [
      ...['keys', 'addresses', 'check-file'].map((name) => `${CLIENT}/secrets/${name}.ts`),
      `${PROTOCOL}/input/file-markers.ts`,
    ],
  },
  'Fedimint invites': {
    marks: /\b(?:isFedimintInvite|beginsAsFedimintInvite)\(|\/[^/\n]*\bfed(?:1|\(\?:)/,
    // These take one bare code.
    parts: ['invite', 'wallet'].map((name) => `${PROTOCOL}/encryption/fedimint/${name}.ts`),
  },
  'Documents of a claim': {
    marks: /\b(?:withoutMetadata|findPdfDoubts)\(|%%EOF|\/Encrypt\b/,
    parts: [
      `${CLIENT}/claimant/image-metadata.ts`,
      `${PROTOCOL}/input/file-markers.ts`,
      // Strips the images of wallets, which pass bytes and a media type.
      `${CLIENT}/claimant/claim/save-documents.ts`,
      // A will may be a PDF too.
      `${CLIENT}/secrets/check-file.ts`,
    ],
  },
  'Names and dates of birth': {
    marks: /\/transliterate-word\.js|\/name-words\.js/,
    parts: [`${PROTOCOL}/encryption/identity/`],
  },
  'Lists of members': {
    marks: /\bPapa\.parse\b/,
    parts: ['apps/admin/src/modules/members/list/table.ts'],
  },
  'Memorable information and phrases': {
    marks: /\b(?:foldCompatibilityCase|dropTypedExtras)\(/,
    parts: [`${PROTOCOL}/encryption/memorable/`],
  },
  'Passphrases and passwords': {
    marks: /pass(?:phrase|word)\.(?:normalize|trim|replace|toLowerCase)\(/i,
    // Its format derives the key from the NFKC form of the reader's result.
    parts: [`${CLIENT}/transfer/sealed-state.ts`],
  },
  'Invites and codes': {
    marks: /\bfindCode\(|\bdecodeBech32m\(/,
    // Each decodes the code that has its own prefix.
    parts: [
      ...['invite/invite-code', 'claims/claim-code', 'recovery/paper-kit/kit-line'].map(
        (name) => `${PROTOCOL}/${name}.ts`,
      ),
      ...['membership/card-code', 'share-files/rescue-sheet', 'encryption/fedimint/invite'].map(
        (name) => `${PROTOCOL}/${name}.ts`,
      ),
      'apps/guardian/src/platform/keystore/wrapped-key.ts',
    ],
  },
  'Cards of guardians': {
    marks: /\bdecodeCardCode\(|wardkeep-card/,
    // The last two only tell a card from an invite, or from an early node's card.
    parts: ['membership/card-code', 'invite/find-code', 'early-recognition/recognise'].map(
      (name) => `${PROTOCOL}/${name}.ts`,
    ),
  },
  'Rescue sheets': {
    marks: /['"/^](?:AGE-SECRET-KEY|wkroot)/i,
    // Tells a sheet from a passphrase, and asks for its check code.
    parts: ['apps/cli/src/share-files/emergency-input.ts'],
  },
  'Unseal keys': {
    marks: /['"]wu1?['"]|\bwu1/,
    // Picks the lines to send to the reader.
    parts: ['apps/cli/src/seal/node-secrets.ts'],
  },
  'Share files': { marks: /\b(?:openContainer|dearmorAge)\(/, parts: [`${PROTOCOL}/share-files/`] },
  'Key files of devices': {
    marks: /wardkeep-state(?:-plain)?:/,
  },
  'Mail addresses': {
    marks: /\bz\.email\(|\][+*]@|\\[Sw][+*]@/,
    parts: [
      // The rule for an address that was read already, in a signed statement.
      `${PROTOCOL}/backups/stored-mail-address.ts`,
      // Shows a guardian's contact as a link.
      'apps/portal/src/backups/enrolment/federation-check.tsx',
      // The `@` of a database's URL.
      'apps/guardian/src/platform/database/database-url.ts',
    ],
  },
  Links: {
    marks: /\bdecodeURI(?:Component)?\(/,
    // A file name in a header of our own node, and the parts of a database's URL.
    parts: [
      'apps/admin/src/modules/share-files/download-share-file.ts',
      'apps/guardian/src/node/back-up-node.ts',
      'apps/guardian/src/platform/database/database-url.ts',
    ],
  },
  'QR codes': { marks: /jsqr|BarcodeDetector|decodeQR|zxing/i },
  'Dates and numbers': {
    marks: /\\p\{Nd\}/,
    // These look for digits, and convert none.
    parts: [`${CLIENT}/secrets/`, `${PROTOCOL}/encryption/memorable/`, 'libs/ui/src/text/date-input.tsx'],
  },
};

/** The sections of the page's list. Each has a line for its reader, if it needs one, and a list of places. */
const SECTIONS = (read('docs/reference/input.md').split(/^## Where input enters$/m)[1] ?? '')
  .split(/^### /m)
  .slice(1)
  .map((section) => {
    const [, name, file] = /^Reader: \[`(\w+)`\]\(\.\.\/\.\.\/([^)]+)\)/m.exec(section) ?? [];
    const list = section.slice(section.indexOf('\n- '));
    return {
      heading: section.slice(0, section.indexOf('\n')),
      reader: name === undefined || file === undefined ? null : { name, file },
      places: [...list.matchAll(/\]\(\.\.\/\.\.\/([^)]+)\)/g)].map(([, path = '']) => path),
    };
  });
const LISTED = new Set(SECTIONS.flatMap(({ places }) => places));
const READERS = SECTIONS.flatMap(({ heading, reader }) => (reader === null ? [] : [{ heading, ...reader }]));

const filesWith = (sources: Sources, fits: (text: string, path: string) => boolean): string[] =>
  [...sources].flatMap(([path, text]) => (fits(text, path) ? path : [])).toSorted();
const entrancesIn = (sources: Sources): string[] =>
  filesWith(sources, (text, path) => ENTRANCES.some(([programs, code]) => programs.test(path) && code.test(text)));
const unlistedIn = (sources: Sources): string[] => entrancesIn(sources).filter((path) => !LISTED.has(path));

/** The files outside a reader that declare its name or use its marks. */
function secondReadersIn(sources: Sources, { heading, name, file }: (typeof READERS)[number]): string[] {
  const { marks, parts = [] } = KINDS[heading] ?? { marks: /^/ };
  const declaration = new RegExp(`^export (?:async )?(?:function|const) ${name}\\b`, 'm');
  return filesWith(sources, (text, path) => {
    if (path === file || NO_READERS.test(path)) return false;
    // The worker offers the client's operations to the page under their own names.
    const isNamesake = declaration.test(text) && !path.startsWith(`${CLIENT}/browser/`);
    return isNamesake || (marks.test(text) && !parts.some((part) => path.startsWith(part)));
  });
}

const adding = (path: string, text: string): Sources => new Map([...SOURCES, [path, text]]);

describe('the list of places where text or a file enters', () => {
  it('has every such source file', () => expect(unlistedIn(SOURCES)).toEqual([]));

  it('has no file that takes no input', () => {
    const entrances = entrancesIn(SOURCES);
    expect([...LISTED].filter((path) => !entrances.includes(path))).toEqual([]);
  });

  it.each([
    ['apps/cli/src/new.command.ts', "const name = await terminal.ask('Name: ');"],
    ['apps/cli/src/new.command.ts', "const text = await readText(file, terminal, 'list');"],
    ['apps/guardian/src/new.service.ts', 'const bytes = readFileSync(path);'],
    ['apps/portal/src/emergency/new.tsx', 'return <FileButton onChange={take} />;'],
    ['apps/admin/src/new.tsx', 'return <TextInput value={name} />;'],
  ])('would lack %s with %s', (path, code) => expect(unlistedIn(adding(path, code))).toEqual([path]));
});

describe('each kind of input', () => {
  it('is known to both the page and this test', () => {
    expect(READERS.map(({ heading }) => heading)).toEqual(Object.keys(KINDS));
  });

  it.each(READERS)('has one reader: $heading', (reader) => {
    expect(SOURCES.get(reader.file)).toMatch(
      new RegExp(`^export (?:async )?(?:function|const) ${reader.name}\\b`, 'm'),
    );
    expect(secondReadersIn(SOURCES, reader)).toEqual([]);
  });

  it('excuses no file that has stopped using its marks', () => {
    const stale = Object.values(KINDS).flatMap(({ marks, parts = [] }) =>
      parts.filter(
        (part) => filesWith(SOURCES, (text, path) => path.startsWith(part) && marks.test(text)).length === 0,
      ),
    );
    expect(stale).toEqual([]);
  });

  it.each([
    ['Text in files', "new TextDecoder('utf-16le').decode(bytes)"],
    ['Seeds', "ENGLISH_MNEMONICS.isMnemonic(text.split(' '))"],
    ['Keys, notes and files to back up', 'isWifKey(text.trim())'],
    ['Fedimint invites', 'text.match(/fed1\\w+/g)'],
    ['Documents of a claim', "text.includes('%%EOF')"],
    ['Invites and codes', "decodeBech32m('wk', text)"],
    ['Mail addresses', '/^\\S+@\\S+$/.test(text)'],
    ['Share files', 'export function openShareFile() {}'],
  ])('would have a second reader of %s in %s', (kind, code) => {
    const sources = adding('apps/portal/src/new.ts', code);
    const caught = READERS.filter((reader) => secondReadersIn(sources, reader).length > 0);
    expect(caught.map(({ heading }) => heading)).toEqual([kind]);
  });
});
