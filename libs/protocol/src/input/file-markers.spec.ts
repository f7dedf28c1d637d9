import { describe, expect, it } from '@jest/globals';
import { utf8 } from '@wardkeep/crypto/internal';
import { findPdfDoubts } from './file-markers.js';

const section = (trailer: string): string =>
  `1 0 obj\n<</Type/Catalog>>\nendobj\ntrailer\n<<${trailer}>>\nstartxref\n9\n%%EOF\n`;
const WHOLE = `%PDF-1.7\n${section('/Root 1 0 R')}`;

describe('the markers of a PDF', () => {
  it.each<[string, string, string[]]>([
    ['a whole one', WHOLE, []],
    ['one that a scanner has padded', `${WHOLE}${'\0'.repeat(5000)}`, []],
    ['one with a web page after it', `${WHOLE}<html></html>`, []],
    ['one that was signed later', WHOLE + section('/Prev 9'), []],
    ['one whose text mentions the marker', WHOLE.replace('endobj', '(see /Encrypt, 7.6) /EncryptMetadata 1 0 R'), []],
    ['a locked one', WHOLE.replace('/Root', '/Encrypt 12 0 R/Root'), ['may-need-password']],
    [
      'a locked one with its dictionary in place',
      WHOLE.replace('/Root', '/Encrypt<</V 5>>/Root'),
      ['may-need-password'],
    ],
    ['one without its end', WHOLE.slice(0, -4), ['cut-short']],
    ['one cut after its first section', WHOLE + section('').slice(0, 20), ['cut-short']],
    ['one that is both', `%PDF-1.7\n${section('/Encrypt 2 0 R')}3 0 obj`, ['may-need-password', 'cut-short']],
  ])('tell %s', (_, text, doubts) => expect(findPdfDoubts(utf8(text))).toEqual(doubts));
});
