import type { Page } from 'playwright-core';

const JARGON = /fingerprint|digest|checksum|version|quantum|huella|suma de control|versión|cuántic/i;

/** The visible lines that use a technical word, in English or Spanish. Folded details do not count. */
export async function findJargon(page: Page): Promise<string[]> {
  const lines = (await page.locator('body').innerText()).split('\n');
  // Random words to compare or write down can be any of these.
  const random = await page.locator('[translate="no"] li').allInnerTexts();
  return lines.filter((line) => JARGON.test(line) && !random.includes(line));
}
