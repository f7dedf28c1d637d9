// @tier full
/** A large document that a release stored before its claim was admitted still reaches the guardians, from each kind of store. */
import { readFileSync } from 'node:fs';
import { afterEach, beforeEach, describe, expect, it, jest } from '@jest/globals';
import { clientContext, importState, exportPlainState, memoryStore } from '@wardkeep/client/internal';
import { fileStore } from '@wardkeep/client/node';
import { useRealArgon2 } from '../browser/harness/real-argon2.js';
import { waitFor } from '../e2e/harness/wait.js';
import { FrozenBrowser } from './frozen-browser.js';
import { type FrozenAttachment, listReleases, readSet, type Release } from './release-set.js';

jest.setTimeout(300_000);
useRealArgon2();

for (const release of listReleases()) {
  const { attachment } = readSet(release);
  if (attachment !== undefined)
    describe(`the waiting document of release ${release.name}`, () => defineTests(release, attachment));
}

function defineTests(release: Release, { claimId, passphrase }: FrozenAttachment): void {
  let stage: FrozenBrowser;
  const read = (name: string) => readFileSync(stage.frozen.path('attachment', name), 'utf8');
  const onCase = (command: string, ...options: string[]) =>
    stage.frozen.cli.attempt('case', command, claimId, '--dir', stage.frozen.at(1).folder, ...options);
  const statusIn = (folder: string) => stage.frozen.cli.attempt('claim', 'status', '--state', folder);

  async function findDocument(): Promise<string | undefined> {
    const { files } = await onCase('evidence', '--out', stage.frozen.cli.newPath());
    return files?.length > 0 ? readFileSync(files[0], 'utf8') : undefined;
  }

  /** @returns The new folder of a device. */
  async function importToFolder(text: string, options = {}): Promise<string> {
    const folder = stage.frozen.cli.newPath();
    const store = await fileStore(folder);
    await importState(clientContext({ store }), text, options);
    await store.release();
    return folder;
  }

  beforeEach(async () => {
    stage = await FrozenBrowser.start(release);
    expect(await findDocument()).toBeUndefined();
    await onCase('admit');
  });
  afterEach(() => stage?.close());

  it.each<[string, () => Promise<unknown>]>([
    ['a folder', () => statusIn(stage.frozen.path('cli', 'attachment'))],
    ['a key file', async () => statusIn(await importToFolder(read('key-file.txt'), { passphrase }))],
    [
      'a store that holds one text',
      async () => statusIn(await importToFolder(await exportPlainState({ store: memoryStore(read('store.json')) }))),
    ],
    [
      'a browser',
      async () => {
        const page = await stage.openWith('attachment.json', stage.home);
        await page.getByRole('link', { name: /Continue your recovery/ }).click();
      },
    ],
  ])('is sent from %s', async (_, send) => {
    await send();
    expect(await waitFor('the document', findDocument)).toBe(read('document.pdf'));
  });
}
