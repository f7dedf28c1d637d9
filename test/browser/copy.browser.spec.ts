// @tier full
import { expect, test } from '@jest/globals';
import { encodeCardCode, parseCardBundle } from '@wardkeep/protocol/internal';
import { World } from '../e2e/harness/index.js';
import { addOperator, launchChromium, Person, signIn } from './harness/index.js';

test('Copy shows the text, selected, where the browser has no clipboard, as without HTTPS', async () => {
  const browser = await launchChromium();
  const world = new World({ inProcess: true });
  try {
    const node = await world.makeNode();
    await node.start();
    await addOperator(node);
    const page = await signIn(await Person.with(browser), node);
    await page.evaluate(() => Reflect.deleteProperty(Navigator.prototype, 'clipboard'));
    await page.getByRole('button', { name: 'Copy card' }).click();
    const field = page.getByLabel('Not copied');
    await expect(field).toBeVisible();
    const selected = await field.evaluate((area: HTMLTextAreaElement) =>
      area.value.slice(area.selectionStart, area.selectionEnd),
    );
    const { card } = await node.get('/admin/v1/card');
    expect(selected).toBe(encodeCardCode(parseCardBundle(card)));
  } finally {
    await browser.close();
    await world.close();
  }
});
