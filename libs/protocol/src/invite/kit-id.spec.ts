import { describe, expect, it } from '@jest/globals';
import { kitIdOf, parseKitId } from './kit-id.js';

describe('the id on a kit', () => {
  it('shows the first 80 bits', () => {
    expect([kitIdOf('A'.repeat(22)), kitIdOf('CEIQhCH______wAAAAAAAA')]).toEqual([
      '0000-0000-0000-0000',
      '1111-1111-ZZZZ-ZZZZ',
    ]);
  });

  it.each(['10ab-cdef-ghjk-mnpq', ' IOAB CDEF GHJK MNPQ ', 'loAB–CDEF–GHJK–MNPQ', '１０ABCDEFGHJKMNPQ'])(
    'reads %s',
    (typed) => {
      expect(parseKitId(typed)).toBe('10AB-CDEF-GHJK-MNPQ');
    },
  );

  it.each(['', '10AB-CDEF-GHJK-MNP', '10AB-CDEF-GHJK-MNPQR', '10AB-CDEF-GHJK-MNPU'])('refuses “%s”', (typed) => {
    expect(parseKitId(typed)).toBeNull();
  });
});
