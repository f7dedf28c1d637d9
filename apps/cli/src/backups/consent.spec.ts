import { describe, expect, it } from '@jest/globals';
import type { ChangePreview } from '@wardkeep/client/internal';
import { fakeTerminal } from '../terminal/fake-terminal.fixture.js';
import { askConsent } from './consent.js';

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

  it('warns a script, and refuses with --refuse-loss', async () => {
    const terminal = fakeTerminal();
    expect(await askConsent(preview, false, terminal)).toBe('agreed');
    expect(terminal.said.err).toContain('loosened: heirs.notBefore, from 2031-06-01 to none');
    await expect(askConsent(preview, true, terminal)).rejects.toMatchObject({ code: 'NOT_CONFIRMED' });
  });
});

describe('when a renewal cannot be compared', () => {
  it('says why, and refuses with --refuse-loss', async () => {
    const terminal = fakeTerminal();
    const differences = [{ change: 'unknown', subject: 'memorable', reason: 'used-up' }] as const;
    await expect(askConsent({ ...preview, differences }, true, terminal)).rejects.toMatchObject({
      code: 'NOT_CONFIRMED',
      extras: { differences },
    });
    expect(terminal.said.err).toContain('cannot compare: memorable information (the rehearsals are used up)');
  });
});
