import { describe, expect, it } from '@jest/globals';
import { fakeTerminal } from '../terminal/fake-terminal.fixture.js';
import { readEvidence } from './evidence.command.js';

const chunk = (type: string, data = ''): string => `\0\0\0${String.fromCharCode(data.length)}${type}${data}CRC!`;
const png = (...chunks: readonly string[]): Buffer => Buffer.from(`\x89PNG\r\n\x1a\n${chunks.join('')}`, 'latin1');
const read = (bytes: Buffer) => readEvidence(['-'], { ...fakeTerminal(), readStandardInput: async () => bytes });

describe('when an image is added to a claim', () => {
  const [pixels, place] = [chunk('IDAT', 'pixels'), chunk('tEXt', 'Location\0Otter Lane')];

  it('strips its metadata', async () => {
    const [document] = await read(png(place, pixels, chunk('IEND')));
    expect(document?.bytes).toEqual(Uint8Array.from(png(pixels, chunk('IEND'))));
  });

  it('throws FILE_INVALID if it is too damaged to strip', async () => {
    await expect(read(png(place, pixels))).rejects.toMatchObject({ code: 'FILE_INVALID' });
  });
});
