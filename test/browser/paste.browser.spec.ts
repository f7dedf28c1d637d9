// @tier full
import { expect, test } from '@jest/globals';
import { RunningFederation } from '../e2e/harness/index.js';
import { addOperator, launchChromium, Person } from './harness/index.js';

test('a masked field keeps every pasted line, joined as a person would type them', async () => {
  const federation = await RunningFederation.found({ inProcess: true, guardians: 3 });
  const browser = await launchChromium();
  try {
    await addOperator(federation.at(1));
    const person = await Person.with(browser, { permissions: ['clipboard-read', 'clipboard-write'] });
    const page = await person.open(federation.at(1).adminUrl);
    const field = page.locator('input[type=password]');
    await field.fill('the ');
    await page.evaluate(() => navigator.clipboard.writeText('red canoe \r\n\r\nof Uncle Ben\n'));
    await field.press('ControlOrMeta+v');
    await page.getByRole('textbox', { name: 'Username', exact: true }).fill('maria');
    // What the form sends shows that the page received the text.
    const sent = page.waitForRequest((request) => request.postData()?.includes('maria') === true);
    await page.getByRole('button', { name: 'Sign in', exact: true }).click();
    expect((await sent).postDataJSON()).toMatchObject({ password: 'the red canoe of Uncle Ben' });
  } finally {
    await browser.close();
    await federation.close();
  }
});
