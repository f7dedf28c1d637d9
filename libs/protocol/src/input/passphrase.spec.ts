// @tier ci
import { describe, expect, it } from '@jest/globals';
import * as fc from 'fast-check';
import { keySourceRequest } from '../../../operator/src/api/seal.js';
import { shareFileRequest } from '../../../operator/src/api/share-files.js';
import { normalizePassphrase, parseNewPassphrase } from './passphrase.js';

describe('when a passphrase is chosen', () => {
  it.each([
    ['blank lines and spaces around it', ' \n\uFEFFdrei Möwen \r\n\r\n', 'drei Möwen'],
    ['decomposed letters', 'drei Mo\u0308wen', 'drei Möwen'],
    ['invisible characters', '\u200edrei\u200b Mö\u00adwen\u200d\u2060', 'drei Möwen'],
    ['other spaces', 'drei\u00a0graue\tMöwen', 'drei graue Möwen'],
    ["an editor's punctuation", '“Ada’s” \ufb01ne mill – no…', '"Ada\'s" fine mill - no...'],
  ])('normalises text with %s', (_title, text, typed) => {
    expect(parseNewPassphrase(text)).toBe(typed);
  });

  it.each(['1º piso, 20 m²', 'Two  Spaces', 'می\u200cخواهم', '❤\ufe0f 👩\u200d🌾'])('keeps %s', (text) => {
    expect(parseNewPassphrase(text)).toBe(text);
  });

  it.each([
    ['three\nherons', 'more than one line'],
    ['drei M\ufffdwen', 'not UTF-8'],
    ['t\0h\0r\0e\0e\0', 'not UTF-8'],
    ['three\u001b[Dherons', 'control character'],
    ['{\\rtf1 three herons}', 'save it as plain text'],
    ['\u200b\n', 'is empty'],
  ])('throws PASSPHRASE_INVALID for %j', (text, cause) => {
    expect(() => parseNewPassphrase(text)).toThrow(
      expect.objectContaining({ code: 'PASSPHRASE_INVALID', message: expect.stringContaining(cause) }),
    );
  });

  it('normalises to a fixed point, because the CLI and the node both do it', async () => {
    const unit = fc.constantFrom(...'a1 \n\u200b\u200c\u200d\u0308\ufe0f\u00a0\u2019م❤\ufb01');
    const property = fc.property(fc.string({ unit }), (text) => {
      expect(normalizePassphrase(normalizePassphrase(text))).toBe(normalizePassphrase(text));
    });
    await fc.assert(property, { seed: 1, numRuns: 5000 });
  });

  it.each(['nine herons over\nthe old mill', 'nine herons \ufffdver the mill', `short${'\u200b'.repeat(20)}`])(
    'rejects %j in the admin API',
    (passphrase) => {
      expect(shareFileRequest.safeParse({ passphrase }).success).toBe(false);
      expect(keySourceRequest.safeParse({ next: { kind: 'passphrase', passphrase } }).success).toBe(false);
    },
  );
});
