import { sha256, utf8 } from '@wardkeep/crypto/internal';
import { CLAIM_ID } from '../claims/claims.fixture.js';
import { FIRST } from '../membership/members.fixture.js';
import { alphaDigestOf, type AttemptFields } from './attempt.js';

export const MANIFEST_ID = alphaDigestOf(sha256(utf8('manifest')));
const alpha = (name: string): string => alphaDigestOf(sha256(utf8(name)));
/** An attempt of one claim in the first config, at an α of this name. */
export function attempt(number: number, name = 'alpha', change: object = {}): AttemptFields {
  const fields = {
    configId: FIRST.config.id,
    manifestId: MANIFEST_ID,
    path: 'recovery',
    attempt: number,
    claimId: CLAIM_ID,
  };
  return { ...fields, alphaDigest: alpha(name), ...change } as AttemptFields;
}
