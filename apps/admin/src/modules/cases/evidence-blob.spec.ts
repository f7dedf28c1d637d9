import { utf8 } from '@wardkeep/crypto/internal';
import { describe, expect, it } from '@jest/globals';
import { evidenceBlob, matchesMediaType } from './evidence-blob.js';

const PNG = Uint8Array.of(0x89, 0x50, 0x4e, 0x47, 0x0d, 0x0a, 0x1a, 0x0a, 0);

describe('evidence', () => {
  it('is accepted if its magic bytes match its media type', () => {
    expect(matchesMediaType(PNG, 'image/png')).toBe(true);
    expect(matchesMediaType(utf8('%PDF-1.7\n'), 'application/pdf')).toBe(true);
    expect(matchesMediaType(utf8('\uFEFF%PDF-1.7\n'), 'application/pdf')).toBe(true);
    expect(matchesMediaType(Uint8Array.of(0xff, 0xd8, 0xff, 0xe0), 'image/jpeg')).toBe(true);
  });

  it.each(['<svg xmlns="http://www.w3.org/2000/svg"/>', '<html><script>1</script></html>', '', '%PDF'])(
    'is rejected if its content does not match its media type: %j',
    (text) => {
      for (const type of ['application/pdf', 'image/png', 'image/jpeg'] as const) {
        expect(matchesMediaType(utf8(text), type)).toBe(false);
      }
    },
  );

  it('is passed to the viewer as a blob of its media type', () => {
    expect(evidenceBlob(new Uint8Array(PNG), 'image/png').type).toBe('image/png');
  });
});
