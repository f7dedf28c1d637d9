/** Steps for a person whose browser stores the app. */
import type { Page } from 'playwright-core';
import { waitFor } from '../../e2e/harness/index.js';
import type { Person } from './tab.js';

/** Waits until the page's build is whole on the device. */
export async function untilStored(page: Page): Promise<void> {
  const isStored = async () => (await navigator.serviceWorker.getRegistration())?.active?.state === 'activated';
  await waitFor('the build to be stored', () => page.evaluate(isStored));
}

/** Closes every tab, and opens one as somebody does who comes back later. */
export async function startAfresh(person: Person, url: string): Promise<Page> {
  for (const page of person.context.pages()) await page.close();
  // The browser changes workers once it has noticed that the tabs are gone, which takes a person no time but a test some.
  const isSettled = 'self.registration.waiting === null && self.serviceWorker.state === "activated"';
  await waitFor('the newest build to be in charge', async () => {
    const workers = person.context.serviceWorkers().map((worker) => worker.evaluate<boolean>(isSettled));
    // A replaced worker ends without an answer.
    return (await Promise.allSettled(workers)).some((result) => result.status === 'fulfilled' && result.value);
  });
  return person.open(url);
}
