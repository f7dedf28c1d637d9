import { describe, expect, it } from '@jest/globals';
import { LIMITS } from '@wardkeep/protocol/internal';
import { readEvidence } from './evidence.js';

const bytes = (text: string): Uint8Array => new TextEncoder().encode(text);

const PNG = [0x89, 0x50, 0x4e, 0x47, 0x0d, 0x0a, 0x1a, 0x0a];

describe('when a document is chosen as evidence', () => {
  it.each([
    ['application/pdf', bytes('%PDF-1.7')],
    ['application/pdf', bytes('\uFEFF%PDF-1.7')],
    ['image/png', Uint8Array.of(...PNG, 0, 0, 0, 0, 0x49, 0x45, 0x4e, 0x44, 0xae, 0x42, 0x60, 0x82)],
    ['image/jpeg', Uint8Array.of(0xff, 0xd8, 0xff, 0xda, 0, 2, 1, 0xff, 0xd9)],
  ])('detects %s by its magic bytes', (mediaType, document) => {
    expect(readEvidence(document, 0)).toMatchObject({ input: { mediaType, bytes: document } });
  });

  it.each(['<svg xmlns="http://www.w3.org/2000/svg"/>', '<!doctype html>', 'PDF'])('rejects %j', (text) => {
    expect(readEvidence(bytes(text), 0)).toBe('type');
  });

  it('takes a PDF that may be locked or cut short, with a doubt', () => {
    expect(readEvidence(bytes('%PDF-1.7 /Encrypt 5 0 R %%EOF'), 0)).toMatchObject({ doubts: ['may-need-password'] });
    expect(readEvidence(bytes('%PDF-1.7 1 0 obj'), 0)).toMatchObject({ doubts: ['cut-short'] });
    expect(readEvidence(bytes('%PDF-1.7 %%EOF'), 0)).toMatchObject({ doubts: [] });
  });

  it('rejects a truncated image', () => {
    expect(readEvidence(Uint8Array.from(PNG), 0)).toBe('damaged');
  });

  it('rejects an empty file, an oversized file and one beyond the file limit', () => {
    expect(readEvidence(new Uint8Array(), 0)).toBe('empty');
    expect(readEvidence(new Uint8Array(LIMITS.evidenceBytes), 0)).toBe('size');
    expect(readEvidence(bytes('%PDF-1.7'), LIMITS.evidenceFiles)).toBe('count');
  });
});
