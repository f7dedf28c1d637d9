// @tier full
/** One guardian reports a release below the version floor, and another a later one. */
import 'reflect-metadata';
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Browser } from 'playwright-core';
import { ROOT } from '#scripts/processes.mjs';
import { RunningFederation } from '../e2e/harness/index.js';
import { addOperator, launchChromium, Person, Reviewer, signIn } from './harness/index.js';

const REPORTED: Readonly<Record<number, string>> = { 2: '0.19.1', 3: '9.0.0' };
let restore: () => void;
let browser: Browser;
let federation: RunningFederation;

beforeAll(async () => {
  const path = join(ROOT, 'apps/guardian/dist/modules/peers/peer-status.service.js');
  const { prototype } = (await import(pathToFileURL(path).href)).PeerStatusService;
  const { noteSuccess } = prototype;
  prototype.noteSuccess = function (index: number, sighting: object) {
    return noteSuccess.call(this, index, { ...sighting, softwareVersion: REPORTED[index] });
  };
  restore = () => Object.assign(prototype, { noteSuccess });
  [browser, federation] = await Promise.all([
    launchChromium(),
    RunningFederation.found({ inProcess: true, guardians: 3 }),
  ]);
  await addOperator(federation.at(1));
});
afterAll(async () => {
  restore?.();
  await browser?.close();
  await federation?.close();
});

it.each(['/backup-health', '/federation'])('names only the guardian who is behind on %s', async (path) => {
  const page = await signIn(await Person.with(browser), federation.at(1), path);
  const named = page.getByText('must upgrade to Wardkeep');
  await named.waitFor({ state: 'attached' });
  expect(await named.allTextContents()).toEqual([`${federation.at(2).name} must upgrade to Wardkeep 0.24.0 or later.`]);
  await new Reviewer().look(page, `behind-${path.slice(1)}`);
});
