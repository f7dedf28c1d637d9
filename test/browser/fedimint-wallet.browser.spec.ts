import { afterAll, beforeAll, beforeEach, describe, expect, it } from '@jest/globals';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { recover } from '@wardkeep/client';
import { fromUtf8 } from '@wardkeep/crypto';
import type { Browser, Page } from 'playwright-core';
import encodeQR from 'qr';
import { claimAs, untilReleasable } from '../e2e/claims/index.js';
import { RunningFederation } from '../e2e/harness/index.js';
import { ROOT, runTool } from '#scripts/processes.mjs';
import { launchFullChromium } from './harness/chromium.js';
import { serveFedimint, type RunningFedimint } from './harness/fedimint.js';
import { qrVideo } from './harness/qr-video.js';
import { useRealArgon2 } from './harness/real-argon2.js';
import { serveFolder, type ServedFolder } from './harness/serve-folder.js';
import { Person, SIZES } from './harness/tab.js';

const SEED = 'legal winner thank year wave sausage worth useful legal winner thank yellow';
const founded = { federation_name: 'Harbour' };
const running: RunningFedimint[] = [];
let folder = '';
let site: ServedFolder;
let browser: Browser;
let federation: RunningFederation;
let code = '';
let filmed: RunningFedimint;
let person: Person;
let page: Page;

async function fedimint(...setting: Parameters<typeof serveFedimint>): Promise<RunningFedimint> {
  const started = await serveFedimint(...setting);
  running.push(started);
  return started;
}

// The example is built with the real cost, and the test recovers its backup.
useRealArgon2();
beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'wardkeep-example-'));
  const [built, film] = [join(folder, 'built'), join(folder, 'invite.y4m')];
  const example = join(ROOT, 'docs/examples/fedimint-wallet');
  const options = ['--outDir', built, '--emptyOutDir', '--logLevel', 'warn'];
  expect(await runTool('vite/bin/vite.js', ['build', example, ...options], { stdio: ['ignore', 2, 2] })).toBe(0);
  site = await serveFolder(built, ['ws://127.0.0.1:*']);
  federation = await RunningFederation.found({ inProcess: true, guardians: 3, policies: { recoveryDelaySeconds: 1 } });
  ({ code } = await federation.createInvite({ uses: 100 }));
  const agreed = { ...founded, 'wardkeep:invite': code };
  filmed = await fedimint({ founded, since: [{ 'wardkeep:invite': 'wk1false' }, agreed, agreed, agreed] });
  await writeFile(film, qrVideo(filmed.invite));
  browser = await launchFullChromium([
    '--use-fake-device-for-media-stream',
    `--use-file-for-fake-video-capture=${film}`,
  ]);
}, 120_000);
afterAll(async () => {
  await browser?.close();
  await site?.close();
  await federation?.close();
  await Promise.all(running.map((each) => each.close()));
  await rm(folder, { recursive: true, force: true });
}, 30_000);

const result = () => page.getByRole('status');
const guardians = () => page.getByText(/^Valley mint: Guardian 1, Guardian 2, Guardian 3$/);

async function paste(text: string): Promise<void> {
  await page.getByLabel('paste its text').fill(text);
  await page.getByRole('button', { name: 'Continue' }).click();
}

describe('when a new user scans a Fedimint invite with the camera', () => {
  it('finds the Wardkeep guardians in the meta despite one lying Fedimint guardian, and enrols', async () => {
    person = await Person.with(browser, { viewport: SIZES.phone, permissions: ['camera'] });
    page = await person.open(site.url);
    await expect(guardians()).toBeVisible();
    await page.getByLabel('Seed').fill(SEED);
    await page.getByLabel('Surname').fill('Eriksson');
    await page.getByLabel('Given names').fill('Anna Maria');
    await page.getByLabel('Date of birth').fill('1974-08-12');
    await page.getByLabel('Memorable information').fill('the boat we called Margit');
    await page.getByRole('button', { name: 'Protect' }).click();
    await expect(result().getByText('3 guardians hold their parts.')).toBeVisible();
    expect(person.pageErrors).toEqual([]);
  });

  it('backs up the Fedimint invite with the seed', async () => {
    const identity = { surname: 'Eriksson', givenNames: 'Anna Maria', dateOfBirth: '1974-08-12' };
    const claim = await claimAs(federation, identity, { approvedBy: [1, 2] });
    await untilReleasable(claim);
    const { secrets } = await recover(claim.device, { memorable: 'the boat we called Margit', afterwards: 'nothing' });
    expect(secrets.map(({ bytes }) => fromUtf8(bytes.reveal()))).toEqual([SEED, filmed.invite]);
  });
});

describe('when the camera is missing or denied', () => {
  beforeEach(async () => {
    await person.context.close();
    person = await Person.with(browser, { viewport: SIZES.phone });
    page = await person.open(site.url);
    await expect(result().getByText('No picture from a camera')).toBeVisible();
  });

  it('reads an uploaded QR code, and falls back to the founding meta', async () => {
    const { invite } = await fedimint({
      founded: { ...founded, 'wardkeep:invite': code },
      since: [null, null, null, null],
    });
    const buffer = Buffer.from(encodeQR(invite, 'gif', { ecc: 'low', border: 4, scale: 6 }));
    await page.getByLabel('picture').setInputFiles({ name: 'invite.gif', mimeType: 'image/gif', buffer });
    await expect(guardians()).toBeVisible();
  });

  it('accepts a pasted Wardkeep invite', async () => {
    await paste(code);
    await expect(guardians()).toBeVisible();
  });

  it('reports an altered Fedimint invite', async () => {
    await paste(filmed.invite.replace(/.$/, (last) => (last === 'q' ? 'p' : 'q')));
    await expect(result().getByText('Fedimint: ')).toBeVisible();
  });

  it('reports a Fedimint federation that names no Wardkeep guardians', async () => {
    await paste((await fedimint({ founded, since: [founded, founded, founded, founded] })).invite);
    await expect(result().getByText('names no Wardkeep guardians')).toBeVisible();
  });

  it('rejects a meta on which only two of four Fedimint guardians agree', async () => {
    const [one, other] = [{ 'wardkeep:invite': code }, founded];
    await paste((await fedimint({ founded, since: [one, one, other, other] })).invite);
    await expect(result().getByText('Too few guardians')).toBeVisible();
  });
});
