// @tier full
import { describe, expect, it } from '@jest/globals';
import { simulate, TIMEOUT_MS } from './simulate.js';

describe.each([
  ['owners recover wills, rehearse, and change names and beneficiaries', 'owners'],
  ['guardians meet her, or an impostor, around a claim of her death', 'meetings'],
  ['backups without a sentence meet namesakes, planters, thieves and running wallets', 'name-locks'],
  ['versions, plans and claims reach the end of their retention', 'retention'],
  ['phones race for an invite, die halfway, or are tapped twice', 'invites'],
  ['she is warned, and pauses a claim', 'warnings'],
  ['she enrols while a guardian is down', 'spares'],
  ['restores forget vetoes, check-ins and renewals', 'fires'],
  ['the second half of the regression scenarios runs', 'faults-2'],
])('when %s', (_, group) => {
  it(
    'passes every scenario',
    () => {
      const { status, output } = simulate('--script', group);
      expect(status === 0 ? output.trimEnd().split('\n').at(-1) : output).toMatch(/^(\d+) of \1 lives passed$/);
    },
    TIMEOUT_MS,
  );
});
