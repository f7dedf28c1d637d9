import type { Locator } from 'playwright-core';
import decodeQR from 'qr/decode.js';

/** Decodes a QR code from its pixels on the page, as a camera would. */
export async function scanCode(code: Locator): Promise<string> {
  const picture = await code.screenshot();
  const blank = await code.page().context().newPage();
  const { width, height, light } = await blank.evaluate(async (base64) => {
    const file = await (await fetch(`data:image/png;base64,${base64}`)).blob();
    const bitmap = await createImageBitmap(file);
    const context = new OffscreenCanvas(bitmap.width, bitmap.height).getContext('2d')!;
    context.drawImage(bitmap, 0, 0);
    const { data } = context.getImageData(0, 0, bitmap.width, bitmap.height);
    // A string crosses to the test much faster than a list of numbers.
    const pixels = Array.from({ length: data.length / 4 }, (_, at) => ((data[at * 4] ?? 0) > 127 ? '1' : '0'));
    return { width: bitmap.width, height: bitmap.height, light: pixels.join('') };
  }, picture.toString('base64'));
  await blank.close();
  const data = Uint8Array.from({ length: light.length * 4 }, (_, at) => (light[at >> 2] === '1' ? 255 : 0));
  return decodeQR({ width, height, data });
}
