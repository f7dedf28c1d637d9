/**
 * `npm run screenshots` renews the pictures that the README and the docs use, and deletes the others from `docs/screenshots`.
 * `npm run screenshots FOLDER` writes every screen there instead: phone and desktop, light and dark.
 */
import { copyFile, mkdir, mkdtemp, readdir, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { ROOT, run } from '#scripts/processes.mjs';
import { RunningFederation } from '../e2e/harness/index.js';
import { launchChromium } from './harness/chromium.js';
import { prepareScreens, type Screen, setDisplay, showScreen, finishAnimations } from './harness/screens.js';

const DOCS = join(ROOT, 'docs');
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
  await finishAnimations(screen.page);
}

async function photographScreens(folder: string, isWanted: (file: string) => boolean): Promise<void> {
  const [browser, federation] = await Promise.all([launchChromium(), RunningFederation.found({ guardians: 3 })]);
  try {
    for (const screen of (await prepareScreens(browser, federation)).screens) {
      for (const [size, colorScheme] of LOOKS) {
        const file = `${screen.name}-${size}-${colorScheme}.png`;
        if (!isWanted(file)) continue;
        await setDisplay(screen.page, size, colorScheme);
        await showSettled(screen);
        await screen.page.screenshot({ path: join(folder, file) });
      }
      if (screen.name === 'portal-letters') {
        await setDisplay(screen.page, 'desktop', 'light');
        await showSettled(screen);
        await screen.page.getByRole('article').screenshot({ path: join(folder, 'letter.png') });
      }
    }
  } finally {
    await browser.close();
    await federation.close();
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
    if (missing.length > 0) throw new Error(`the docs use pictures that were not taken: ${missing.join(', ')}`);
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
