import { describe, expect, it } from '@jest/globals';

const source = new URL('../../deploy/debian/setup/domain.mjs', import.meta.url).href;
const { parseDomain } = (await import(source)) as { parseDomain: (text: string) => string };

describe('the domain name given to wardkeep-setup', () => {
  it.each([
    'ada.example',
    'Ada.EXAMPLE',
    ' ada.example\r',
    'ada.example.',
    'https://ada.example/',
    'HTTP://ada.example',
  ])('is read from %j', (text) => expect(parseDomain(text)).toBe('ada.example'));

  it('may be international', () => {
    expect(parseDomain('bücher.example')).toBe('xn--bcher-kva.example');
  });

  it.each([
    ...['', 'localhost', '192.0.2.17', '[::1]', '*.example', '-a.example', 'a..example', 'ada@ada.example'],
    ...['ada.example:443', 'ada.example/portal', 'ada.example {', 'ada.example\nb.example', '{$HOME}.example'],
    `${'a'.repeat(64)}.example`,
    `${'a.'.repeat(100)}example`,
  ])('is refused as %j', (text) => expect(() => parseDomain(text)).toThrow('DOMAIN_INVALID'));
});
