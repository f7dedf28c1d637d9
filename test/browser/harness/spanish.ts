import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { ROOT } from '#scripts/processes.mjs';

type Tree = { readonly [key: string]: string | Tree };

/** Words that stand in more than one language say nothing about which is spoken. */
const SHORTEST = 5;

function messages(folder: string, language: string): Map<string, string> {
  const place = join(ROOT, folder, 'messages');
  const files = readdirSync(place).filter(
    (name) => `.${name}`.endsWith(`.${language}.json`) && !name.startsWith('wallet.'),
  );
  const flatten = (tree: Tree, prefix = ''): [string, string][] =>
    Object.entries(tree).flatMap(([key, value]): [string, string][] =>
      typeof value === 'string' ? [[`${prefix}${key}`, value]] : flatten(value, `${prefix}${key}.`),
    );
  return new Map(files.flatMap((name) => flatten(JSON.parse(readFileSync(join(place, name), 'utf8')) as Tree)));
}

/** Pieces of English messages, without what is put into them, that Spanish ones do not have. */
const englishOf = (app: string): readonly string[] =>
  [`${app}/src`, 'libs/ui/src', ...(app === 'apps/portal' ? ['libs/client/src/wording'] : [])].flatMap((folder) => {
    const [english, spanish] = [messages(folder, 'en'), messages(folder, 'es')];
    return [...english].flatMap(([key, text]) =>
      text
        .split(/\{\{[^}]+\}\}/)
        .map((piece) => piece.trim())
        .filter((piece) => piece.length >= SHORTEST && spanish.get(key)?.includes(piece) !== true),
    );
  });

/** Closes the notifications of earlier actions, which stay for some seconds and keep their language. */
export async function dismissNotifications(page: Page): Promise<void> {
  const notifications = page.locator('.mantine-Notification-root');
  // Not `click()`, which would wait for a notification that has just closed by itself.
  await notifications
    .locator('button')
    .evaluateAll((buttons: HTMLElement[]) => buttons.forEach((each) => each.click()));
  await notifications.first().waitFor({ state: 'detached' });
}

/**
 * Lists lines of a page that a message in English gave.
 *
 * @param page - in Spanish
 * @param app - whose page it is
 */
export async function findUntranslated(
  page: Page,
  app: 'apps/admin' | 'apps/portal' = 'apps/portal',
): Promise<string[]> {
  const english = englishOf(app);
  // Its messages are fetched when somebody chooses it.
  await page.waitForFunction(() => document.documentElement.lang === 'es');
  await dismissNotifications(page);
  // Words to be compared are English ones everywhere, and one of them can be a whole message.
  const same = (await page.locator('[translate="no"]').allInnerTexts()).flatMap(linesOf);
  const lines = linesOf(await page.locator('body').innerText()).filter((line) => !same.includes(line));
  return lines.filter((line) =>
    english.some((piece) => line === piece || (piece.includes(' ') && line.includes(piece))),
  );
}

const linesOf = (text: string): string[] => text.split('\n').map((line) => line.trim());
