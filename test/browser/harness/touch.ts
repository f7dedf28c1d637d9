import { setTimeout as sleep } from 'node:timers/promises';
import type { Page } from 'playwright-core';
import { HELD_MS, SIZES } from './tab.js';

export const TOUCH_PHONE = { viewport: SIZES.phone, hasTouch: true, isMobile: true } as const;

/** Holds a button with a finger, which slips a little as real ones do. */
export async function holdByTouch(page: Page, name: string): Promise<void> {
  const button = page.getByRole('button', { name });
  // Raw touches skip Playwright's checks, so wait until the button is still and no notification covers it.
  await button.tap({ trial: true });
  const box = await button.boundingBox();
  if (box === null) throw new Error(`${name} is not shown`);
  const [x, y] = [box.x + box.width / 2, box.y + box.height / 2];
  const devTools = await page.context().newCDPSession(page);
  await devTools.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: [{ x, y }] });
  await devTools.send('Input.dispatchTouchEvent', { type: 'touchMove', touchPoints: [{ x: x + 4, y: y + 4 }] });
  await sleep(HELD_MS);
  await devTools.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
}
