import { describe, expect, it } from '@jest/globals';
import { DEFAULT_INHERITANCE } from '@wardkeep/protocol/internal';
import { fakeTerminal } from '../terminal/fake-terminal.fixture.js';
import { reviewConditions } from './open-backup.js';

describe('when a recovery is about to sign conditions for heirs again', () => {
  const policy = { number: 1, issuedAt: 0, plan: null, paths: { recovery: {}, inheritance: DEFAULT_INHERITANCE } };

  it('goes on at a terminal only after yes', async () => {
    expect(await reviewConditions(fakeTerminal('', ['yes']), 'id', policy)).toBe(true);
    expect(await reviewConditions(fakeTerminal('', ['']), 'id', policy)).toBe(false);
  });

  it('prints them for a script, and goes on', async () => {
    const terminal = fakeTerminal();
    expect(await reviewConditions(terminal, 'id', policy)).toBe(true);
    expect(terminal.said.err).toContain('released after your death to anyone with the phrase');
  });
});
