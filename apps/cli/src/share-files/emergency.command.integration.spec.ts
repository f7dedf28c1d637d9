import { expect, test } from '@jest/globals';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fakeTerminal } from '../terminal/fake-terminal.fixture.js';
import { passphrasesOf } from './emergency.command.js';

test('one passphrase on standard input serves every encrypted share file, binary or armored', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'wardkeep-emergency-'));
  const starts = ['age-encryption.org/v1\n', '{"wardkeep":"share-file"', '-----BEGIN AGE ENCRYPTED FILE-----\n'];
  const shares = starts.map((_, at) => join(folder, `${String(at)}.wkshare`));
  const unread = ['nine herons\n'];
  const terminal = { ...fakeTerminal(), readStandardInput: async () => Buffer.from(unread.pop() ?? '') };
  try {
    for (const [at, share] of shares.entries()) await writeFile(share, starts[at]!);
    expect(await passphrasesOf(shares, ['-'], terminal)).toEqual(['nine herons', null, 'nine herons']);
  } finally {
    await rm(folder, { recursive: true });
  }
});
