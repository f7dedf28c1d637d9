/**
 * `npm run screenshots` renews the pictures that the README and the docs use, and deletes the others from `docs/screenshots`.
 * `npm run screenshots FOLDER` writes every screen there instead: phone and desktop, light and dark.
 */
import { copyFile, mkdir, mkdtemp, readdir, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import type { Browser, Page } from 'playwright-core';
import { ROOT, run } from '#scripts/processes.mjs';
import { holdCeremony, RunningFederation, World } from '../e2e/harness/index.js';
import { OWNER, SEEDS } from '../playground/sample-people.js';
import { launchChromium } from './harness/chromium.js';
import { chooseName, clickContinue, passWelcome, typeIdentity } from './harness/portal-steps.js';
import { prepareScreens, type Screen, setDisplay, showScreen, finishAnimations } from './harness/screens.js';
import { Person } from './harness/tab.js';

const DOCS = join(ROOT, 'docs');
const GUARDIANS = ['Ada', 'Bruno', 'Chen', 'Dara'];
const LOOKS = (['phone', 'desktop'] as const).flatMap((size) => [[size, 'light'] as const, [size, 'dark'] as const]);

async function usedPictures(): Promise<ReadonlySet<string>> {
  const pages = (await readdir(DOCS, { recursive: true })).filter((name) => name.endsWith('.md'));
  const paths = [join(ROOT, 'README.md'), ...pages.map((name) => join(DOCS, name))];
  const texts = await Promise.all(paths.map((path) => readFile(path, 'utf8')));
  return new Set(texts.flatMap((text) => text.match(/(?<=screenshots\/)[\w-]+\.png/g) ?? []));
}

async function showSettled(screen: Screen): Promise<void> {
  await showScreen(screen);
  await screen.page.waitForFunction(() => document.querySelector('button[data-loading]') === null);
  await screen.page.evaluate(() => window.scrollTo(0, 0));
  await finishAnimations(screen.page);
}

/** The tests' federations number their guardians, and pictures need names. */
async function foundFederation(world: World): Promise<RunningFederation> {
  const nodes = await Promise.all(GUARDIANS.map((name) => world.makeNode({ name })));
  await Promise.all(nodes.map((node) => node.start()));
  const policies = { openEnrolment: true, recoveryDelaySeconds: 7 * 86_400 };
  const home = await world.serveApp();
  const proposal = await holdCeremony(nodes, { policies, home });
  return new RunningFederation(world, nodes, proposal, home);
}

/** Takes the wanted pictures of a page. `settle` runs before each, once the window has its size. */
type Photograph = (page: Page, name: string, settle: () => Promise<void>) => Promise<void>;

/** The start page of a new device, then the first and the last screen of an enrolment from an invite link. */
async function photographEnrolment(
  browser: Browser,
  federation: RunningFederation,
  photograph: Photograph,
): Promise<void> {
  const newcomer = await Person.with(browser);
  const start = await newcomer.open(federation.home);
  await start.getByRole('link', { name: /^Recover a backup/ }).waitFor();
  await photograph(start, 'portal-new-device', () => finishAnimations(start));
  await start.close();
  const page = await newcomer.open(`${federation.home}/#${(await federation.createInvite()).code}`);
  const showTop = async (): Promise<void> => {
    await page.getByRole('heading', { level: 1 }).click();
    await page.evaluate(() => window.scrollTo(0, 0));
    await finishAnimations(page);
  };
  await page.getByRole('radio').first().waitFor();
  await typeIdentity(page, OWNER.identity);
  await photograph(page, 'portal-welcome', showTop);
  await passWelcome(page, OWNER.identity);
  await page.getByRole('textbox', { name: 'Wallet seed' }).fill(SEEDS.owner);
  await page.getByText(/Valid seed/).waitFor();
  await clickContinue(page);
  await chooseName(page);
  await page.getByLabel('Phone or email').fill(OWNER.phone);
  await page.getByRole('button', { name: 'Protect it now' }).click();
  await page.waitForURL(/#\/kit\//);
  await page.getByText('Your backup is protected').waitFor();
  await photograph(page, 'portal-protected', showTop);
  await newcomer.context.close();
}

async function photographScreens(folder: string, isWanted: (file: string) => boolean): Promise<void> {
  const photograph: Photograph = async (page, name, settle) => {
    for (const [size, colorScheme] of LOOKS) {
      const file = `${name}-${size}-${colorScheme}.png`;
      if (!isWanted(file)) continue;
      await setDisplay(page, size, colorScheme);
      await settle();
      await page.screenshot({ path: join(folder, file) });
    }
  };
  const browser = await launchChromium();
  const world = new World();
  try {
    const federation = await foundFederation(world);
    await photographEnrolment(browser, federation, photograph);
    for (const screen of (await prepareScreens(browser, federation)).screens) {
      await photograph(screen.page, screen.name, () => showSettled(screen));
      if (screen.name === 'portal-letters') {
        await setDisplay(screen.page, 'desktop', 'light');
        await showSettled(screen);
        await screen.page.getByRole('article').screenshot({ path: join(folder, 'letter.png') });
      }
    }
  } finally {
    await browser.close();
    await world.close();
  }
}

/** An inheritance, a reshare and the playground are photographed by the tests that walk through them. Returns the exit code. */
function photographJourneys(folder: string): Promise<number> {
  const env = { ...process.env, WARDKEEP_STATES_FOLDER: folder, WARDKEEP_STATES_TOP: '1' };
  const test = [
    join(ROOT, 'scripts/test/main.mjs'),
    'browser',
    '/heirs.browser',
    '/reshare.browser',
    '/playground.browser',
    // Each spec founds a federation and starts a browser within a time limit, so they must not compete for a busy machine.
    '--maxWorkers=1',
  ];
  return run(process.execPath, test, { env });
}

async function renewDocs(): Promise<number> {
  const [used, taken] = await Promise.all([usedPictures(), mkdtemp(join(tmpdir(), 'wardkeep-screenshots-'))]);
  const kept = join(DOCS, 'screenshots');
  try {
    await photographScreens(taken, (file) => used.has(file));
    const code = await photographJourneys(taken);
    const files = (await readdir(taken)).filter((file) => used.has(file));
    for (const file of files) await copyFile(join(taken, file), join(kept, file));
    for (const file of await readdir(kept)) if (!used.has(file)) await rm(join(kept, file));
    const missing = [...used].filter((file) => !files.includes(file));
    const cause = code === 0 ? 'no screen or spec takes them' : 'see the failed spec above';
    if (missing.length > 0)
      throw new Error(`the docs use pictures that were not taken (${cause}): ${missing.join(', ')}`);
    return code;
  } finally {
    await rm(taken, { recursive: true });
  }
}

if (process.argv[2] === undefined) process.exitCode = await renewDocs();
else {
  const folder = resolve(process.argv[2]);
  await mkdir(folder, { recursive: true });
  await photographScreens(folder, () => true);
  process.exitCode = await photographJourneys(folder);
}
