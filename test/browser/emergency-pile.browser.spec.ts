// @tier full
// One folder of real guardians' files, as heirs would get it, in all three emergency tools.
import { createReadStream } from 'node:fs';
import { mkdir, readdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { commitRenewal, deleteBackup } from '@wardkeep/client/internal';
import { ageRecipientOf, encryptAgeTo, SecretBytes, systemRng, utf8 } from '@wardkeep/crypto/internal';
import { createRescueSheet, encodeRescueSheet, openShareFile, rootKeyFingerprint } from '@wardkeep/protocol/internal';
import { ROOT } from '#scripts/processes.mjs';
import { enrolPerson } from '../e2e/support/claims/index.js';
import { RunningFederation } from '../e2e/harness/index.js';
import { mustSucceed, wardkeepText } from '../e2e/support/wardkeep.js';
import { runOpener, textsOf } from '../opener/run-opener.js';
import { describeWith } from '../support/prerequisites.js';
import { launchChromium, Person, Reviewer, useRealArgon2 } from './harness/index.js';

const REPLACED = /A later version replaced this one.* Shown by: \S*1-deleted\.wkshare, \S*1-renewed\.wkshare$/m;
const DELETED = /asked for this backup to be deleted\. Shown by: \S*1-deleted\.wkshare$/m;
let federation: RunningFederation;
let owner: Awaited<ReturnType<typeof enrolPerson>>;
let pile: string;
const sheets: string[] = [];

async function saveCopy(index: number, when: string): Promise<void> {
  const name = `${String(index)}-${when}.wkshare`;
  const plain = federation.world.path(name);
  await mustSucceed('guardian', 'backup', '--dir', federation.at(index).folder, '--out', plain, '--unencrypted');
  const fingerprint = rootKeyFingerprint((await openShareFile(createReadStream(plain), null)).rootKey);
  const about = { fingerprint, guardian: `Guardian ${String(index)}`, storage: null, now: Date.now() };
  const sheet = createRescueSheet(about, systemRng);
  sheets.unshift(encodeRescueSheet(sheet));
  await writeFile(join(pile, name), encryptAgeTo(createReadStream(plain), await ageRecipientOf(sheet.identity)));
}

useRealArgon2();
beforeAll(async () => {
  federation = await RunningFederation.found({ inProcess: true, guardians: 3 });
  pile = federation.world.path('pile');
  await mkdir(pile);
  await writeFile(join(pile, 'letter.txt'), 'Dear Rui');
  owner = await enrolPerson(federation);
  const { device, backupId, identity, memorable } = owner;
  for (const index of [1, 2]) await saveCopy(index, 'enrolled');
  const secrets = [{ label: 'note', kind: 'note', bytes: SecretBytes.from(utf8('renewed')) }];
  await commitRenewal(device, { backupId, identity, memorable, secrets });
  await saveCopy(1, 'renewed');
  await deleteBackup(device, backupId);
  await saveCopy(1, 'deleted');
});
afterAll(() => federation?.close());

it('the command line opens what combines, dates each file and says what came later', async () => {
  const save = async (text: string, at: number | string): Promise<string> => {
    const path = federation.world.path(`input-${String(at)}`);
    await writeFile(path, text);
    return path;
  };
  const out = federation.world.path('secret');
  const who = ['--identity-file', await save(JSON.stringify(owner.identity), 'identity'), '--memorable-file', '-'];
  const run = (...more: string[]) =>
    wardkeepText(['emergency', 'recover', '--share', pile, ...who, '--out', out, ...more], owner.memorable);
  expect((await run()).stderr).toMatch(/^2-enrolled\.wkshare: left out: .*rescue sheet/m);
  const { stdout } = await run('--sheet', ...(await Promise.all(sheets.map(save))));
  expect(await readFile(out, 'utf8')).toBe(owner.seed);
  expect(stdout.match(/wkshare: made \d+ \w+ \d{4}.*matches its rescue sheet/g)).toHaveLength(4);
  for (const text of [REPLACED, DELETED, 'letter.txt: left out', 'newer version than 1']) expect(stdout).toMatch(text);
});

describeWith(['python3'], 'the Python opener', () => {
  it('opens what combines, dates each file and says what came later', async () => {
    const opened = await runOpener([pile], { ...owner, sheets });
    expect(textsOf(opened)).toEqual([owner.seed]);
    expect(opened.stderr.match(/wkshare: made \d{4}-.*matches its rescue sheet/g)).toHaveLength(4);
    for (const text of [REPLACED, DELETED, 'letter.txt is not', 'BACKUP_INCOMPLETE'])
      expect(opened.stderr).toMatch(text);
  });
});

it('the offline page asks for the sheets, opens what combines and says what came later', async () => {
  const [browser, reviewer] = [await launchChromium(), new Reviewer()];
  try {
    const person = await Person.with(browser, { offline: true });
    const page = await person.open(pathToFileURL(join(ROOT, 'apps/portal/emergency/dist/index.html')).href);
    const addSheet = async (text: string): Promise<void> => {
      await page.getByLabel(/^Or type the sheet/).fill(text);
      await page.getByRole('button', { name: 'Use this sheet' }).click();
    };
    await page.locator('input[type=file]').setInputFiles((await readdir(pile)).map((name) => join(pile, name)));
    await page.getByLabel('Surname').fill(owner.identity.surname);
    await page.getByLabel('Given names').fill(owner.identity.givenNames);
    await page.getByLabel('Date of birth').fill(owner.identity.dateOfBirth);
    await addSheet(sheets[0]!);
    await addSheet(sheets[1]!.slice(0, -9));
    await expect(page.getByText('The rescue sheet is incomplete or mistyped')).toBeVisible();
    await page.getByRole('button', { name: 'Open backup' }).click();
    await expect(page.getByText('Add the sheet that its guardian had')).toBeVisible();
    await reviewer.look(page, 'emergency-sheets');
    for (const sheet of sheets) await addSheet(sheet);
    await page.getByRole('button', { name: 'Open backup' }).click();
    await page.getByLabel("Owner's memorable information").fill(owner.memorable);
    await page.getByRole('button', { name: 'Open backup' }).click();
    for (const text of [REPLACED, DELETED, 'Left out. The file is not a share file.'])
      await expect(page.getByText(text)).toBeVisible();
    expect(await page.getByText(/^Made .* It matches its rescue sheet/).count()).toBe(4);
    await reviewer.look(page, 'emergency-cautions');
    expect([...reviewer.faults, ...person.pageErrors]).toEqual([]);
  } finally {
    await browser.close();
  }
});
