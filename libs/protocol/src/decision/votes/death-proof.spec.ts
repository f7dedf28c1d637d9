import { describe, expect, it } from '@jest/globals';
import { DEATH } from '../heirs/heirs.fixture.js';
import { codeOf, textOf, voteOf } from '../../claims/claims.fixture.js';
import { requireDeathProof } from './vote.js';

const [NAME, BIRTH_NAME, STRANGER] = ['name', 'birth name', 'stranger'].map(textOf);

describe('the proof of death in a vote', () => {
  it.each([
    ['an approval of a recovery without it', 'none', 'approve', 'recovery', undefined],
    ['an approval of a recovery with it', 'VOTE_INVALID', 'approve', 'recovery', [NAME]],
    ['an approval of heirs without it', 'VOTE_INVALID', 'approve', 'inheritance', undefined],
    ['both claimed names', 'none', 'approve', 'inheritance', [NAME, BIRTH_NAME]],
    ['a name that is not claimed', 'VOTE_INVALID', 'approve', 'inheritance', [NAME, STRANGER]],
    ['a repeated name', 'VOTE_INVALID', 'approve', 'inheritance', [NAME, NAME]],
    ['a rejection without it', 'none', 'reject', 'inheritance', undefined],
    ['a rejection with it', 'VOTE_INVALID', 'reject', 'inheritance', [NAME]],
  ] as const)('for %s gives the error %s', async (_, code, decision, kind, names) => {
    const claim = { kind, identityDigest: NAME, otherDigests: [BIRTH_NAME] } as never;
    const death = names && { ...DEATH, names };
    expect(await codeOf(() => requireDeathProof(voteOf(1, decision, { death }), claim))).toBe(code);
  });
});
