// @tier full
/** The main journeys in the engines other than Chromium, with the portal as it was built. */
import { afterAll, afterEach, beforeAll, expect, it } from '@jest/globals';
import { Key } from 'selenium-webdriver';
import { approve, newIdentity, untilKnown, untilReplicated } from '../e2e/support/claims/index.js';
import { RunningFederation } from '../e2e/harness/index.js';
import { describeWith } from '../support/prerequisites.js';
import { DrivenPage } from './harness/driven-page.js';
import { Browsers, ENGINES } from './harness/engines.js';
import { addOperator, approveHeirs, leaveWill, matchHeirs, PASSWORD } from './harness/index.js';
import { useRealArgon2 } from './harness/real-argon2.js';

const MEMORABLE = 'the blue boat at Arosa';
const PHRASE = 'the old mill at dawn';
const NOTE = 'the key of the boat is under the third stone';
const JOURNEY_MS = 240_000;
let federation: RunningFederation;

useRealArgon2();
beforeAll(async () => {
  const policies = { trial: true, inheritanceWaitingSeconds: 1 } as const;
  federation = await RunningFederation.found({ inProcess: true, guardians: 3, policies });
  await addOperator(federation.at(1));
});
afterAll(() => federation?.close(), 30_000);

async function claimIdOn(page: DrivenPage): Promise<string> {
  const claimId = (await page.driver.getCurrentUrl()).split('/').at(-1)!;
  await untilKnown(federation, claimId, [1, 2]);
  return claimId;
}

async function readNote(page: DrivenPage): Promise<void> {
  await page.sees('Save as file');
  await page.press('Show');
  await page.sees('Take your time');
  expect(await page.text()).toContain(NOTE);
  await page.press('I have saved everything');
}

for (const engine of ENGINES) {
  describeWith(engine.programs, `in ${engine.name}`, () => {
    const browsers = new Browsers(engine);
    const owner = newIdentity();
    const open = async (url: string): Promise<DrivenPage> => {
      const driver = await browsers.start();
      await driver.get(url);
      return new DrivenPage(driver, engine);
    };
    afterEach(async () => {
      await browsers.close();
      expect(browsers.externalRequests).toEqual([]);
    });

    it(
      'an owner protects a note from an invite link, and has her keys after a reload',
      async () => {
        const page = await open(`${federation.home}/#${(await federation.createInvite()).code}`);
        await page.check('A guardian, in person');
        await page.typeIdentity(owner);
        await page.press('Continue');
        await page.check('Note');
        await page.type('Note', NOTE);
        await page.press('Continue');
        await page.check('With my name and a sentence');
        await page.check('I have neither');
        await page.type('Memorable information', MEMORABLE);
        await page.type('Type it again', MEMORABLE);
        await page.press('Protect it now');
        await page.sees('This browser may forget you');
        await page.press('My backups');
        await page.sees('guardians confirmed');
        await page.driver.navigate().refresh();
        await page.sees('guardians confirmed');
        expect(await page.text()).toContain('3 of 3 guardians confirmed');
      },
      JOURNEY_MS,
    );

    it(
      'she recovers it in another browser, once a guardian has approved in the admin app',
      async () => {
        const page = await open(`${federation.home}/#/recover`);
        await page.type('Code or guardian', federation.at(1).url);
        await page.press('Continue');
        await page.check('A guardian read');
        await page.typeIdentity(owner);
        await page.press('Start recovery');
        await page.sees('Call your guardians');
        const claimId = await claimIdOn(page);

        const admin = await open(`${federation.at(1).adminUrl}/#/cases/${claimId}`);
        await admin.type('Username', 'maria');
        await admin.type('Password', `${PASSWORD}${Key.ENTER}`);
        for (const label of ['Met in person', 'We spoke', 'They read me', 'neither pressured'])
          await admin.check(label);
        await admin.press('Continue');
        await admin.typeIdentity(owner);
        for (const label of ['Passport', 'Their face']) await admin.check(label);
        await admin.press('Continue');
        await admin.hold('Hold to approve');
        await admin.type('Password', `${PASSWORD}${Key.ENTER}`);
        await page.sees('1 of 2 approvals');
        await approve(federation, 2, claimId, owner);

        await page.driver.navigate().refresh();
        await page.type('Memorable information', MEMORABLE);
        await page.press('Open backup');
        await page.sees('Backup renewed');
        await readNote(page);
        await page.sees('3 of 3 guardians confirmed');
      },
      JOURNEY_MS,
    );

    it(
      'an heir claims an item that was locked outside the browser, and opens it',
      async () => {
        const [dead, heir] = [newIdentity(), newIdentity()];
        const left = await leaveWill(federation, {
          dead,
          executors: [heir],
          phrase: PHRASE,
          together: 1,
          secrets: { boat: NOTE },
        });
        const page = await open(federation.home);
        await page.press('Claim an inheritance');
        await page.type('Code or guardian', federation.at(1).url);
        await page.press('Continue');
        await page.check('A guardian read');
        await page.press('Continue');
        await page.typeIdentity(dead);
        await page.press('Continue');
        await page.type('Your email address', 'heir@example.org');
        await page.typeIdentity(heir);
        await page.press('Send claim');
        await page.sees('Call one guardian');
        const claimId = await claimIdOn(page);
        for (const index of [1, 2]) await approveHeirs(federation, index, claimId, { dead, heir });
        await untilReplicated(federation);
        for (const index of [1, 2]) await matchHeirs(federation, index, claimId, [left], [claimId]);

        await page.driver.navigate().refresh();
        await page.type('Secret phrase', PHRASE);
        await page.press('Open the item');
        await readNote(page);
        await page.sees('What do you want to do?');
      },
      JOURNEY_MS,
    );
  });
}
