import { describe, expect, it } from '@jest/globals';
import type { DeviceOverview } from '@wardkeep/client/browser';
import { storedKeys, unsavedRole } from './stored-keys.js';

const device = (given: object) => ({ backups: [], claims: [], joins: [], ...given }) as unknown as DeviceOverview;
const backup = { backupId: 'b', backupVersion: 1, endsAt: null };
const claim = { claimId: 'c', status: 'open', guesses: [], sent: null };
const opened = { ...claim, status: 'released', guesses: [{ status: 'right' }] };
const idsOf = (overview: DeviceOverview): string[] => storedKeys(overview).map(({ id }) => id);

describe('the keys that a browser could erase', () => {
  it('belong to owners, claimants and those who joined a claim', () => {
    expect(unsavedRole(device({}), [])).toBeNull();
    expect(unsavedRole(device({ backups: [backup], claims: [claim] }), [])).toBe('owner');
    expect(unsavedRole(device({ claims: [claim] }), [])).toBe('claimant');
    expect(unsavedRole(device({ joins: [{ claimId: 'c' }] }), [])).toBe('claimant');
  });

  it('leave out deleted backups, closed claims and finished recoveries', () => {
    const claims = [{ ...claim, status: 'vetoed' }, opened];
    expect(idsOf(device({ backups: [{ ...backup, endsAt: 1 }], claims }))).toEqual([]);
  });

  it('include an inheritance claim after its first item was opened', () => {
    expect(idsOf(device({ claims: [{ ...opened, sent: { heir: {} } }] }))).toEqual(['c']);
  });

  it('count as saved until a backup is renewed or a claim is opened', () => {
    const saved = idsOf(device({ backups: [backup] }));
    expect(unsavedRole(device({ backups: [backup] }), saved)).toBeNull();
    expect(unsavedRole(device({ backups: [{ ...backup, backupVersion: 2 }] }), saved)).toBe('owner');
    expect(unsavedRole(device({ backups: [backup], claims: [claim] }), saved)).toBe('claimant');
  });
});
