// @tier full
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { gunzipSync } from 'node:zlib';
import { expect, it } from '@jest/globals';
import { encryptAge } from '@wardkeep/crypto/internal';
import { frozenExport } from '../compatibility/early-format/fixture.js';
import { RELEASES_FOLDER, type ReleaseSet } from '../compatibility/release-set.js';
import { describeWith } from '../support/prerequisites.js';
import { callOpener, OPENER, type OpenerInput, runOpener } from './run-opener.js';

const frozen = (path: string): Buffer => readFileSync(join(RELEASES_FOLDER, '965bad27', path));
const share = (index: number): Buffer => gunzipSync(frozen(`shares/${index}.wkshare.gz`));
const { portal: owner, guardians } = JSON.parse(frozen('set.json').toString()) as ReleaseSet;
const plain = share(2);

/** Opens the given files together with two intact ones, of the three that are needed. */
const open = (files: Buffer[], input: Partial<OpenerInput> = {}) =>
  runOpener([...files, share(3), share(4)], { ...owner, ...input });
const encrypt = (file: Buffer, passphrase = 'right') => buffer(encryptAge(Readable.from([file]), passphrase, 2));

/** Changes the file's text and recomputes its last line. */
function rewrite(change: (text: string) => string): Buffer {
  const text = change(plain.subarray(0, plain.lastIndexOf('{"rows"')).toString());
  const end = { rows: text.match(/^\[/gm)!.length, digest: createHash('sha256').update(text).digest('base64url') };
  return Buffer.from(`${text}${JSON.stringify(end)}\n`);
}
const replaced = (from: string | RegExp, to: string): Buffer => rewrite((text) => text.replace(from, to));

/** Prints the peak resident memory. `ru_maxrss` would include that of the forking process. */
const MEASURED = `
import atexit, runpy, sys
atexit.register(lambda: sys.stderr.write(open("/proc/self/status").read()))
del sys.argv[0]
runpy.run_path(sys.argv[0], run_name="__main__")`;

describeWith(['python3'], 'the Python opener', () => {
  it.each<[string, () => Buffer[], Partial<OpenerInput>]>([
    ['SHARES_TOO_FEW', () => [], {}],
    ['SHARES_ALIKE', () => [share(3)], {}],
    ['SHARES_OF_FEDERATIONS', () => [frozenExport(1)], {}],
    ['SHARE_FILE_UNKNOWN', () => [Buffer.from('a letter')], {}],
    ['SHARE_FILE_TRUNCATED', () => [plain.subarray(0, -200)], {}],
    ['SHARE_FILE_ALTERED', () => [Buffer.from(plain.toString().replace('Valley', 'Volley'))], {}],
    ['SHARE_FILE_NEWER', () => [replaced('"format":1', '"format":2')], {}],
    ['SHARE_UNFIT', () => [replaced('"index":2', '"index":1')], {}],
    ['BACKUP_INCOMPLETE', () => [replaced('"table":"backup_parts"', '"table":"other"')], {}],
    ['PASSPHRASE_MISSING', () => [share(1)], {}],
    ['BACKUP_NOT_FOUND', () => [plain], { identity: { ...owner.identity, givenNames: 'Bert' } }],
    ['MEMORABLE_MISSING', () => [plain], { memorable: null }],
    ['WRONG_MEMORABLE', () => [plain], { memorable: 'other words' }],
  ])('fails with %s', async (code, files, input) => {
    await expect(open(files(), input)).rejects.toThrow(code);
  });

  it.each([
    ['PASSPHRASE_WRONG', 'wrong', (file: Buffer) => file],
    ['SHARE_FILE_TRUNCATED', 'right', (file: Buffer) => file.subarray(0, -1)],
    ['SHARE_FILE_ALTERED', 'right', (file: Buffer) => file.fill(0, 1000, 1032)],
  ])('names an encrypted file that fails with %s', async (code, passphrase, change) => {
    const opening = open([change(await encrypt(plain))], { passphrases: [passphrase] });
    await expect(opening).rejects.toThrow(new RegExp(`^${code}.*file-1`));
  });

  it('names and leaves out a wrong share if t others remain', async () => {
    const passphrases = [guardians[0]!.sharePassphrase!];
    const opened = await open([replaced('"index":2', '"index":9'), share(1)], { passphrases });
    expect(opened).toMatchObject({ backups: [owner.secrets], stderr: expect.stringMatching(/SHARE_UNFIT.*file-1/) });
  });

  it('takes the manifest and the payload from another file', async () => {
    const damaged = rewrite((text) =>
      text.replaceAll('guessLimit', 'guessLimix').replace('"table":"payloads"', '"table":"other"'),
    );
    expect((await open([damaged])).backups).toEqual([owner.secrets]);
  });

  it('reads armor in UTF-16, under a passphrase that ended in a line break', async () => {
    const lines = (await encrypt(plain, "Oma's boat\n")).toString('base64').replace(/.{1,64}/g, '$&\r\n');
    const armor = `\ufeff-----BEGIN AGE ENCRYPTED FILE-----\r\n${lines}-----END AGE ENCRYPTED FILE-----\r\n`;
    const { backups } = await open([Buffer.from(armor, 'utf16le')], { passphrases: ['Oma’s boat'] });
    expect(backups).toEqual([owner.secrets]);
  });

  it('reads an encrypted file of 128 MiB in less memory than that', async () => {
    const rows = Array.from({ length: 512 }, (_, at) => `["${at}","${String(at).padEnd(2 ** 18, 'A')}"]\n`);
    const large = await encrypt(
      rewrite((text) => text.replace(/^\{"table":"payloads".*\n/m, (start) => start + rows.join(''))),
    );
    const { backups, stderr } = await open([large], { passphrases: ['right'], wrapper: ['-c', MEASURED] });
    expect(backups).toEqual([owner.secrets]);
    expect(Number(/VmHWM:\s*(\d+)/.exec(stderr)![1]) * 1024).toBeLessThan(large.length);
  }, 900_000);

  it("derives the specification's lookup id without libargon2", async () => {
    const page = readFileSync(join(OPENER, '../opening.md'), 'utf8');
    const [, identity, lookupId] = /^identity += (.+)\nlookupId += (.+)$/m.exec(page)!;
    const derive = 'lambda text: argon2id(text.encode(), bytes([2] * 32), 65536, 3, 4, 32).hex()';
    expect(await callOpener(derive, [identity], { WARDKEEP_LIBARGON2: 'none' })).toEqual([lookupId]);
  }, 1_800_000);
});
