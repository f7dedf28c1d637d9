import { describe, expect, it } from '@jest/globals';
import type { ChangePreview } from '@wardkeep/client/internal';
import { fakeTerminal } from '../terminal/fake-terminal.fixture.js';
import { askConsent, confirmSideEffect } from './consent.js';

const preview: ChangePreview = {
  differences: [{ change: 'loosened', subject: 'notBefore', values: [Date.parse('2031-06-01'), 0] }],
  needsConsent: true,
  consent: 'agreed',
};

describe('when a change loosens a condition', () => {
  it('signs on a terminal only after yes', async () => {
    expect(await askConsent(preview, false, fakeTerminal('', ['yes']))).toBe('agreed');
    await expect(askConsent(preview, false, fakeTerminal('', ['']))).rejects.toMatchObject({ code: 'NOT_CONFIRMED' });
  });

  it('stops a script, unless it passes --accept-loss', async () => {
    await expect(askConsent(preview, false, fakeTerminal())).rejects.toThrow('pass --accept-loss');
    const terminal = fakeTerminal();
    expect(await askConsent(preview, true, terminal)).toBe('agreed');
    expect(terminal.said.err).toContain('loosened: heirs.notBefore, from 2031-06-01 to none');
  });
});

describe('when a change has a side effect', () => {
  const effect = { warning: 'this ends the renewal.', remedy: 'pass --accept-loss' };

  it('stops a script, unless it passes --accept-loss', async () => {
    await expect(confirmSideEffect(effect, false, fakeTerminal())).rejects.toMatchObject({
      code: 'NOT_CONFIRMED',
      message: 'nothing was changed: pass --accept-loss',
    });
    const terminal = fakeTerminal();
    await confirmSideEffect(effect, true, terminal);
    expect(terminal.said.err).toBe('Warning: this ends the renewal.\n');
  });
});

describe('when a renewal cannot be compared', () => {
  it('says why, and stops a script', async () => {
    const terminal = fakeTerminal();
    const differences = [{ change: 'unknown', subject: 'memorable', reason: 'used-up' }] as const;
    await expect(askConsent({ ...preview, differences }, false, terminal)).rejects.toMatchObject({
      code: 'NOT_CONFIRMED',
      extras: { differences },
    });
    expect(terminal.said.err).toContain('cannot compare: memorable information (the rehearsals are used up)');
  });
});
