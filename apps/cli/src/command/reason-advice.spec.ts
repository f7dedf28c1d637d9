import { describe, expect, it } from '@jest/globals';
import { type CheckUpResult, type Outcome, quorumError, UnreachableError } from '@wardkeep/client/internal';
import { findUnknownClaimsError } from '../backups/check-up.view.js';
import { adviceOn } from './advice.js';
import { failureOf } from './failure.js';

const HOUR = 3_600_000;
const allSay = (problemCode: string): Outcome<never>[] =>
  [1, 2, 3].map((index) => ({
    index,
    kind: 'unreachable',
    error: new UnreachableError(index, 'GUARDIAN_BUSY', { problemCode, retryAfterMs: HOUR }),
  }));
const shown = (error: unknown) => {
  const { exitCode, code, message, extras } = failureOf(error);
  return { exitCode, code, text: [message, ...adviceOn(code, extras)].join('\n') };
};

describe('when guardians ask to wait', () => {
  it.each(['CLAIMS_FULL', 'RATE_LIMITED'])('a new claim shows %s, the wait and the admission code', (code) => {
    expect(shown(quorumError('open-claim', 1, allSay(code)))).toEqual({
      exitCode: 6,
      code,
      text: expect.stringMatching(/Try again in 1 hour.*\n.*--admission-code FILE/),
    });
  });

  it('does not tell an owner to unseal her guardians’ nodes', () => {
    expect(shown(quorumError('carry', 2, allSay('SEALED'))).text).not.toContain('unseal');
  });

  it('a check-up gives their reason, and does not blame the connection', () => {
    const unheardReason = { code: 'RATE_LIMITED', retryAfterMs: HOUR };
    const found: Partial<CheckUpResult> = { isHeard: false, clockAheadMs: null, outcomes: [], unheardReason };
    const { exitCode, text } = shown(findUnknownClaimsError(found as CheckUpResult));
    expect([exitCode, text]).toEqual([6, expect.stringMatching(/RATE_LIMITED\n.*\nTry again in 1 hour/)]);
    expect(text).not.toMatch(/connection|too few/i);
  });
});
