import type { Page } from 'playwright-core';

/** Runs beside a page. The wording stays the same, so that locators still work. */
function replaceTexts(): string[] {
  const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  const texts: Text[] = [];
  while (walker.nextNode() !== null) texts.push(walker.currentNode as Text);
  return texts.flatMap((text) => {
    const parent = text.parentElement;
    if (parent?.translate !== true || parent.matches('font, style, option')) return [];
    const font = document.createElement('font');
    font.textContent = text.data;
    // Neighbouring texts become one sentence.
    while (text.nextSibling instanceof Text) font.textContent += parent.removeChild(text.nextSibling).data;
    parent.insertBefore(font, text);
    parent.removeChild(text);
    return font.textContent;
  });
}

/** Imitates Chrome's translator, which replaces text nodes from an isolated world. Returns the texts that it would upload. */
export async function translatePage(page: Page): Promise<string[]> {
  const devTools = await page.context().newCDPSession(page);
  const { frameTree } = await devTools.send('Page.getFrameTree');
  const world = await devTools.send('Page.createIsolatedWorld', {
    frameId: frameTree.frame.id,
    worldName: 'translator',
  });
  const { result, exceptionDetails } = await devTools.send('Runtime.evaluate', {
    expression: `(${replaceTexts.toString()})()`,
    contextId: world.executionContextId,
    returnByValue: true,
  });
  await devTools.detach();
  if (exceptionDetails !== undefined) throw new Error(exceptionDetails.exception?.description);
  return result.value as string[];
}
