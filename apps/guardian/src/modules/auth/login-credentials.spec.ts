import { describe, expect, it } from '@jest/globals';
import { sha256, utf8 } from '@wardkeep/crypto/internal';
import { selectLoginCredentials } from './login-credentials.js';

const passkeysOf = (operators: number, each: number) =>
  Array.from({ length: operators * each }, (_, at) => ({ id: `key ${at}`, operator_name: `user${at % operators}` }));
const select = (all: ReturnType<typeof passkeysOf>, name: string | null) =>
  selectLoginCredentials(all, name, (text) => sha256(utf8(text)));

describe('when passkeys are selected for a login', () => {
  it('lists all passkeys for any name while there are at most twenty', () => {
    const all = passkeysOf(2, 10);
    for (const name of [null, 'user0', 'nobody']) expect(select(all, name)).toEqual(all);
  });

  it.each([
    [21, 1],
    [30, 10],
  ])('lists a name’s own passkeys, twenty at most, for %i operators with %i each', (operators, each) => {
    const all = passkeysOf(operators, each);
    expect(select(all, null)).toEqual([]);
    for (const passkey of all) {
      const listed = select(all, passkey.operator_name);
      expect(listed).toContain(passkey);
      expect(listed.length).toBeLessThanOrEqual(20);
    }
  });

  it('gives unknown names the same lists as operators', () => {
    const all = passkeysOf(30, 1);
    const listsOf = (prefix: string) => new Set(all.map((_, at) => JSON.stringify(select(all, `${prefix}${at}`))));
    expect(listsOf('nobody')).toEqual(listsOf('user'));
  });
});
