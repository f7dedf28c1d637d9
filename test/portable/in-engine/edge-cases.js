/* Ed25519's edge cases, which Node.js has generated because an interpreter would take minutes. */
import { decodeHex, verifyEd25519 } from '@wardkeep/crypto/internal';
import { expect, it, readFileSync } from './node-and-jest.js';

for (const { name, isValid, cases } of readFileSync('edgeCases')) {
  it(`Ed25519 ${isValid ? 'accepts' : 'rejects'} ${name}`, () => {
    for (const inputs of cases) expect(verifyEd25519(...inputs.map(decodeHex))).toBe(isValid);
  });
}
