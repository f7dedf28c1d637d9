import { describe, expect, it } from '@jest/globals';
import { generateSecretPhrase } from '@wardkeep/client/internal';
import { confirmPhrase } from './confirm-phrase.js';

const PHRASE = generateSecretPhrase();
const MISTYPED = PHRASE.replace(/^\w+/, 'qqqq');

/** @param answer - null for a script */
function terminalOf(answer: string | null) {
  const warnings: string[] = [];
  const err = (text: string): void => void warnings.push(text);
  return { warnings, err, isInteractive: answer !== null, ask: () => Promise.resolve(answer ?? '') };
}

describe('when an heir enters a phrase', () => {
  it('passes on a numbered or free-form phrase as typed, without a warning', async () => {
    const terminal = terminalOf('no');
    expect(await confirmPhrase(`1. ${PHRASE}`, terminal)).toBe(`1. ${PHRASE}`);
    expect(await confirmPhrase('1. the ferry', terminal)).toBe('1. the ferry');
    expect(terminal.warnings).toEqual([]);
  });

  it('names the position of a typo, and throws NOT_CONFIRMED unless the user confirms', async () => {
    const terminal = terminalOf('');
    await expect(confirmPhrase(MISTYPED, terminal)).rejects.toMatchObject({ code: 'NOT_CONFIRMED' });
    expect(terminal.warnings).toEqual(['The phrase seems to have a typo: check word 1.\n']);
    expect(await confirmPhrase(MISTYPED, terminalOf('yes'))).toBe(MISTYPED);
  });

  it('only warns when not interactive, since the phrase may be free-form', async () => {
    const terminal = terminalOf(null);
    expect(await confirmPhrase(MISTYPED, terminal)).toBe(MISTYPED);
    expect(terminal.warnings).toHaveLength(1);
  });
});
