// @tier full
/** A page that follows an operation must not trust the overview from before it. */
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import type { Browser } from 'playwright-core';
import { RunningFederation } from '../e2e/harness/index.js';
import { newIdentity } from '../e2e/support/claims/index.js';
import { goToPath, launchChromium, openClaim, Person } from './harness/index.js';

let browser: Browser;
let federation: RunningFederation;

beforeAll(async () => {
  [browser, federation] = await Promise.all([
    launchChromium(),
    RunningFederation.found({ inProcess: true, guardians: 3 }),
  ]);
});
afterAll(async () => {
  await browser?.close();
  await federation?.close();
}, 30_000);

/** Runs in a page. */
function delayOverviews(): void {
  const { postMessage } = Worker.prototype;
  Worker.prototype.postMessage = function (
    this: Worker,
    message: { argumentList?: { value: unknown }[] },
    ...rest: unknown[]
  ): void {
    const post = (): void => void Reflect.apply(postMessage, this, [message, ...rest]);
    if (message.argumentList?.[1]?.value === 'overview') setTimeout(post, 2000);
    else post();
  };
}

it('shows a new claim although the overview comes late, and leaves a claim that the device lacks', async () => {
  const { url } = federation.at(1);
  const portal = await (await Person.with(browser)).open(federation.home);
  await portal.addInitScript(delayOverviews);
  await portal.reload();
  const claimId = await openClaim(portal, url, newIdentity());
  expect(portal.url()).toContain(`/claims/${claimId}`);

  await goToPath(portal, '/claims/unknown');
  await expect(portal.getByRole('heading', { name: 'What do you want to do?' })).toBeVisible();
});
