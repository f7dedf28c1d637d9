import { describe, expect, it } from '@jest/globals';
import { PassThrough } from 'node:stream';
import { readHidden } from './hidden-prompt.js';

async function enter(...chunks: string[]): Promise<string> {
  const input = new PassThrough();
  const reading = readHidden(input);
  for (const chunk of chunks) input.write(chunk);
  return Buffer.from((await reading).reveal()).toString();
}

describe('when text is entered at a hidden prompt', () => {
  it.each([
    ['a line', ['red ', 'canoe', '\r'], 'red canoe'],
    ['a paste of two lines', ['red\rcanoe\r'], 'red\ncanoe'],
    ['a paste that arrives in pieces', ['red\r', '\ncanoe', '\r'], 'red\ncanoe'],
    ['a bracketed paste', ['\u001b[200~red\rcanoe\r\u001b[201~', '\r'], 'red\ncanoe'],
    ['cursor keys', ['red\u001b[D\u001bOA\u001b[1;5C canoe\r'], 'red canoe'],
    ['corrections', ['blue\u0015redü\u007f canoe\u0004'], 'red canoe'],
  ])('reads %s', async (_title, chunks, text) => {
    expect(await enter(...chunks)).toBe(text);
  });

  it('throws INTERRUPTED on Ctrl-C', async () => {
    await expect(enter('red\u0003')).rejects.toMatchObject({ code: 'INTERRUPTED' });
  });
});
