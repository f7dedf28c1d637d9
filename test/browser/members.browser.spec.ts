// @tier full
/** A guardian invites her members by name, from a list as a spreadsheet gives it. */
import { afterAll, afterEach, beforeAll, describe, expect, it } from '@jest/globals';
import { join } from '@wardkeep/client/internal';
import { parsePaperCode } from '@wardkeep/protocol/internal';
import type { Browser, Locator, Page } from 'playwright-core';
import { RunningFederation } from '../e2e/harness/index.js';
import { enrolPerson } from '../e2e/support/claims/index.js';
import * as steps from './harness/index.js';
import { scanCode } from './harness/scan.js';

const AMINA = { givenNames: 'Amina', surname: 'Okello', dateOfBirth: '1988-03-04' };
const LIST = [
  'Valley savings group\t\t\t\t',
  'No.\tFirst name\tSurname\tDate of birth\tMobile',
  '1\tAmina\tOkello\t04/03/1988\t712345678',
  '2\tJosé\tMuñoz\t01/02/25\t254722000111',
  '',
  '3\tसीता\tशर्मा\t7 May 1979\t',
  '4\tBen\tOtieno\t05/06/1970\t2.54712E+11',
  '5\tAMINA\tOKELLO\t04/03/1988\t',
  '6\tGrace Achieng Nyambura Wanjiru\tOdhiambo-Featherstonehaugh\t1950-XX-XX\t0733 000 222',
  '7\tPeter\tKamau\t01/01/1965\t0733 000 222',
].join('\r\n');

let browser: Browser;
let federation: RunningFederation;
let guardian: steps.Person;
let page: Page;
let links: Map<string, string>;
const reviewer = new steps.Reviewer();

const sees = (text: string | RegExp): Promise<void> => expect(page.getByText(text).first()).toBeVisible();
const press = (name: string): Promise<void> => page.getByRole('button', { name, exact: true }).click();
const slipOf = (name: string): Locator => page.getByRole('article', { name: `Slip for ${name}` });
const listed = async (): Promise<unknown[]> => (await federation.at(1).get('/admin/v1/member-list')).members;

const readLinks = async (): Promise<Map<string, string>> =>
  new Map((await steps.readSlips(page)).map(({ name, link }) => [name, link]));

async function upload(name: string, buffer: Buffer): Promise<void> {
  const [chooser] = await Promise.all([page.waitForEvent('filechooser'), press('Choose a CSV file')]);
  await chooser.setFiles({ name, mimeType: 'application/octet-stream', buffer });
}

async function openMember(name: string): Promise<void> {
  await steps.openMembers(page);
  await steps.followLink(page, name);
}

beforeAll(async () => {
  [browser, federation] = await Promise.all([
    steps.launchChromium(),
    RunningFederation.found({ inProcess: true, guardians: 3, policies: { openEnrolment: false } }),
  ]);
  await steps.addOperator(federation.at(1));
  guardian = await steps.Person.with(browser);
  page = await steps.signIn(guardian, federation.at(1), '/members');
});
afterEach(() => expect([...guardian.pageErrors.splice(0), ...reviewer.faults.splice(0)]).toEqual([]));
afterAll(async () => {
  await browser?.close();
  await federation?.close();
}, 30_000);

describe('when a guardian pastes a list', () => {
  it('says what to do with a workbook', async () => {
    await sees('No members yet');
    await reviewer.look(page, 'members-empty');
    await steps.followLink(page, 'Invite from a list');
    await upload('members.xlsx', Buffer.from('PK\u0003\u0004'));
    await sees('such as .xlsx');
    await reviewer.look(page, 'members-workbook');
  });

  it('asks what the columns hold if no header says so', async () => {
    await steps.pasteMembers(page, 'Amina Okello,Kisumu,1988-03-04');
    await sees('What is in each column?');
    await reviewer.look(page, 'members-columns');
    await page.getByLabel('Column 2').selectOption('Not used');
    await press('Use these columns');
    await expect(page.getByRole('table').getByText('Amina Okello', { exact: true })).toBeVisible();
  });

  it('asks for the order of dates, a century and the country, and keeps the answers over a reload', async () => {
    await steps.pasteMembers(page, LIST);
    await reviewer.look(page, 'members-questions');
    await page.getByLabel('March 4, 1988 (day first)').check();
    await page.getByLabel('1925').check();
    expect(await page.getByRole('button', { name: /^Invite/ }).count()).toBe(0);
    await page.getByLabel('Country of the phone number').selectOption('Kenya');
    await page.reload();
    await sees('The list has 5 people.');
  });

  it('shows what it understood, and the lines that it cannot read, before it invites anyone', async () => {
    const row = page.getByRole('row').filter({ hasText: 'José Muñoz' });
    expect(await row.innerText()).toMatch(/February 1, 1925\s+\+254 722 000111/);
    await sees(/Line 7, Ben Otieno: The spreadsheet has shortened the phone number to 2\.54712E\+11/);
    await sees('Line 3 has the same name and date of birth.');
    expect(await listed()).toEqual([]);
    await reviewer.look(page, 'members-preview');
  });

  it('goes on with the slips after a failure and a reload, and makes none twice', async () => {
    let asked = 0;
    await page.route('**/slip', (route) => ((asked += 1) > 2 ? route.abort() : route.continue()));
    await press('Invite 5 people');
    await expect(page.getByRole('button', { name: 'Try again' })).toBeVisible();
    await sees('Making slips: 2 of 5');
    await reviewer.look(page, 'members-slips-stopped');
    const first = await steps.copySlipLink(slipOf('Amina Okello'));
    await page.unrouteAll();
    await press('Try again');
    await expect(slipOf('सीता शर्मा')).toBeVisible();
    await page.reload();
    links = await readLinks();
    expect([links.size, links.get('Amina Okello')]).toEqual([5, first]);
    expect(parsePaperCode(first)).toMatchObject({ kind: 'slip', owner: AMINA, phone: '+254712345678' });
    await sees('2 lines of your list were left out');
    await reviewer.look(page, 'members-slips');
  });

  it('offers to send a slip to a member who has a number', async () => {
    const sms = await slipOf('Amina Okello').getByRole('link', { name: /^SMS/ }).getAttribute('href');
    expect(sms).toMatch(/^sms:\+254712345678\?body=Amina%20Okello/);
    expect(sms).toContain(encodeURIComponent(links.get('Amina Okello')!));
    expect(await slipOf('सीता शर्मा').getByRole('link').count()).toBe(0);
  });

  it('prints only the slips, four to a page, with codes that can be read', async () => {
    await page.emulateMedia({ media: 'print' });
    await expect(page.getByRole('heading', { level: 1 })).toBeHidden();
    expect(await slipOf('Amina Okello').innerText()).toContain(federation.home);
    const folder = process.env.WARDKEEP_STATES_FOLDER;
    if (folder !== undefined) {
      // The printable width of A4.
      await page.setViewportSize({ width: 718, height: 1047 });
      await page.screenshot({ path: `${folder}/members-printed.png`, fullPage: true });
    }
    for (const format of ['A4', 'Letter']) {
      const pdf = await page.pdf({ format, ...(folder !== undefined && { path: `${folder}/slips-${format}.pdf` }) });
      expect(pdf.toString('latin1').match(/\/Type \/Page\b/g)).toHaveLength(2);
    }
    // 192 dots per inch, which is less than any printer has.
    await page.evaluate(() => document.body.style.setProperty('zoom', '2'));
    const scanned = await scanCode(slipOf('Amina Okello').getByRole('img'));
    await page.evaluate(() => document.body.style.removeProperty('zoom'));
    await page.emulateMedia({ media: null });
    expect(scanned).toBe(links.get('Amina Okello'));
  });

  it('invites only the corrected line when she comes back to the list', async () => {
    await steps.followLink(page, 'Go back to the list');
    await press('Correct the list');
    await page.getByLabel('Your list').fill('Amina Okello,4 March 1988\nBen Otieno,5 June 1970,0712 000 333');
    await press('Check the list');
    await sees('1 is already a member.');
    await press('Invite 1 person');
    expect((await readLinks()).get('Amina Okello')).toBe(links.get('Amina Okello'));
    expect(await listed()).toHaveLength(6);
    expect(await page.evaluate(() => JSON.stringify(sessionStorage))).not.toContain('Otieno');
  });
});

describe('the table', () => {
  it('shows who has made a backup with her slip', async () => {
    const device = federation.device();
    await join(device, links.get('Amina Okello')!);
    await enrolPerson(federation, { device, identity: AMINA });
    const rows = await steps.readMembers(page);
    expect(rows.filter(({ isProtected }) => isProtected)).toMatchObject([
      { name: 'Amina Okello', born: 'March 4, 1988', phone: '+254 712 345678', slip: 'Used', hasHeir: false },
    ]);
    await reviewer.look(page, 'members-table');
    await page.getByLabel('Show').selectOption('Not protected');
    await page.getByLabel('Search by name or number').fill('munoz 0722');
    await sees('Get the slip for 1 person');
  });

  it('is exported as a file that can be uploaded again', async () => {
    const csv = await steps.textOfDownload(page, 'Download the list (CSV)');
    expect(csv).toContain(`"Amina","Okello","1988-03-04","'+254 712 345678","Used","Yes"`);
    await steps.followLink(page, 'Invite from a list');
    await upload('members.csv', Buffer.from(csv));
    await sees('The list has 6 people. 6 are already members.');
  });

  it('is in Spanish too', async () => {
    await steps.openMembers(page);
    await sees('Amina Okello');
    await page.getByLabel('Language').first().selectOption('es');
    expect(await steps.findUntranslated(page, 'apps/admin')).toEqual([]);
    await page.getByLabel('Idioma').first().selectOption('en');
  });
});

describe('one member', () => {
  it('is typed in, and gets her slip', async () => {
    await steps.followLink(page, 'Invite one person');
    await page.getByLabel('Surname').fill('Wafula');
    await page.getByLabel('Given names').fill('Ruth');
    await page.getByLabel('Date of birth').fill('1991-12-01');
    await page.getByLabel('Phone number (optional)').fill('0712 000 444');
    await press('Make the slip');
    await sees('Choose the country of this number.');
    await reviewer.look(page, 'members-one');
    await page.getByLabel('Country of the phone number').selectOption('Kenya');
    await press('Make the slip');
    links = await readLinks();
    expect(parsePaperCode(links.get('Ruth Wafula')!).phone).toBe('+254712000444');
  });

  it('is not invited again with another number, unless the guardian says that it is another person', async () => {
    const before = (await listed()).length;
    await steps.pasteMembers(page, 'Ben Otieno,5 June 1970,+254 712 000 555');
    await sees('1 is already a member.');
    await reviewer.look(page, 'members-other-number');
    await page.getByLabel('is not the member with +254 712 000333').check();
    await press('Invite 1 person');
    await sees('1 slip is ready.');
    await steps.openMembers(page);
    await steps.followLink(page, 'Invite one person');
    await page.getByLabel('Surname').fill('Otieno');
    await page.getByLabel('Given names').fill('Ben');
    await page.getByLabel('Date of birth').fill('1970-06-05');
    await page.getByLabel('Phone number (optional)').fill('+254 712 000 666');
    await press('Make the slip');
    await sees('Nobody was added.');
    await reviewer.look(page, 'members-namesake');
    await press('This is another person');
    await sees('1 slip is ready.');
    expect(await listed()).toHaveLength(before + 2);
  });

  it('gets the same slip again, and another if it is lost', async () => {
    await openMember('Ruth Wafula');
    await press('Show the slip');
    expect(await steps.copySlipLink(slipOf('Ruth Wafula'))).toBe(links.get('Ruth Wafula'));
    await reviewer.look(page, 'members-member');
    await press('The slip is lost');
    await Promise.all([page.waitForResponse('**/slip'), press('Replace the slip')]);
    expect(await steps.copySlipLink(slipOf('Ruth Wafula'))).not.toBe(links.get('Ruth Wafula'));
  });

  it('gets a slip for her new name once the guardian has confirmed it', async () => {
    await openMember('Amina Okello');
    await press('Change name or number');
    await page.getByLabel('Surname').fill('Otieno');
    await press('Confirm the change');
    await steps.stepUpIfAsked(page, page.getByText('Their backup is under Amina Okello'));
    await press('Make a new slip');
    await sees('choose “Change my name”');
    expect(parsePaperCode(await steps.copySlipLink(slipOf('Amina Otieno'))).owner?.surname).toBe('Otieno');
    await reviewer.look(page, 'members-renamed');
  });

  it('is erased after a question', async () => {
    await openMember('Ruth Wafula');
    await press('Erase this member');
    await press('Yes, erase');
    await steps.stepUpIfAsked(page, page.getByText('Member erased.'));
    expect(JSON.stringify(await listed())).not.toContain('Wafula');
  });
});

describe('a list of 1,000', () => {
  it('is added in full after a failure and a reload halfway', async () => {
    const rows = Array.from({ length: 1000 }, (_, at) => `Joy Mwangi,${new Date(at * 86_400_000).toISOString()}`);
    await steps.pasteMembers(page, rows.join('\n'));
    let sent = 0;
    await page.route('**/member-list', (route) =>
      route.request().method() === 'POST' && (sent += 1) > 3 ? route.abort() : route.continue(),
    );
    await press('Invite 1000 people');
    await sees('Your list is still here');
    await page.unrouteAll();
    await page.reload();
    await press('Invite 700 people');
    await sees('1–40 of 1000');
    expect(await steps.readMembers(page)).toHaveLength(1008);
  });

  it('can be searched', async () => {
    await page.getByLabel('Search by name or number').fill('kamau');
    await expect(page.getByRole('link', { name: 'Joy Mwangi' }).first()).toBeHidden();
    await expect(page.getByRole('link', { name: 'Peter Kamau' })).toBeVisible();
  });
});
