// @tier full
/**
 * All four nodes of a 3-of-4 federation burn. Three guardians return at new addresses with nothing but their sheet or
 * download, and do only what the checklist says. After each step, every Health page is compared with a real recovery.
 */
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { inviteVia, join, recover } from '@wardkeep/client/internal';
import { mkdir } from 'node:fs/promises';
import type { Browser } from 'playwright-core';
import { RunningFederation } from '../e2e/harness/index.js';
import { type S3StandIn, startS3StandIn } from '../e2e/harness/s3-stand-in.js';
import { startWebdav, type StorageServer } from '../e2e/harness/storage-servers.js';
import {
  approveOn,
  claimAs,
  enrolPerson,
  failureOf,
  SharedTime,
  type TestClaim,
  textOf,
  untilReleasable,
} from '../e2e/support/claims/index.js';
import { destroy } from '../e2e/support/fire.js';
import { MailInbox } from '../e2e/support/mail-inbox.js';
import { describeWith } from '../support/prerequisites.js';
import { DEAD, HEIR } from './harness/estate.js';
import { Friend, newestCopy, SETUP_CODE, type Village } from './harness/friend.js';
import {
  addOperator,
  answerStorage,
  keepDownload,
  type KeptDownload,
  kitCode,
  launchChromium,
  leaveWill,
  letterCode,
  openKit,
  openLetter,
  type Paper,
  Person,
  reconnectStorage,
  Reviewer,
  scanSheet,
  setUpCopies,
  signIn,
  typeHeir,
} from './harness/index.js';

const LONG_MS = 700_000;
/** Nodes compare their records and copies once a minute. */
const JOBS_MS = 150_000;
/** On a slow machine the outage lasts long enough for an alert, which clears five minutes after its cause. */
const CLEARING_MS = 360_000;
const WEEK_MS = 7 * 86_400_000;
const ANSWERS = /No owner can recover|Nothing opens before|Some owners may be unable|An owner can recover today/;

describeWith(['rclone'], 'when every node of a 3-of-4 federation burns, and one guardian never returns', () => {
  let browser: Browser;
  let federation: RunningFederation;
  let village: Village;
  let s3: S3StandIn;
  let inbox: MailInbox | undefined;
  let webdav: StorageServer;
  let time: SharedTime;
  let owner: Awaited<ReturnType<typeof enrolPerson>>;
  /** It was approved, and had waited, before the copies were made. */
  let claim: TestClaim;
  let invite: string;
  let sheets: [Paper, Paper];
  let stick: KeptDownload;
  let [ada, ben, chen, dora] = [] as unknown as [Friend, Friend, Friend, Friend];
  /** The guardians whose Health page is open. */
  const back: Friend[] = [];

  const step = ({ page }: Friend) => page.locator('[aria-current=step]');
  const isWaiting = (friend: Friend, text: string | RegExp) =>
    expect(step(friend).getByText(text).first()).toBeVisible();

  async function attemptRecovery(): Promise<string> {
    const { device } = claim;
    await join(device, inviteVia(invite, ada.url));
    const { secrets } = await recover(device, { memorable: owner.memorable, afterwards: 'nothing' });
    return textOf(secrets);
  }

  /** Every guardian's first screen gives this answer, and a recovery succeeds only where it says so. */
  async function expectAnswer(answer: string): Promise<void> {
    for (const friend of back) {
      await friend.page.goto('about:blank');
      await friend.page.goto(friend.adminUrl);
      await expect(friend.page.getByRole('heading', { level: 1, name: 'Health' })).toBeVisible();
      // The first answer counts, so that waiting for the right one cannot hide a wrong one.
      expect(await friend.page.getByRole('status').filter({ hasText: ANSWERS }).innerText()).toContain(answer);
      expect(await friend.page.getByText('No problems found').count()).toBe(0);
    }
    expect(await failureOf(attemptRecovery())).not.toBe('ok');
  }

  async function restoreWithSheet(name: string, sheet: Paper, storage: StorageServer): Promise<Friend> {
    const friend = await Friend.install(village, name);
    await friend.beginRestore();
    await scanSheet(friend.page, sheet);
    await friend.sees('Your storage: https://');
    await friend.page
      .locator('input[type=file]')
      .last()
      .setInputFiles(await newestCopy(storage, 'wardkeep'));
    await friend.restore();
    await friend.signInAgain();
    return friend;
  }

  async function find(friend: Friend, address: string): Promise<void> {
    await friend.field('Another guardian’s new address').fill(address);
    await friend.tap('Find this guardian');
  }

  async function declare(friend: Friend): Promise<void> {
    const button = friend.page.getByRole('button', { name: 'Declare my old machine destroyed' });
    expect(await button.isDisabled()).toBe(true);
    await friend.field('All other machines of this guardian are destroyed').check();
    await button.tap();
    await friend.node.untilReady();
  }

  beforeAll(async () => {
    [browser, s3, webdav] = [await launchChromium(), await startS3StandIn(), await startWebdav()];
    federation = await RunningFederation.found({ inProcess: true, guardians: 4, policies: { trial: true } });
    const root = federation.world.path('after');
    await mkdir(root);
    village = { story: 'fire', browser, root, reviewer: new Reviewer(), friends: [] };
    time = new SharedTime(federation);
    invite = federation.plainInvite();
    owner = await enrolPerson(federation);
    await leaveWill(federation, { dead: DEAD, executors: [HEIR], phrase: null, together: 1, secrets: { note: 'a' } });
    claim = await claimAs(federation, owner.identity, { device: await time.device(), approvedBy: [1, 2, 3] });
    await untilReleasable(claim);
    const pages = [];
    for (const node of federation.nodes.slice(0, 3)) {
      await addOperator(node);
      pages.push(await signIn(await Person.with(browser), node, '/storage'));
    }
    sheets = [await setUpCopies(pages[0]!, s3.form('wardkeep')), await setUpCopies(pages[1]!, webdav.form('wardkeep'))];
    await answerStorage(pages[2]!, 'usb');
    stick = await keepDownload(pages[2]!, root);
    for (const page of pages) await page.close();
    await destroy(federation.nodes);
  }, LONG_MS);
  afterAll(async () => {
    for (const friend of village?.friends ?? []) await friend.stop();
    await browser?.close();
    await federation?.close();
    await Promise.all([s3?.stop(), webdav?.stop(), inbox?.close()]);
  }, 60_000);

  it(
    'tells the first guardian whom to call, and which file they need',
    async () => {
      back.push((ada = await restoreWithSheet('Guardian 1', sheets[0], s3)));
      await isWaiting(ada, 'Waiting for 2 of:');
      await isWaiting(ada, 'Guardian 4 (call Guardian 4)');
      await isWaiting(ada, 'newest file with “keys1” or “epoch1”');
      await ada.review('alone');
      await expectAnswer('No owner can recover today');
    },
    LONG_MS,
  );

  it(
    'lets two more return, from WebDAV and from a download',
    async () => {
      const address = await step(ada).locator('strong').innerText();
      back.push((ben = await restoreWithSheet('Guardian 2', sheets[1], webdav)));
      await find(ben, address);
      await isWaiting(ada, 'Waiting for one of:');
      await expectAnswer('No owner can recover today');

      back.push((chen = await Friend.install(village, 'Guardian 3')));
      await chen.beginRestore();
      await chen.page.locator('input[type=file]').last().setInputFiles(stick.path);
      await chen.field('Share file passphrase').fill(stick.passphrase);
      await chen.restore();
      await chen.tap('Continue');
      await chen.tap('Use a setup code');
      await chen.field('Setup code').fill(SETUP_CODE);
      await chen.field('Username').fill('maria');
      await chen.tap('Create a passkey');
      await find(chen, address);
      for (const friend of back) await isWaiting(friend, 'Declare my old machine destroyed');
      await ada.review('declare');
      await expectAnswer('No owner can recover today');
    },
    LONG_MS,
  );

  it(
    'asks each for her declaration, and names those who have yet to give it',
    async () => {
      await declare(ada);
      await isWaiting(ada, 'Your node is ready, and acknowledges the others');
      await isWaiting(ada, 'Guardian 2 (call Guardian 2)');
      await expectAnswer('No owner can recover today');
      for (const friend of [ben, chen]) {
        await declare(friend);
        await expectAnswer('No owner can recover today');
      }
    },
    LONG_MS,
  );

  it(
    'is not satisfied when only one guardian has restarted all waits',
    async () => {
      await isWaiting(ada, 'Waiting for:');
      await ada.review('restart');
      await ada.tap('Restart all waits');
      await isWaiting(ada, 'Your node needs nothing more, but that is not enough');
      await expectAnswer('No owner can recover today');
      await ada.review('restarted-alone');
      for (const friend of [ben, chen]) await friend.tap('Restart all waits');
      for (const friend of back) await friend.sees('Restart all waits · done', JOBS_MS);
      await approveOn(
        back.map(({ node }) => node),
        claim,
        owner.identity,
      );
      await expectAnswer('Nothing opens before');
    },
    LONG_MS,
  );

  it(
    'asks only for the passwords of the storage, and leads to a reshare with a newcomer',
    async () => {
      for (const [friend, storage] of [
        [ada, s3],
        [ben, webdav],
      ] as const) {
        await friend.follow('Connect my storage');
        await reconnectStorage(friend.page, storage.form('wardkeep'));
        await friend.follow('See what to do');
      }
      await expectAnswer('Nothing opens before');
      await isWaiting(ada, 'Guardian 4 has not returned');
      await ada.review('reshare');
      dora = await Friend.install(village, 'Dora');
      await dora.createOperator();
      await dora.introduce();
      await dora.choose('Join a federation');
      await ada.follow('Prepare the reshare');
      await ada.addCardOf(dora);
      await ada.sees('Your node reaches theirs');
      await ada.tap('Propose reshare');
      await ada.sees('Reshare proposed by Guardian 1');
      await isWaiting(chen, 'Dora (At the market on Saturdays)');
      await expectAnswer('Nothing opens before');
      await dora.sign('Hold to join');
      for (const friend of [ben, chen]) {
        await step(friend).getByRole('link', { name: 'View the reshare' }).tap();
        await friend.sign('Hold to agree');
      }
      await dora.sees('You are a guardian of', JOBS_MS);
    },
    LONG_MS,
  );

  it(
    'stays until the federation is copied again, and then shows a green Health to all four',
    async () => {
      await expectAnswer('Nothing opens before');
      for (const friend of back) await friend.sees('Waiting for one of:', JOBS_MS);
      await isWaiting(ada, 'Guardian 3 (call Guardian 3)');
      await chen.review('copy');
      await chen.follow('See my copies');
      await keepDownload(chen.page, village.root);
      await setUpCopies(dora.page, webdav.form('dora'));
      await dora.finish();
      back.push(dora);
      // One of the new copies is a download, so no node deletes its old files unasked.
      for (const friend of [ada, ben]) {
        await friend.sees('Guardians report enough newer copies', JOBS_MS);
        await friend.page.getByRole('button', { name: 'Delete the old files' }).tap({ timeout: JOBS_MS });
        await friend.tap('Delete them');
      }
      inbox = await MailInbox.start();
      await inbox.serve(ada.node);
      for (const friend of back) {
        await friend.page.goto(`${friend.adminUrl}/#/conditions`);
        await friend.sees('No problems found', CLEARING_MS);
        await friend.sees('Nothing opens before');
        expect(await friend.page.getByText('After the restore').count()).toBe(0);
      }
      await ada.review('green');
      const kept = s3.stored('wardkeep').flatMap(({ name }) => /keys\d/.exec(name) ?? []);
      expect([...new Set(kept)]).toEqual(['keys2']);
      expect(await failureOf(attemptRecovery())).not.toBe('ok');
    },
    LONG_MS,
  );

  it(
    'takes an old kit and an old letter with the newcomer’s address',
    async () => {
      const people = [await Person.with(browser), await Person.with(browser)] as const;
      const entry = { home: federation.home, via: dora.url };
      const kit = await openKit(people[0], kitCode(invite, owner.identity), entry);
      await kit.getByRole('button', { name: 'Start recovery' }).click();
      await expect(kit.getByRole('heading', { name: 'Call your guardians' })).toBeVisible();
      const letter = await openLetter(people[1], letterCode(invite, DEAD, HEIR), entry);
      await typeHeir(letter, HEIR);
      await letter.getByRole('button', { name: 'Send claim' }).click();
      await letter.getByText('Call one guardian by').or(letter.getByRole('alert')).first().waitFor();
      expect(await letter.getByRole('main').innerText()).toContain('Call one guardian by');
      expect(people.flatMap(({ pageErrors }) => pageErrors)).toEqual([]);
    },
    LONG_MS,
  );

  it(
    'says a week later that an owner can recover, and she does',
    async () => {
      for (const { page } of back) await page.goto('about:blank');
      for (const { node } of back) node.shiftClock(WEEK_MS);
      await time.pass(WEEK_MS);
      await ada.page.goto(`${ada.adminUrl}/#/conditions`);
      await ada.tap('Sign in with a passkey');
      await ada.sees('An owner can recover today');
      expect(await attemptRecovery()).toBe(owner.seed);
    },
    LONG_MS,
  );

  it('showed accessible pages, logged no error and contacted no external host', () => {
    expect(village.reviewer.faults).toEqual([]);
    expect(village.friends.flatMap(({ person }) => [...person.pageErrors, ...person.externalRequests])).toEqual([]);
  });
});
