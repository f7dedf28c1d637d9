// @tier full
/** Owners whose last act came after the guardians' files follow the portal's advice. */
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { changePolicy, commitRenewal, deleteBackup, fetchPolicy } from '@wardkeep/client/internal';
import { SecretBytes, utf8 } from '@wardkeep/crypto/internal';
import { EMPTY_PLAN } from '@wardkeep/protocol/internal';
import type { Browser, Page } from 'playwright-core';
import { enrolPerson, type Person as Owner } from '../e2e/support/claims/index.js';
import { RunningFederation } from '../e2e/harness/index.js';
import { forgetInFire } from '../e2e/support/forget-in-fire.js';
import {
  clickContinue,
  confirmRenewal,
  goToPath,
  hold,
  importDeviceState,
  launchChromium,
  Person,
  Reviewer,
  typeIdentity,
  typeMemorable,
  openItem,
} from './harness/index.js';

const SEED = 'video pause video deny peasant error assume trap tiger vibrant remind tumble';
const memorable = 'the blue boat at Arosa sank in a dry winter';
const delaySeconds = 30 * 24 * 3600;
const reviewer = new Reviewer();
const owners = {} as Record<'conditions' | 'renewal' | 'deletion' | 'enrolment', Owner>;
let browser: Browser;
let federation: RunningFederation;

async function openPortal(name: keyof typeof owners, alert: string, advice: string): Promise<Page> {
  const page = await importDeviceState(await Person.with(browser), federation.home, owners[name].device);
  await expect(page.getByText(alert)).toBeVisible();
  await reviewer.look(page, `forgotten-${name}-start`);
  await goToPath(page, '/backups');
  await expect(page.getByText(advice)).toBeVisible();
  await reviewer.look(page, `forgotten-${name}`);
  expect(reviewer.faults).toEqual([]);
  return page;
}

async function reachReview(page: Page, { identity }: Owner): Promise<void> {
  await page.getByRole('link', { name: 'Change or renew' }).click();
  await page.getByRole('button', { name: 'Start' }).click();
  await page.getByRole('textbox', { name: 'Wallet seed' }).fill(SEED);
  await clickContinue(page);
  await typeIdentity(page, identity);
  await clickContinue(page);
  await typeMemorable(page, memorable);
}

async function expectRepaired(page: Page): Promise<void> {
  await expect(page.getByRole('heading', { name: 'Your backup is protected' })).toBeVisible();
  await goToPath(page, '/backups');
  await expect(page.getByText('3 of 3 guardians confirmed')).toBeVisible();
  await expect(page.getByText(/guardians lost|backup is lost/)).toBeDetached();
  await page.close();
}

beforeAll(async () => {
  [browser, federation] = await Promise.all([
    launchChromium(),
    RunningFederation.found({ inProcess: true, guardians: 3 }),
  ]);
  const enrol = () => enrolPerson(federation, { memorable, seed: SEED });
  for (const name of ['conditions', 'renewal', 'deletion'] as const) owners[name] = await enrol();
  await forgetInFire(federation, async () => {
    const { conditions, renewal, deletion } = owners;
    const { paths } = await fetchPolicy(conditions.device, conditions.backupId);
    const recovery = { ...paths.recovery, delaySeconds };
    await changePolicy(conditions.device, { backupId: conditions.backupId, paths: { recovery }, plan: EMPTY_PLAN });
    const secrets = [{ label: 'wallet', kind: 'bip39', bytes: SecretBytes.from(utf8(SEED)) }];
    await commitRenewal(renewal.device, { backupId: renewal.backupId, identity: renewal.identity, memorable, secrets });
    await deleteBackup(deletion.device, deletion.backupId);
    owners.enrolment = await enrol();
  });
  for (const node of federation.nodes) await node.post('/admin/v1/afresh');
}, 240_000);
afterAll(async () => {
  await browser?.close();
  await federation?.close();
}, 30_000);

it('reports a forgotten waiting period, which a renewal shows and saves again', async () => {
  const { device, backupId } = owners.conditions;
  const page = await openPortal('conditions', 'Your last change was lost', 'The guardians lost your last change');
  await reachReview(page, owners.conditions);
  await expect(page.getByText('30 days')).toBeVisible();
  await page.getByRole('button', { name: 'Protect it now' }).click();
  await expectRepaired(page);
  expect(await fetchPolicy(device, backupId)).toMatchObject({ number: 3, paths: { recovery: { delaySeconds } } });
});

it.each([
  ['renewal', 'An older one opens instead'],
  ['enrolment', 'This backup is lost'],
] as const)('reports a forgotten %s with “%s”, until she renews', async (name, detail) => {
  const page = await openPortal(name, 'A backup is lost', detail);
  await reachReview(page, owners[name]);
  await confirmRenewal(page);
  await expectRepaired(page);
});

it('reports the forgotten deletion, and lets her delete again', async () => {
  const page = await openPortal('deletion', 'Your last change was lost', 'lost your request to delete');
  await page.getByRole('link', { name: 'Delete' }).click();
  await hold(page, 'Delete this backup');
  await expect(page.getByText('Deletion scheduled')).toBeVisible();
  await goToPath(page, '/backups');
  await openItem(page);
  await expect(page.getByRole('link', { name: 'Change or renew' })).toBeVisible();
  await expect(page.getByText('lost your request to delete')).toBeDetached();
});
