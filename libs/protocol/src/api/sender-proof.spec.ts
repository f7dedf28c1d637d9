import { beforeAll, expect, it } from '@jest/globals';
import { cryptoReady, systemRng } from '@wardkeep/crypto/internal';
import { publicKeyText } from '../statements/fields.js';
import {
  admissionDigestOf,
  admissionKeyOf,
  ANY_GUARDIAN_INDEX,
  CHALLENGE_LIFETIME_MS,
  findSenderProofs,
  isSenderProven,
  signSenderProof,
} from './sender-proof.js';

const NOW = 1_800_000_000_000;
const HERE = { federationId: 'valley', guardianIndex: 2, path: '/v1/statements' };
const keyOf = (code: string) => admissionKeyOf(admissionDigestOf(code));
const sign = (change: object = {}): string =>
  signSenderProof({ kind: 'code', key: keyOf('one') }, { ...HERE, challenge: NOW, ...change }, systemRng);
const proofOf = (change: object = {}) => findSenderProofs([sign(change)])[0]!;

beforeAll(cryptoReady);

it.each([
  [{}, true],
  [{ guardianIndex: ANY_GUARDIAN_INDEX }, true],
  [{ challenge: NOW - CHALLENGE_LIFETIME_MS }, true],
  [{ challenge: NOW - CHALLENGE_LIFETIME_MS - 1 }, false],
  [{ challenge: NOW + CHALLENGE_LIFETIME_MS + 1 }, false],
  [{ guardianIndex: 3 }, false],
  [{ federationId: 'harbour' }, false],
  [{ path: '/v1/claims' }, false],
])('judges a proof that was signed with %j: %s', (change, isProven) => {
  expect(isSenderProven(proofOf(change), HERE, NOW)).toBe(isProven);
});

it('rejects a proof of which any signed field or the key was changed', () => {
  const changes = [
    { key: publicKeyText(keyOf('other')) },
    { nonce: proofOf().nonce },
    { challenge: NOW + 1 },
    { guardianIndex: ANY_GUARDIAN_INDEX },
  ];
  expect(changes.filter((change) => isSenderProven({ ...proofOf(), ...change }, HERE, NOW))).toEqual([]);
});

it('leaves out malformed proofs, and reads no more than four', () => {
  const good = sign();
  expect(encodeURIComponent(good)).toBe(good);
  for (const text of ['', `${good}.`, good.slice(0, -2), good.replace('code', 'peer'), good.replace('.2.', '.-2.')])
    expect(findSenderProofs([text, good])).toHaveLength(1);
  expect(findSenderProofs(Array<string>(9).fill(good))).toHaveLength(4);
});
