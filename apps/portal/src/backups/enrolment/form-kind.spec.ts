import { expect, it } from '@jest/globals';
import { formKindOf } from './form-kind.js';

it.each([
  [{ secretKind: 'file', isWill: false }, 'file'],
  [{ secretKind: 'vault-share', isWill: false }, 'file'],
  [{ secretKind: 'note', isWill: true }, 'note'],
  [{ secretKind: 'bip39', isWill: true }, 'bip39'],
  [{ secretKind: 'fedimint-wallet', isWill: false }, 'bip39'],
  [{ isWill: true }, 'file'],
  [{ isWill: false }, 'bip39'],
])('renews %j in the form for a %s', (backup, expected) => {
  expect(formKindOf(backup)).toBe(expected);
});
