// @tier full
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import type { ReshareView } from '@wardkeep/operator';
import { readFile } from 'node:fs/promises';
import type { Browser, Locator, Page, Route } from 'playwright-core';
import { enrolPerson } from '../e2e/support/claims/index.js';
import { type GuardianNode, RunningFederation, waitFor } from '../e2e/harness/index.js';
import { mustSucceed } from '../e2e/support/wardkeep.js';
import {
  addOperator,
  dismissNotifications,
  findUntranslated,
  hold,
  launchChromium,
  Person,
  Reviewer,
  showDownload,
  signIn,
  stepUp,
  stepUpIfAsked,
} from './harness/index.js';

const RESHARES = '**/admin/v1/reshares';

/** Twelve words, as good as any. */
const WORDS = 'abandon ability able about above absent absorb abstract absurd abuse access accident'.split(' ');

let browser: Browser;
let federation: RunningFederation;
/** Of somebody who may join. */
let newcomer: GuardianNode;
const people: Person[] = [];
const reviewer = new Reviewer();
/** Of the administrator of guardian 1. */
let page: Page;
/** Of that of the newcomer. */
let invited: Page;

async function pageOf(node: GuardianNode, path: string, name?: string): Promise<Page> {
  const person = await Person.with(browser);
  people.push(person);
  return signIn(person, node, path, name);
}

const expectText = (text: string | RegExp, on = page): Promise<void> =>
  expect(on.getByText(text).first()).toBeVisible();
const section = (name: string, on = page): Locator => on.getByRole('region', { name, exact: true });
const newest = async (index: number): Promise<ReshareView> =>
  (await federation.at(index).get('/admin/v1/reshares')).reshares[0];

/** Looks at a page in both languages, and finds no English in Spanish. */
async function reviewInBothLanguages(name: string, on = page): Promise<void> {
  await dismissNotifications(on);
  await reviewer.look(on, name);
  await on.getByRole('banner').getByLabel('Language').selectOption('es');
  expect(await findUntranslated(on, 'apps/admin')).toEqual([]);
  await reviewer.look(on, `${name}-es`);
  await on.getByRole('banner').getByLabel('Idioma').selectOption('en');
}

/** Has the page believe that the newest renewal stands elsewhere than it does. */
async function mockReshareView(changes: Partial<ReshareView>): Promise<void> {
  await page.unrouteAll({ behavior: 'wait' });
  await page.route(RESHARES, async (route: Route) => {
    const response = await route.fetch();
    const { reshares } = (await response.json()) as { reshares: ReshareView[] };
    const [last, ...others] = reshares;
    if (last === undefined) throw new Error('there is no renewal');
    await route.fulfill({ response, json: { reshares: [{ ...last, ...changes }, ...others] } });
  });
}

beforeAll(async () => {
  [browser, federation] = await Promise.all([
    launchChromium(),
    RunningFederation.found({ inProcess: true, guardians: 4 }),
  ]);
  newcomer = await federation.world.makeNode({ name: 'Guardian 5' });
  await newcomer.start();
  await Promise.all([...federation.nodes, newcomer].map((node) => addOperator(node)));
  await addOperator(federation.at(1), 'vera', 'viewer');
  await enrolPerson(federation);
  const out = federation.world.path('before.wkshare');
  await mustSucceed('guardian', 'backup', '--dir', federation.at(1).folder, '--out', out, '--unencrypted');
}, 240_000);
afterAll(async () => {
  await browser?.close();
  await federation?.close();
}, 30_000);

describe('when an administrator prepares a reshare', () => {
  it('opens the form from the federation page', async () => {
    page = await pageOf(federation.at(1), '/federation');
    await page.getByRole('link', { name: 'Prepare a reshare' }).click();
    await expect(page.getByRole('heading', { level: 1, name: 'Reshare or change guardians' })).toBeVisible();
    await reviewInBothLanguages('reshare-prepare');
  });

  it('shows who joins, leaves and stays, and the resulting fault tolerance', async () => {
    const { card } = await newcomer.get('/admin/v1/card');
    const own = await federation.at(2).get('/admin/v1/card');
    const field = page.getByLabel('Another guardian’s card');
    await field.fill(own.card);
    await page.getByRole('button', { name: 'Add card' }).click();
    await expectText('This guardian is already in the federation');
    await field.fill(card);
    await page.getByRole('button', { name: 'Add card' }).click();
    await page.getByRole('radio', { name: 'A guardian is retiring' }).check();
    await page.getByRole('checkbox', { name: '4. Guardian 4' }).check();
    const changes = section('Summary of changes');
    expect((await changes.innerText()).replaceAll('\n', ' ')).toMatch(
      /Joining Guardian 5 Leaving Guardian 4 Staying, with new keys Guardian 1, Guardian 2,? and Guardian 3/,
    );
    await expect(changes.getByText('Fault tolerance')).toBeVisible();
    await reviewInBothLanguages('reshare-changes');
    await page.getByRole('button', { name: 'Remove the card of Guardian 5' }).click();
    await page.getByRole('checkbox', { name: '3. Guardian 3' }).check();
    await expectText('A federation needs at least three guardians. Keep or add 1 more.');
    await page.getByRole('checkbox', { name: '3. Guardian 3' }).uncheck();
  });

  it('proposes the reshare, and shows the new fingerprint', async () => {
    await page.getByRole('button', { name: 'Propose reshare' }).click();
    await stepUp(page);
    await expectText('Reshare proposed by Guardian 1');
    await expectText('Waiting for Guardian 2 and Guardian 3.');
    const { successor } = await newest(1);
    const words = page.getByRole('list', { name: 'Federation fingerprint' });
    expect(successor.fingerprint).toHaveLength(12);
    expect((await words.innerText()).replaceAll(/[\d\s]+/g, ' ').trim()).toBe(successor.fingerprint.join(' '));
    await reviewInBothLanguages('reshare-proposed');
  });
});

describe('when a quorum votes to abort a reshare', () => {
  it('aborts it, even with votes of guardians that had not agreed, and allows a new proposal', async () => {
    await page.getByRole('button', { name: 'Abort reshare' }).click();
    await page.getByRole('button', { name: 'Vote to abort' }).click();
    await expectText('You have voted to abort.');
    await reviewer.look(page, 'reshare-called-off');
    const { reshareId } = await newest(1);
    for (const index of [2, 3]) {
      await waitFor('the proposal', () => newest(index));
      await federation.at(index).post('/admin/v1/reshares/call-off', { reshareId });
    }
    await expectText('The reshare was aborted');
    await reviewer.look(page, 'reshare-aborted');
    await page.getByRole('button', { name: 'Prepare another reshare' }).click();
    await page.getByLabel('Another guardian’s card').fill((await newcomer.get('/admin/v1/card')).card);
    await page.getByRole('button', { name: 'Add card' }).click();
    await page.getByRole('checkbox', { name: '4. Guardian 4' }).check();
    await page.getByRole('button', { name: 'Propose reshare' }).click();
    await expectText('Reshare proposed by Guardian 1');
  }, 120_000);
});

describe('when a reshare is in progress', () => {
  it('shows the dealing rate, and names an equivocating guardian with a downloadable proof', async () => {
    await mockReshareView({
      stage: 'dealing',
      dealt: 12_000,
      backups: 40_000,
      agreedAt: Date.now() - 10 * 60_000,
      waits: [{ what: 'dealings', guardians: [4], until: Date.now() + 5 * 60_000 }],
      misconduct: [
        { index: 3, what: 'voting', statements: ['{}', '{}'] },
        { index: 3, what: 'promising', statements: ['{}', '{}'] },
      ],
    });
    await expectText(
      /12,000 of 40,000 backup versions have new shares\. 1,\d{3} per minute, about 2[34] minutes left\./,
    );
    await expectText(/^Waiting for Guardian 4 to send new shares\. This wait ends on .* at the latest\.$/);
    await expectText('Guardian 3 cannot be trusted');
    await expectText('Guardian 3 voted for two different outcomes.');
    const saving = page.waitForEvent('download');
    await page.getByRole('button', { name: 'Download proof' }).click();
    const { proofs } = JSON.parse(await readFile(await (await saving).path(), 'utf8')) as { proofs: object[] };
    expect(proofs).toMatchObject([
      { name: 'Guardian 3', what: 'voting', statements: ['{}', '{}'] },
      { name: 'Guardian 3', what: 'promising' },
    ]);
    await reviewInBothLanguages('reshare-dealing');
  });

  it('asks whether to continue without a missing guardian and the backups left behind', async () => {
    await mockReshareView({
      stage: 'preparing',
      stopped: [1, 2, 3],
      prepared: [1, 2],
      agreedAt: Date.now() - 60_000,
      waits: [],
      question: {
        missing: [3],
        leftBehind: 2,
        backups: [
          { manifestId: 'M'.repeat(43), backupId: 'B'.repeat(43), version: 2, lacking: [1], silent: [4] },
          { manifestId: 'Q'.repeat(43), backupId: null, version: null, lacking: [1, 2], silent: [] },
        ],
      },
    });
    const question = page.getByRole('alert', { name: 'Continue anyway?' });
    await expect(question.getByText('Guardian 3 is not ready.')).toBeVisible();
    await expect(question.getByText('2 backup versions have too few intact shares')).toBeVisible();
    await expect(question.getByText('B'.repeat(43))).toBeVisible();
    await expectText('Share missing or damaged at Guardian 1. No response from Guardian 4.');
    await reviewInBothLanguages('reshare-question');
    await question.getByRole('button', { name: 'Continue without them' }).click();
    await question.getByRole('button', { name: 'Continue without them' }).click();
    await expectText('This decision is no longer needed');
    await page.unrouteAll({ behavior: 'wait' });
  });

  it('lets operators settle a disputed reshare manually', async () => {
    const outcomes = [WORDS, WORDS.toReversed()].map((words, at) => {
      return { courseId: 'C'.repeat(43), root: String(at).repeat(43), words, prepared: [at + 1, 3] };
    });
    const said = [{ index: 2, words: WORDS }];
    const changes = {
      stage: 'deciding',
      agreedAt: Date.now() - 60_000,
      dispute: outcomes,
      settlements: said,
      maySettle: true,
    } as const;
    await mockReshareView(changes);
    await expect(page.getByRole('alert', { name: 'This reshare must be settled manually' })).toBeVisible();
    await expectText('Guardians ready for this outcome: Guardian 2 and Guardian 3.');
    const settle = page.getByRole('button', { name: 'Hold to confirm your choice' });
    const compared = page.getByRole('checkbox', { name: /I have spoken to the other guardians/ });
    expect([await compared.isDisabled(), await settle.isDisabled()]).toEqual([true, true]);
    expect(await page.getByRole('button', { name: 'Abort reshare' }).count()).toBe(0);
    await reviewInBothLanguages('reshare-dispute');
    await page.getByRole('radio', { name: `Complete the reshare: “${WORDS.slice(0, 3).join(' ')}…”` }).check();
    await compared.check();
    await page.getByRole('radio', { name: 'Abort the reshare' }).check();
    expect([await compared.isChecked(), await settle.isDisabled()]).toEqual([false, true]);
    await compared.check();
    await expectText('Guardian 2 chose a different outcome');
    expect(await settle.isDisabled()).toBe(true);
    await page.getByRole('checkbox', { name: 'I understand, and still choose a different outcome.' }).check();
    await reviewInBothLanguages('reshare-differs');
    const sent = page.waitForRequest('**/admin/v1/reshares/settle');
    await hold(page, 'Hold to confirm your choice');
    expect((await sent).postDataJSON()).toEqual({ reshareId: (await newest(1)).reshareId, outcome: null });
    await expectText('This decision is no longer needed');
    const settlements = [
      { index: 1, words: null },
      { index: 2, words: WORDS },
    ];
    await mockReshareView({ ...changes, settlements, maySettle: false });
    await expect(section('Choices so far').getByText('2. Guardian 2')).toBeVisible();
    await expect(settle).toBeDetached();
    await reviewInBothLanguages('reshare-settled');
    await page.unrouteAll({ behavior: 'wait' });
  });

  it('offers only to abort a reshare that a fire stranded', async () => {
    await mockReshareView({ dispute: [], isStranded: true, maySettle: true });
    await expectText('This reshare was open when several nodes were lost');
    await expect(page.getByRole('radio', { name: 'Abort the reshare' })).toBeVisible();
    expect(await page.getByRole('radio').count()).toBe(1);
    expect(await page.getByRole('button', { name: 'Abort reshare' }).count()).toBe(0);
    await reviewInBothLanguages('reshare-stranded');
    await page.unrouteAll({ behavior: 'wait' });
  });

  it('shows a viewer the progress, without buttons', async () => {
    const viewer = await pageOf(federation.at(1), '/renewal', 'vera');
    await expectText('Reshare proposed by Guardian 1', viewer);
    const names = ['Abort reshare', 'Hold to agree'];
    for (const name of names) expect(await viewer.getByRole('button', { name }).count()).toBe(0);
    await viewer.close();
  });
});

describe('when the other guardians agree to the reshare', () => {
  it('prompts them on other screens, and requires comparing the fingerprint first', async () => {
    const other = await pageOf(federation.at(2), '/cases');
    const asked = other.getByRole('alert', { name: 'Guardian 1 asks you to agree to a reshare' });
    await expect(asked).toBeVisible();
    await reviewInBothLanguages('reshare-asked', other);
    await asked.getByRole('link', { name: 'View the reshare' }).click();
    const agree = other.getByRole('button', { name: 'Hold to agree' });
    await expect(agree).toBeVisible();
    expect(await agree.isDisabled()).toBe(true);
    await other.getByRole('checkbox', { name: /I have compared/ }).check();
    await reviewer.look(other, 'reshare-agree');
    await hold(other, 'Hold to agree');
    await stepUp(other);
    await expectText('Waiting for Guardian 3 and Guardian 5.', other);
    await other.close();
  });

  it('shows the joining node its invitation and the fingerprint, and lets it accept', async () => {
    const { successor } = await newest(1);
    invited = await pageOf(newcomer, '/');
    const invitation = section(`You are invited to join ${successor.name}`, invited);
    await expect(invitation.getByText('2. Guardian 2')).toBeVisible();
    const words = invitation.getByRole('list', { name: 'Federation fingerprint' });
    expect((await words.innerText()).replaceAll(/[\d\s]+/g, ' ').trim()).toBe(successor.fingerprint.join(' '));
    await reviewInBothLanguages('invitation', invited);
    await invited.getByRole('checkbox', { name: /I have compared/ }).check();
    await hold(invited, 'Hold to join');
    await stepUp(invited);
    await expectText('You have agreed to join', invited);
    await reviewInBothLanguages('invitation-accepted', invited);
    await waitFor('the newcomer to be known', async () => (await newest(1)).joined.includes(5));
  });

  it('shows the joining node the progress while another guardian is down', async () => {
    // Guardian 2 stops before the last one agrees. Stopped any later, it might already have done its part.
    await waitFor('the agreement of guardian 2 to be known', async () => (await newest(1)).agreeing.includes(2));
    await federation.at(2).stop();
    await federation.at(3).post('/admin/v1/reshares/agree', { reshareId: (await newest(1)).reshareId });
    await waitFor('all to have agreed', async () => (await newest(1)).stage !== 'proposed');
    await waitFor('the newcomer to know', async () => (await newcomer.get('/admin/v1/federation')).sealed);
    await expect(invited.getByRole('heading', { level: 1, name: 'Reshare or change guardians' })).toBeVisible();
    await expect(section('Progress', invited)).toBeVisible();
    for (const name of ['Abort reshare', 'Hold to agree'])
      expect(await invited.getByRole('button', { name }).count()).toBe(0);
    await reviewInBothLanguages('invitation-joining', invited);
    await invited.getByRole('link', { name: 'Cases' }).click();
    await expect(invited.getByRole('status').getByText('This node is becoming a guardian')).toBeVisible();
    await reviewInBothLanguages('invitation-elsewhere', invited);
    await invited.getByRole('link', { name: 'View the reshare' }).click();
    await federation.at(2).start();
  }, 120_000);

  it('completes the reshare, including the erasure of the old keys', async () => {
    // The newcomer is listed too, so their number says nothing.
    const areDestroyed = async (): Promise<boolean> => {
      const { erased } = await newest(1);
      return [1, 2, 3, 4].every((index) => erased.includes(index));
    };
    await waitFor('old keys to be destroyed', areDestroyed, 150_000);
    await expect(page.getByText('The reshare is complete')).toBeVisible();
    await expect(section('Progress').getByText('Erase the old keys · done')).toBeVisible();
    await reviewInBothLanguages('reshare-complete');
  }, 240_000);

  it('shows the joining node as ready and the reshare as complete', async () => {
    await newcomer.untilReady();
    await expectText('The reshare is complete', invited);
    await reviewInBothLanguages('invitation-complete', invited);
    await invited.close();
  });

  it("tells the departed guardian's operator to destroy its share files", async () => {
    const former = await pageOf(federation.at(4), '/renewal');
    await expectText('This node is no longer a guardian', former);
    await expectText('Keep this node running until', former);
    await expectText('destroy any that you downloaded', former);
    await reviewInBothLanguages('reshare-left', former);
    await former.getByRole('navigation').getByRole('link', { name: 'Federation' }).click();
    await expect(former.getByText('This node is no longer a guardian')).toBeVisible();
    expect(await former.getByText('No share file yet').count()).toBe(0);
    await reviewInBothLanguages('federation-left', former);
    await former.close();
  });
});

describe('when the share file predates the reshare', () => {
  it('warns that it is outdated until a new one is created', async () => {
    const alert = page.getByRole('alert', { name: 'The guardians have new keys' });
    await expect(alert.getByText('still open the backups of their time')).toBeVisible();
    await expect(page.getByRole('link', { name: 'Share file is outdated' })).toBeVisible();
    await alert.getByRole('link', { name: 'Create a share file' }).click();
    await expect(page.getByRole('heading', { level: 1, name: 'Share files and restore' })).toBeVisible();
    await reviewInBothLanguages('share-file-outdated');
    await page.getByRole('button', { name: 'Generate one' }).first().click();
    const saved = page.waitForEvent('download');
    await page.getByRole('button', { name: 'Download share file' }).first().click();
    await stepUpIfAsked(page, page.getByText('Check that you have the file'));
    await expect(alert).toBeVisible();
    await showDownload(page, await (await saved).path());

    await expect(alert).toBeDetached();
    await expect(page.getByRole('link', { name: /^Share file from / })).toBeVisible();
  });
});

describe('after all screens were shown', () => {
  it('found no overflow and no serious axe violation', () => expect(reviewer.faults).toEqual([]));

  it('logged no browser error and contacted no external host', () => {
    expect(people.flatMap(({ pageErrors, externalRequests }) => [...pageErrors, ...externalRequests])).toEqual([]);
  });
});
