import { describe, expect, it } from '@jest/globals';
import type { ChangePreview } from '@wardkeep/client/internal';
import { fakeTerminal } from '../terminal/fake-terminal.fixture.js';
import { askConsent, lossRuleOf } from './consent.js';

const preview: ChangePreview = {
  differences: [{ change: 'loosened', subject: 'notBefore', values: [Date.parse('2031-06-01'), 0] }],
  needsConsent: true,
  consent: 'agreed',
};

describe('when a change loosens a condition', () => {
  it.each(['ask-or-warn', 'ask-or-refuse'] as const)('signs on a terminal only after yes: %s', async (rule) => {
    expect(await askConsent(preview, rule, fakeTerminal('', ['yes']))).toBe('agreed');
    await expect(askConsent(preview, rule, fakeTerminal('', ['']))).rejects.toMatchObject({ code: 'NOT_CONFIRMED' });
  });

  it('stops a script under the rule of renew, unless it passes --accept-loss', async () => {
    const ask = (acceptLoss: boolean) =>
      askConsent(preview, lossRuleOf({ refuseLoss: false, acceptLoss }, 'ask-or-refuse'), fakeTerminal());
    await expect(ask(false)).rejects.toThrow('pass --accept-loss');
    expect(await ask(true)).toBe('agreed');
    expect(() => lossRuleOf({ refuseLoss: true, acceptLoss: true }, 'ask-or-refuse')).toThrow('give either');
  });

  it('warns a script, and refuses with --refuse-loss', async () => {
    const terminal = fakeTerminal();
    expect(await askConsent(preview, 'ask-or-warn', terminal)).toBe('agreed');
    expect(terminal.said.err).toContain('loosened: heirs.notBefore, from 2031-06-01 to none');
    await expect(askConsent(preview, 'refuse', terminal)).rejects.toMatchObject({ code: 'NOT_CONFIRMED' });
  });
});

describe('when a renewal cannot be compared', () => {
  it('says why, and refuses with --refuse-loss', async () => {
    const terminal = fakeTerminal();
    const differences = [{ change: 'unknown', subject: 'memorable', reason: 'used-up' }] as const;
    await expect(askConsent({ ...preview, differences }, 'refuse', terminal)).rejects.toMatchObject({
      code: 'NOT_CONFIRMED',
      extras: { differences },
    });
    expect(terminal.said.err).toContain('cannot compare: memorable information (the rehearsals are used up)');
  });
});
