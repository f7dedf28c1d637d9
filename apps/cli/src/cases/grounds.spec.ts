import { describe, expect, it } from '@jest/globals';
import { backupIdField } from '@wardkeep/protocol/internal';
import { readGrounds } from './grounds.js';

const RECOVERY = { kind: 'recovery' } as const;
const HEIRS = { kind: 'inheritance' } as const;

describe('the grounds of a match', () => {
  it('reads each ground, and a day from its start', () => {
    const member = backupIdField.parse('A'.repeat(22));
    expect(readGrounds({ kit: 'K', statedContact: '0712', member, lostAt: '2026-03-01' }, RECOVERY)).toEqual({
      grounds: [
        { kind: 'kit', code: 'K' },
        { kind: 'contact', stated: '0712' },
        { kind: 'member', backupId: member },
      ],
      lostAt: new Date(2026, 2, 1).getTime(),
    });
  });

  it('needs no date from heirs, or without a ground', () => {
    expect(readGrounds({ kit: 'K' }, HEIRS)?.lostAt).toBeNull();
    expect(readGrounds({ kit: 'K', lostAt: 'never' }, RECOVERY)?.lostAt).toBeNull();
    expect(readGrounds({}, RECOVERY)).toBeUndefined();
  });

  it.each([
    [{ kit: 'K' }, RECOVERY, /ask when the phone was lost/],
    [{ lostAt: 'never' }, RECOVERY, /is for a recovery, with/],
    [{ kit: 'K', lostAt: '2026-03-01' }, HEIRS, /is for a recovery, with/],
    [{ kit: 'K', lostAt: '2999-01-01' }, RECOVERY, /between 1970 and now/],
  ])('refuses %j in %j', (given, claim, message) => {
    expect(() => readGrounds(given, claim)).toThrow(message);
  });
});
