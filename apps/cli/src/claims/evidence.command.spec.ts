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

describe('when a PDF is added to a claim', () => {
  it.each([
    ['whole', '%PDF-1.7\ntrailer <</Root 1 0 R>>\n%%EOF\n', /^$/],
    ['locked', '%PDF-1.7\ntrailer <</Encrypt 5 0 R>>\n%%EOF\n', /^Warning about .* may need a password/],
    ['cut', '%PDF-1.7\n1 0 obj', /^Warning about .* cut short/],
  ])('takes a %s one unchanged, and warns if it may not open', async (_, text, warning) => {
    const terminal = fakeTerminal(text);
    const [document] = await readEvidence(['-'], terminal);
    expect(Buffer.from(document?.bytes ?? []).toString()).toBe(text);
    expect(terminal.said.err).toMatch(warning);
  });
});
