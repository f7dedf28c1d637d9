import { expect, it } from '@jest/globals';
import type { Shortfall } from '@wardkeep/operator';
import { outlookLines } from './outlook.view.js';

const recovery = { isPossible: true, isFrozen: false, notBefore: null, coversAllBackups: true };
const linesOf = (...shortfalls: Shortfall[]) =>
  outlookLines({ guardians: [], needed: 2, recovery, shortfalls, checklist: null });

it('warns of what leaves owners unprotected, although they can recover', () => {
  expect(linesOf()).toEqual([expect.stringContaining('possible today')]);
  expect(linesOf('no-mail', 'nothing-copied').slice(1)).toEqual([
    expect.stringMatching(/^WARNING: No guardian that responds can send email/),
    expect.stringMatching(/^WARNING: Too few guardians report a copy that holds any backup/),
  ]);
});
