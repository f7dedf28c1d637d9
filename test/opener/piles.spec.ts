// @tier full
// Each pile goes to the client and to the Python opener, which must agree.
import { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { beforeAll, describe, expect, it } from '@jest/globals';
import { recoverFromShares } from '@wardkeep/client/emergency';
import { ageRecipientOf, encryptAge, encryptAgeTo, SecretBytes, systemRng } from '@wardkeep/crypto/internal';
import {
  createRescueSheet,
  encodeRescueSheet,
  normalizeMemorable,
  printedRescueSheet,
  QUORUM_PHRASE,
  type RescueSheet,
  rootKeyFingerprint,
} from '@wardkeep/protocol/internal';
import { buildFederation, reshare, type TestFederation } from '@wardkeep/testing';
import { IDENTITY, MEMORABLE, sealFor } from '../../libs/client/src/claimant/recovery/releasing-nodes.fixture.js';
import { sealByName } from '../../libs/client/src/emergency/sealed-by-name.fixture.js';
import { heldBy, root, shareFileOf, table } from '../../libs/client/src/emergency/share-files.fixture.js';
import { useRealArgon2 } from '../browser/harness/real-argon2.js';
import { frozenExport } from '../compatibility/early-format/fixture.js';
import { describeWith } from '../support/prerequisites.js';
import { runOpener } from './run-opener.js';

type Version = Awaited<ReturnType<typeof heldBy>>;
type Keys = { sheets?: string[]; passphrases?: string[]; memorable?: string | null };
type Files = (Buffer | Promise<Buffer>)[];

const federation = buildFederation({ guardians: 3 });
const foreign = buildFederation({ guardians: 3, seed: 'another' });
const person = { identity: IDENTITY, memorable: MEMORABLE };
let [first, second, moved, abroad] = [] as unknown as [Version, Version, Version, Version];
let later: TestFederation;

const file = (index: number, versions: Version[], choices: Parameters<typeof shareFileOf>[2] = {}, of = federation) =>
  buffer(shareFileOf(of, index, { versions, ...choices }));
const pair = (): Files => [file(1, [first]), file(2, [first])];
const renewal = () => [
  table('statements', 'type:text backup_id:text text:text', [
    ['commit', first.manifest.body.header.backupId, '{"body":{"backupVersion":2}}'],
  ]),
];
function override(since: number) {
  const { backupId, ownerKey } = second.manifest.body.header;
  return [table('owner_key_overrides', 'backup_id:text owner_key:text since:integer?', [[backupId, ownerKey, since]])];
}

function newSheet(rootKey = root): RescueSheet {
  const fingerprint = rootKeyFingerprint(SecretBytes.from(rootKey));
  return createRescueSheet({ fingerprint, guardian: 'Wk Rooti', storage: null, now: federation.now }, systemRng);
}
const copyFor = async (sheet: RescueSheet, index: number) =>
  buffer(encryptAgeTo(shareFileOf(federation, index, { versions: [first] }), await ageRecipientOf(sheet.identity)));
const locked = (passphrase: string, index: number) =>
  buffer(encryptAge(shareFileOf(federation, index, { versions: [first] }), passphrase, 2));

/** Each returns one line for each opened version: its number, then each caution with the numbers of its files. */
const TOOLS = {
  async client(files: Buffer[], keys: Keys): Promise<string[]> {
    const shares = files.map((bytes, at) => ({
      name: `file-${at + 1}.wkshare`,
      file: Readable.from([bytes]),
      passphrase: null,
    }));
    const { backups } = await recoverFromShares({ shares, ...person, ...keys }, federation.now).catch((cause) => {
      throw new Error(cause.code, { cause });
    });
    return backups.map(lineOf);
  },
  async opener(files: Buffer[], keys: Keys): Promise<string[]> {
    return (await runOpener(files, { ...person, ...keys })).versions.map(lineOf);
  },
};
const lineOf = ({ backupVersion, cautions = [] }: Awaited<ReturnType<typeof runOpener>>['versions'][number]): string =>
  [
    backupVersion,
    ...cautions.flatMap(({ reason, files }) => [reason, ...files.map((name) => /(\d+)\.wkshare$/.exec(name)![1])]),
  ].join(' ');

useRealArgon2();
beforeAll(async () => {
  const sealed = await sealFor(federation);
  first = await heldBy(federation, sealed, 0);
  second = await heldBy(federation, await sealFor(federation, MEMORABLE, undefined, sealed), 5);
  abroad = await heldBy(foreign, await sealFor(foreign), 0);
  const reshared = await reshare(federation, [first]);
  [later, moved] = [reshared.federation, { ...first, ...reshared.backups[0]! }];
});

describeWith(['python3'], 'a pile of files', () => {
  describe.each(['client', 'opener'] as const)('in the %s', (tool) => {
    const open = async (files: Files, keys: Keys = {}) => TOOLS[tool](await Promise.all(files), keys);

    it.each<[string, () => Files, string[]]>([
      ['duplicates', () => [file(1, [first]), ...pair(), ...pair()], ['1']],
      [
        'strays, and cut or locked files',
        () => [
          Buffer.from('a letter'),
          Buffer.alloc(0),
          file(3, [first]).then((bytes) => bytes.subarray(0, -99)),
          locked('unknown', 3),
          copyFor(newSheet(), 3),
          ...pair(),
        ],
        ['1'],
      ],
      [
        "another federation's file and an early export",
        () => [file(1, [], {}, foreign), frozenExport(1), ...pair()],
        ['1'],
      ],
      [
        'two complete federations',
        () => [...pair(), file(1, [abroad], {}, foreign), file(2, [abroad], {}, foreign)],
        ['1', '1'],
      ],
      [
        'damaged parts that the same guardian has intact',
        () => [file(1, [first], { damaged: first.manifest.id }), ...pair()],
        ['1'],
      ],
      ['a false threshold', () => [file(3, [first], { place: { recoverThreshold: 1 } }), ...pair()], ['1']],
      ['a renewal that enough hold', () => [...pair(), file(1, [second]), file(3, [second])], ['2']],
      [
        'a renewal in two files of one guardian',
        () => [
          ...pair(),
          file(1, [{ ...first, deleteAt: 9 }, second], { tables: renewal() }),
          file(1, [{ ...first, status: 'superseded' }, second], { tables: renewal() }),
        ],
        ['1 replaced 3 4'],
      ],
      ['a renewal that no file holds', () => [...pair(), file(3, [first], { tables: renewal() })], ['1 replaced 3']],
      [
        'a deletion, pending and done',
        () => [...pair(), file(3, [{ ...first, deleteAt: 9 }]), file(1, [{ ...first, status: 'deleted' }])],
        ['1 deleted 3 4'],
      ],
      [
        'a deleted renewal',
        () => [...pair(), file(3, [{ ...second, status: 'deleted' }], { tables: renewal() })],
        ['1 replaced 3 deleted 3'],
      ],
      [
        'a deletion that a renewal undid',
        () => [file(1, [{ ...first, deleteAt: 9 }]), file(1, [second]), file(2, [second])],
        ['2'],
      ],
      ['a dropped version', () => [...pair(), file(3, [{ ...first, status: 'superseded' }])], ['1 discarded 3']],
      [
        'an older and a newer file without it',
        () => [...pair(), file(3, [], { day: -1 }), file(3, [], { day: 1 })],
        ['1 absent 4'],
      ],
      ['too few files of a later epoch', () => [...pair(), file(3, [moved], {}, later)], ['1 later-epoch 3']],
      ['two complete epochs', () => [...pair(), file(3, [moved], {}, later), file(1, [moved], {}, later)], ['1']],
      [
        "a thief's renewal",
        () => [file(1, [first, second]), file(2, [first, second], { tables: override(federation.now) })],
        ['2 disputed 2', '1'],
      ],
      [
        'a theft after the renewal',
        () => [file(1, [first, second]), file(2, [first, second], { tables: override(second.committedAt) })],
        ['2'],
      ],
    ])('with %s gives the right versions and cautions', async (_, files, expected) => {
      expect(await open(files())).toEqual(expected);
    });

    it.each<[string, () => Files]>([
      ['SHARES_ALIKE', () => [file(1, [first]), file(1, [first], { day: 1 })]],
      ['SHARES_OF_EPOCHS', () => [file(1, [first]), file(2, [moved], {}, later)]],
      ['BACKUP_INCOMPLETE', () => [file(1, [first]), file(2, []), file(3, [moved], {}, later)]],
      ['RESCUE_SHEET_MISSING', () => [file(1, [first]), copyFor(newSheet(), 2)]],
    ])('fails with %s', async (code, files) => {
      await expect(open(files())).rejects.toThrow(code);
    });

    it('opens an inherited backup with either words, and one behind a renewal that needs none', async () => {
      const phrase = { unlock: 'phrase', memorable: normalizeMemorable('for my heirs') } as const;
      const hers = await sealFor(federation, MEMORABLE, undefined, undefined, phrase);
      const his = await sealFor(federation, 'words of a thief', undefined, hers, {
        unlock: 'quorum',
        memorable: normalizeMemorable(QUORUM_PHRASE),
      });
      const held = await Promise.all([hers, his].map((each, day) => heldBy(federation, each, day)));
      const openWith = (memorable: string | null) => open([file(1, held), file(2, held)], { memorable });
      for (const typed of [MEMORABLE, 'for my heirs']) expect(await openWith(typed)).toEqual(['2', '1']);
      expect(await openWith(null)).toEqual(['2']);
    });

    it('opens each different version that is locked by her name, and an earlier one with her words', async () => {
      const all = [await sealFor(federation)];
      for (const secret of ['hers', 'hers', 'his']) all.push(await sealByName(federation, secret, all.at(-1)));
      const held = await Promise.all(all.map((each, day) => heldBy(federation, each, day)));
      const openWith = (memorable: string | null) => open([file(1, held), file(2, held)], { memorable });
      expect(await openWith(null)).toEqual(['4', '3']);
      expect(await openWith(MEMORABLE)).toEqual(['4', '3', '1']);
    });

    it('finds the sheet of each copy, scanned or typed with lookalikes', async () => {
      const [ada, ben] = [newSheet(), newSheet()];
      const { key, fingerprint } = printedRescueSheet(ben);
      const typed = `${fingerprint.join('-')}\r\n${key.join(' ')}`
        .toLowerCase()
        .replaceAll('0', 'o')
        .replaceAll('l', '1');
      const sheets = [encodeRescueSheet(newSheet()), typed, encodeRescueSheet(ada)];
      expect(await open([copyFor(ada, 1), copyFor(ben, 2)], { sheets })).toEqual(['1']);
    });

    it('finds the passphrase of each file', async () => {
      expect(await open([locked('ada', 1), locked('ben\n', 2)], { passphrases: ['chen', 'ben', 'ada'] })).toEqual([
        '1',
      ]);
    });

    it('rejects a copy that has the fingerprint of another sheet than its own', async () => {
      const [ada, ben] = [newSheet(), newSheet(new Uint8Array(32))];
      const sheets = [ada, ben].map(encodeRescueSheet);
      await expect(open([copyFor(ada, 1), copyFor(ben, 2)], { sheets })).rejects.toThrow('SHARE_FILE_FORGED');
    });

    it.each<[string, (text: string) => string]>([
      ['RESCUE_SHEET_WRONG', () => encodeRescueSheet(newSheet())],
      ['RESCUE_SHEET_INVALID', (text) => text.replace(/# Fingerprint.*/, '')],
      ['RESCUE_SHEET_INVALID', (text) => text.replace(/(?<=PQ-1)./, (typed) => (typed === 'Q' ? 'P' : 'Q'))],
      ['RESCUE_SHEET_NEWER', (text) => text.replace('format 1', 'format 2')],
    ])('fails with %s for a changed sheet', async (code, change) => {
      const sheet = newSheet();
      await expect(open([copyFor(sheet, 1)], { sheets: [change(encodeRescueSheet(sheet))] })).rejects.toThrow(code);
    });
  });
});
