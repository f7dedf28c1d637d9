// @tier full
/** On a small phone, the gravest notice is on the first screen, of the start page and of "My backups". */
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { type ClientContext, deleteBackup, recover } from '@wardkeep/client/internal';
import type { IdentityInput } from '@wardkeep/protocol/internal';
import type { Browser, Locator, Page } from 'playwright-core';
import * as claims from '../e2e/support/claims/index.js';
import { RunningFederation } from '../e2e/harness/index.js';
import * as steps from './harness/index.js';

const PHONE = { width: 360, height: 740 };
const MEMORABLE = 'the blue boat at Arosa';
const TEXTS = {
  en: {
    move: 'move your funds to a new wallet',
    claim: /trying to recover|claiming to be you/,
    veto: 'Stop this claim',
  },
  es: { move: 'traslade sus fondos a un monedero nuevo', claim: /intenta recuperar|dice ser usted/, veto: 'Detener' },
};
const LANGUAGES = ['es', 'en'] as const;
const reviewer = new steps.Reviewer();
const people: steps.Person[] = [];
let browser: Browser;
let federation: RunningFederation;
let page: Page;

const enrol = (device: ClientContext, identity: IdentityInput) =>
  claims.enrolPerson(federation, { device, identity, memorable: MEMORABLE });

async function steal(identity: IdentityInput): Promise<void> {
  const claim = await claims.claimAs(federation, identity, { approvedBy: [1, 2] });
  await claims.untilReleasable(claim);
  await recover(claim.device, { memorable: MEMORABLE });
}

async function openPhone(device: ClientContext): Promise<void> {
  await claims.untilReplicated(federation);
  await page?.close();
  const person = await steps.Person.with(browser, { viewport: PHONE });
  people.push(person);
  page = await steps.importDeviceState(person, federation.home, device);
}

async function visit(path: string, language: string): Promise<void> {
  await page.setViewportSize(PHONE);
  await page.locator('header select').selectOption(language);
  await page.locator(`html[lang=${language}]`).waitFor();
  await steps.goToPath(page, path);
  await page.reload();
}

/** Returns the lower edge, in pixels from the top of the page. */
async function expectOnFirstScreen(locator: Locator): Promise<number> {
  await expect(locator).toBeVisible();
  const bottom = await locator.evaluate((element) => element.getBoundingClientRect().bottom + window.scrollY);
  expect(bottom).toBeLessThanOrEqual(PHONE.height);
  return bottom;
}

beforeAll(async () => {
  [browser, federation] = await Promise.all([
    steps.launchChromium(),
    RunningFederation.found({ inProcess: true, guardians: 3, policies: { recoveryDelaySeconds: 0 } }),
  ]);
});
afterAll(async () => {
  await browser?.close();
  await federation?.close();
}, 30_000);

describe.each(LANGUAGES)('after someone else has recovered her only backup, in %s', (language) => {
  beforeAll(async () => {
    const [device, identity] = [await claims.joinedDevice(federation), claims.newIdentity()];
    await enrol(device, identity);
    await steal(identity);
    await openPhone(device);
  });

  it.each(['/', '/backups'])('says on %s to move her funds', async (path) => {
    await visit(path, language);
    await expectOnFirstScreen(page.getByText(TEXTS[language].move));
    if (path === '/backups') await reviewer.look(page, `worst-taken-over-${language}`);
  });
});

describe('with a death notice, a claim and five backups', () => {
  const [robbed, claimed] = [claims.newIdentity(), claims.newIdentity()];

  beforeAll(async () => {
    const device = await claims.joinedDevice(federation);
    for (const identity of [claimed, claimed, claimed, claimed, robbed]) await enrol(device, identity);
    await federation.at(2).post('/admin/v1/death-notices', { identity: claimed });
    await claims.claimAs(federation, claimed, { approvedBy: [1] });
    await openPhone(device);
  });

  it.each(LANGUAGES)('shows the claim first, with its veto, in %s', async (language) => {
    const { claim, veto } = TEXTS[language];
    await visit('/', language);
    await expectOnFirstScreen(page.getByText(claim));
    await visit('/backups', language);
    await expectOnFirstScreen(page.getByRole('button', { name: veto }));
  });

  describe('once the last backup has been recovered as well', () => {
    beforeAll(() => steal(robbed).then(() => claims.untilReplicated(federation)));

    it.each(LANGUAGES.flatMap((language) => ['/', '/backups'].map((path) => [path, language] as const)))(
      'says on %s first to move her funds, and then that there is a claim, in %s',
      async (path, language) => {
        const { move, claim } = TEXTS[language];
        await visit(path, language);
        const first = await expectOnFirstScreen(page.getByText(move));
        expect(await expectOnFirstScreen(page.getByText(claim))).toBeGreaterThan(first);
        if (language === 'en') await reviewer.look(page, `worst-several-${path === '/' ? 'start' : 'backups'}`);
      },
    );
  });
});

describe('after she has recovered, deleted a backup and recovered again, and someone else claims', () => {
  const identity = claims.newIdentity();

  async function recoverOnNewPhone(...backupIds: string[]): Promise<ClientContext> {
    const claim = await claims.claimAs(federation, identity, { approvedBy: [1, 2] });
    await claims.untilReleasable(claim);
    for (const backup of backupIds) await recover(claim.device, { memorable: MEMORABLE, backup });
    await claims.untilReplicated(federation);
    return claim.device;
  }

  beforeAll(async () => {
    const first = await claims.joinedDevice(federation);
    const [kept, deleted] = [await enrol(first, identity), await enrol(first, identity)];
    await deleteBackup(await recoverOnNewPhone(kept.backupId, deleted.backupId), deleted.backupId);
    const third = await recoverOnNewPhone(kept.backupId);
    await claims.claimAs(federation, identity, { approvedBy: [1] });
    await openPhone(third);
  });

  it.each(LANGUAGES.flatMap((language) => ['/', '/backups'].map((path) => [path, language] as const)))(
    'begins the claim on the first screen of %s, in %s',
    async (path, language) => {
      await visit(path, language);
      await expect(page.getByText(TEXTS[language].move)).toBeVisible();
      await expectOnFirstScreen(page.getByText(TEXTS[language].claim));
      if (path === '/') return;
      expect(await page.getByRole('button', { name: TEXTS[language].veto }).count()).toBe(1);
      await reviewer.look(page, `worst-own-recovery-${language}`);
    },
  );

  it('ends the warning for good once she says that it was she', async () => {
    const { move, veto } = TEXTS.en;
    await visit('/backups', 'en');
    await page.getByRole('button', { name: 'That was me' }).click();
    await expect(page.getByText(move)).toBeHidden();
    await page.reload();
    await expectOnFirstScreen(page.getByRole('button', { name: veto }));
    expect(await page.getByText(move).count()).toBe(0);
  });
});

it('found no overflow, axe violation or browser error', () => {
  expect([...reviewer.faults, ...people.flatMap(({ pageErrors }) => pageErrors)]).toEqual([]);
});
