import { describe, expect, it } from '@jest/globals';
import { RefusedError, UnreachableError } from './guardian-errors.js';
import { isProvenNotDone } from './not-done.js';
import { outcomeOfError, type Outcome } from './outcome.js';

function outcomeOf(answer: string, index: number): Outcome<unknown> {
  if (answer === 'ok') return { index, kind: 'ok', value: null };
  const silence = new UnreachableError(index, 'GUARDIAN_TIMEOUT');
  return outcomeOfError(index, answer === 'silent' ? silence : new RefusedError(index, answer, 422, ''))!;
}

describe('when four guardians answer a statement that three must accept', () => {
  it.each([
    [['NOT_ERASABLE', 'NOT_ERASABLE', 'NOT_ERASABLE', 'CLOCK_SKEW'], true],
    [['WRONG_EPOCH', 'WRONG_EPOCH', 'WRONG_EPOCH', 'WRONG_EPOCH'], true],
    [['OWNER_KEY_REPLACED', 'OWNER_KEY_REPLACED', 'OWNER_KEY_REPLACED', 'silent'], true],
    [['OWNER_KEY_REPLACED', 'OWNER_KEY_REPLACED', 'silent', 'silent'], false],
    [['NOT_ERASABLE', 'NOT_ERASABLE', 'NOT_ERASABLE', 'silent'], false],
    [['NOT_ERASABLE', 'NOT_ERASABLE', 'NOT_ERASABLE', 'ok'], false],
    [['FEDERATION_MOVED', 'FEDERATION_MOVED', 'FEDERATION_MOVED', 'FEDERATION_MOVED'], false],
    [['silent', 'silent', 'silent', 'silent'], false],
  ])('%j proves it not done: %s', (answers, isProof) => {
    expect(isProvenNotDone(answers.map(outcomeOf), { approvalThreshold: 3 })).toBe(isProof);
  });
});
