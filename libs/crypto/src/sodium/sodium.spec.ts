import { describe, expect, it } from '@jest/globals';
import { findSodium, loadSodium } from './node.js';

const failingWith = (code: string) => () => {
  throw Object.assign(new Error('cannot load'), { code });
};

describe('native libsodium', () => {
  // Otherwise the other tests would only compare the fallbacks with each other.
  it('loads on the platform of the tests', () => {
    expect(findSodium()).not.toBeNull();
  });

  it.each(['ADDON_NOT_FOUND', 'CANNOT_LOAD', 'MODULE_NOT_FOUND'])(
    'is treated as unavailable when loading fails with %s',
    (code) => {
      expect(loadSodium(failingWith(code))).toBeNull();
    },
  );

  it('rethrows any other failure', () => {
    expect(() => loadSodium(failingWith('EMFILE'))).toThrow('cannot load');
  });
});
