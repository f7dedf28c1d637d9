// @tier ci
import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { describe, expect, it } from '@jest/globals';
import { recoverFromShares, type EmergencyFindings } from '@wardkeep/client/emergency';
import { encodeBase64url, fromUtf8, sha256, utf8 } from '@wardkeep/crypto';
import { normalizeIdentity, openShareFile, type IdentityInput } from '@wardkeep/protocol';
import { frozenExport, OWNERS } from './early-format/fixture.js';

const NOW = Date.UTC(2027, 0, 1);
const [ada, bruno, chen] = [1, 2, 3].map(frozenExport) as [Buffer, Buffer, Buffer];
const PLAIN_WORDS = 'seven herons over the old weir';

async function* chunksOf(bytes: Uint8Array) {
  yield Promise.resolve(bytes);
}

function recover(identity: IdentityInput, memorable: string | null, { files = [ada, chen], isOfHeirs = false } = {}) {
  const shares = files.map((file, at) => ({ name: `file-${String(at + 1)}`, file: chunksOf(file), passphrase: null }));
  return recoverFromShares({ shares, identity, memorable, isOfHeirs }, NOW);
}

const firstSecrets = ({ backups }: EmergencyFindings): string[] =>
  backups.map(({ secrets }) => fromUtf8(secrets[0]!.bytes.reveal()));

/** Changes the lines of an export and writes its digest anew, as if the database had been damaged before the export. */
function rewrite(file: Buffer, change: (line: string, table: string) => string): Buffer {
  const lines = file.toString().split('\n').slice(0, -1);
  const { rows } = JSON.parse(lines.pop()!) as { rows: number };
  let table = '';
  const changed = lines.map((line) => {
    const name = /^\{"table":"(\w+)"/.exec(line)?.[1];
    table = name ?? table;
    return `${name === undefined ? change(line, table) : line}\n`;
  });
  const body = changed.join('');
  return Buffer.from(`${body}${JSON.stringify({ rows, digest: encodeBase64url(sha256(utf8(body))) })}\n`);
}

/** Changes one column in every row of a table. */
const damage = (file: Buffer, table: string, column: number, change: (cell: string) => string): Buffer =>
  rewrite(file, (line, own) => {
    if (own !== table) return line;
    const cells = JSON.parse(line) as string[];
    return JSON.stringify(cells.with(column, change(cells[column]!)));
  });

const flipFirst = (cell: string): string => `${cell.startsWith('A') ? 'B' : 'A'}${cell.slice(1)}`;
const redate = (cell: string): string => cell.replace('"issuedAt":1', '"issuedAt":2');

describe('exports of early-format nodes', () => {
  it.each([
    ['1 and 2', [ada, bruno]],
    ['3 and 2', [chen, bruno]],
    ['1, 2 and 3', [ada, bruno, chen]],
  ])('of guardians %s open a recovered backup once, with all its secrets', async (_, files) => {
    const found = await recover(OWNERS.plain, ' Seven  HERONS over the old weir\r\n', { files });
    expect(found).toMatchObject({ unopened: 0, incomplete: [], faults: [] });
    expect(found.backups).toMatchObject([{ backupVersion: 2, newer: null, federation: 'Development federation' }]);
    expect(found.backups[0]!.secrets.map(({ label, kind, bytes }) => [label, kind, [...bytes.reveal()]])).toEqual([
      ['seed', 'file', [...utf8('first secret of Maja\n')]],
      ['bytes', 'file', [0, 255, 10, 13, 128]],
    ]);
  });

  it('tell apart phrases that the current normaliser treats as one, and open several backups of a person', async () => {
    const curly = await recover(OWNERS.titled, 'Oma’s Boot – „Möwe“ , 1961.');
    expect([firstSecrets(curly), curly.unopened]).toEqual([['second backup', 'first backup'], 1]);
    const straight = await recover(OWNERS.titled, 'Oma\'s Boot - "Möwe", 1961');
    expect([firstSecrets(straight), straight.unopened]).toEqual([['third backup'], 2]);
  });

  it('give a hint about titles with BACKUP_NOT_FOUND', async () => {
    await expect(recover({ ...OWNERS.titled, surname: 'Schäfer' }, 'words')).rejects.toMatchObject({
      code: 'BACKUP_NOT_FOUND',
      message: expect.stringContaining('including titles'),
    });
  });

  it('give a hint about punctuation with WRONG_MEMORABLE', async () => {
    await expect(recover(OWNERS.plain, `${PLAIN_WORDS}.`)).rejects.toMatchObject({
      code: 'WRONG_MEMORABLE',
      message: expect.stringContaining('full stops count'),
    });
  });

  it('open each version with its own memorable information, and report a newer version', async () => {
    const older = await recover(OWNERS.rotating, 'old words');
    expect(firstSecrets(older)).toEqual(['version 2', 'version 1']);
    expect(older.backups.map(({ newer }) => newer?.backupVersion)).toEqual([3, 3]);
    const newest = await recover(OWNERS.rotating, 'new words');
    expect([firstSecrets(newest), newest.unopened, newest.backups[0]!.newer]).toEqual([['version 3'], 0, null]);
  });

  it('open the committed version beneath an interrupted rotation, and list what too few guardians hold', async () => {
    const found = await recover(OWNERS.interrupted, 'same words', { files: [ada, bruno] });
    expect(firstSecrets(found)).toEqual(['staged with two', 'committed']);
    expect(found.incomplete).toMatchObject([{ backupVersion: 3, files: ['file-1'], lacking: 1, opened: 2 }]);
  });

  it('open both paths of a name that the current normaliser rejects', async () => {
    expect(() => normalizeIdentity(OWNERS.testator, NOW)).toThrow(expect.objectContaining({ code: 'MRZ_MALFORMED' }));
    expect(firstSecrets(await recover(OWNERS.testator, 'words of the owner'))).toEqual(['the will']);
    const heirs = await recover(OWNERS.testator, 'For the heirs: ٤٢ İstanbul.', { isOfHeirs: true });
    expect(firstSecrets(heirs)).toEqual(['the will']);
  });

  it.each([true, false])('open a quorum path without memorable information (as heirs: %s)', async (isOfHeirs) => {
    expect(firstSecrets(await recover(OWNERS.quorum, null, { isOfHeirs }))).toEqual(['opens without words']);
  });

  it.each([
    [null, 'MEMORABLE_MISSING'],
    [' ', 'MEMORABLE_EMPTY'],
  ])('reject %j as memorable information with %s', async (memorable, code) => {
    await expect(recover(OWNERS.plain, memorable)).rejects.toMatchObject({ code });
  });

  it('cannot be opened as share files', async () => {
    await expect(openShareFile(chunksOf(ada), null)).rejects.toMatchObject({ code: 'SHARE_FILE_EARLY_FORMAT' });
  });
});

describe('invalid early-format exports', () => {
  const vector = readFileSync(new URL('../vectors/wardkeep/share-files-of-format-1.json', import.meta.url), 'utf8');
  const current = (JSON.parse(vector) as { shares: string[] }).shares.map((file) =>
    gunzipSync(Buffer.from(file, 'base64')),
  );
  const inText = (from: string, to: string): Buffer => rewrite(chen, (line) => line.replace(from, to));

  it.each([
    ['too few', [ada], 'SHARES_TOO_FEW', 'got 1'],
    ['the same twice', [ada, ada], 'SHARES_ALIKE', 'file-2'],
    ['mixed with a share file', [ada, current[0]!], 'SHARES_OF_FEDERATIONS', 'file-1: exports of the early format'],
    ['after a share file', [current[0]!, ada], 'SHARES_OF_FEDERATIONS', 'file-2: exports of the early format'],
    ['truncated', [ada, chen.subarray(0, -200)], 'SHARE_FILE_TRUNCATED', 'file-2'],
    ['altered', [ada, Buffer.from(chen.toString().replace('Chen', 'Chem'))], 'SHARE_FILE_ALTERED', 'file-2'],
    ['of a later export format', [ada, inText('"format":1001', '"format":1002')], 'SHARE_FILE_NEWER', 'file-2'],
    [
      'with a false threshold',
      [inText('"recoverThreshold":2', '"recoverThreshold":1')],
      'SHARE_FILE_ALTERED',
      'contradicts',
    ],
    ['with a damaged key', [ada, damage(chen, 'node_keys', 2, flipFirst)], 'SHARE_FILE_ALTERED', 'storage key'],
    [
      'with a row of another form',
      [ada, inText('["storage",1,', '["storage",1,null,')],
      'SHARE_FILE_ALTERED',
      'file-2',
    ],
    [
      "under another guardian's index",
      [ada, inText('"index":3,"epoch"', '"index":2,"epoch"')],
      'SHARE_UNFIT',
      'in file-2:',
    ],
  ])('%s are rejected', async (_, files, code, words) => {
    const message = expect.stringContaining(words);
    await expect(recover(OWNERS.plain, PLAIN_WORDS, { files })).rejects.toMatchObject({ code, message });
  });

  it.each([
    ['parts', damage(ada, 'backup_parts', 2, flipFirst)],
    ['epoch parts', damage(ada, 'backups', 3, redate)],
  ])('with damaged %s are named, and skipped when there is a spare', async (_, damaged) => {
    await expect(recover(OWNERS.plain, PLAIN_WORDS, { files: [damaged, bruno] })).rejects.toMatchObject({
      code: 'SHARE_UNFIT',
      message: expect.stringContaining('in file-1:'),
    });
    const found = await recover(OWNERS.plain, PLAIN_WORDS, { files: [damaged, bruno, chen] });
    expect(firstSecrets(found)).toEqual(['first secret of Maja\n']);
  });

  it.each([
    ['payloads', (file: Buffer) => damage(file, 'payloads', 1, flipFirst)],
    ['manifests', (file: Buffer) => damage(file, 'backups', 2, redate)],
  ])('with damaged %s need one intact copy', async (_, spoil) => {
    const found = await recover(OWNERS.plain, PLAIN_WORDS, { files: [spoil(ada), chen] });
    expect(firstSecrets(found)).toEqual(['first secret of Maja\n']);
    const files = [spoil(ada), spoil(chen)];
    await expect(recover(OWNERS.plain, PLAIN_WORDS, { files })).rejects.toMatchObject({ code: 'SHARE_UNFIT' });
  });

  it('that lack the backup are reported as incomplete', async () => {
    const files = [ada, damage(chen, 'backups', 1, flipFirst)];
    await expect(recover(OWNERS.plain, PLAIN_WORDS, { files })).rejects.toMatchObject({ code: 'BACKUP_INCOMPLETE' });
  });

  it('do not make share files accept a name that only the early format allows', async () => {
    const error: unknown = await recover(OWNERS.testator, 'words', { files: current }).catch((cause: unknown) => cause);
    expect(error).toMatchObject({ code: 'MRZ_MALFORMED' });
    expect(error).not.toHaveProperty('file');
  });
});
