import { describe, expect, it } from '@jest/globals';
import { encodeBase64url, systemRng } from '@wardkeep/crypto/internal';
import { FIRST, guardianStatement } from '../membership/members.fixture.js';
import { LIMITS } from '../limits.js';
import { parseEnvelopeOf } from '../statements/envelope.js';
import { deathNoticeStatus, sealDeathNotice, verifyDeathNotice } from './death-notice.js';
import { DAY } from '../decision/heirs/heirs.fixture.js';

const NOW = Date.UTC(2026, 2, 1);
const { config, membership } = FIRST;
const heard = {
  config,
  guardian: 1,
  identity: { surname: 'Löwe', givenNames: 'Ada', dateOfBirth: '1950-01-01' },
  contact: 'her neighbour,\n+41 44',
  now: NOW,
};

describe('a death notice', () => {
  it('verifies only with the exact parcels that it lists', async () => {
    const { fields, parcels } = await sealDeathNotice(heard, systemRng);
    const parsed = parseEnvelopeOf(guardianStatement(config, 1, 'death-notice', fields), 'death-notice');
    expect(verifyDeathNotice(parsed, parcels, membership).by.index).toBe(1);
    const other = { index: 1, sealed: encodeBase64url(systemRng.bytes(64)) };
    for (const wrong of [[], parcels.slice(1), [other, ...parcels.slice(1)], parcels.toReversed()])
      expect(() => verifyDeathNotice(parsed, wrong, membership)).toThrow('parcels do not match');
  });

  it('is rejected when a guardian has no parcel', async () => {
    const { fields, parcels } = await sealDeathNotice(heard, systemRng);
    const fewer = { ...fields, parcelDigests: fields.parcelDigests.slice(1) };
    const parsed = parseEnvelopeOf(guardianStatement(config, 1, 'death-notice', fewer), 'death-notice');
    expect(() => verifyDeathNotice(parsed, parcels.slice(1), membership)).toThrow('one parcel for every guardian');
  });
});

describe('the status of a death notice', () => {
  it.each([
    ['has signed nothing for a millisecond less than two weeks', null, 14 * DAY - 1, 'asked'],
    ['has signed nothing for two weeks', null, 14 * DAY, 'silent'],
    ['last signed at the moment of the notice', NOW, 14 * DAY, 'silent'],
    ['signs on day 13', NOW + 13 * DAY, 14 * DAY, 'answered'],
    ['signs after heirs were told', NOW + 20 * DAY, 21 * DAY, 'answered'],
  ])('is derived for an owner who %s', (_, signedLast, after, answer) => {
    expect(deathNoticeStatus(NOW, signedLast, NOW + after)).toBe(answer);
    expect(LIMITS.deathNoticeSeconds * 1000).toBe(14 * DAY);
  });
});
