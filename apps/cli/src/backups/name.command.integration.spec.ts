import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from '@jest/globals';
import { fileStore } from '@wardkeep/client/node';
import { runCli } from '../program.js';
import { fakeTerminal } from '../terminal/fake-terminal.fixture.js';

const folder = mkdtempSync(join(tmpdir(), 'wardkeep-name-'));
afterAll(() => rmSync(folder, { recursive: true }));

async function storeNameChange(): Promise<void> {
  const backup = {
    federationId: 'A'.repeat(43),
    backupId: 'A'.repeat(22),
    backupVersion: 1,
    ownerKey: 'A'.repeat(43),
    label: 'seed',
    manifest: '{}',
    epochPart: '{}',
    policy: '{}',
    receipts: [],
    committedAt: 1,
    newIdentity: { surname: 'Berg', givenNames: 'Anna', dateOfBirth: '1970-02-03' },
  };
  const store = await fileStore(folder);
  await store.save(
    JSON.stringify({ version: 2, federations: [], owners: [], backups: [backup], enrolments: [], claims: [] }),
  );
  await store.release();
}

it('keeps a change of name if `name end` is interrupted', async () => {
  await storeNameChange();
  const end = (signal: AbortSignal) => runCli(['name', 'end', '--state', folder], fakeTerminal(), signal);
  expect([await end(AbortSignal.abort()), await end(new AbortController().signal)]).toEqual([1, 0]);
});
