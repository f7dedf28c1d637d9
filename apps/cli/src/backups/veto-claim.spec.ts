import { describe, expect, it } from '@jest/globals';
import { chooseClaim, listsClaim, vetoEach, vetoLines } from './veto-claim.js';

const THIEF = { claimId: 'FSfY_LBpZ', status: 'waiting', words: ['one', 'two', 'three', 'four', 'five', 'six'] };
const ON_BOTH = ['seed', 'will'].map((backupId) => ({ ...THIEF, backupId }));
const OTHER = { ...THIEF, claimId: 'AAAAAAAAA', words: THIEF.words.toReversed(), backupId: 'seed' };

describe('the claim that a veto stops', () => {
  it.each([undefined, 'FSfY_L', THIEF.words.join(' ')])('has all its backups when it is named by %s', (named) => {
    expect(chooseClaim(ON_BOTH, named, undefined)).toEqual({ claimId: THIEF.claimId, backupIds: ['seed', 'will'] });
  });

  it('is the running one beside one that has ended, which can still be named', () => {
    const claims = [{ ...OTHER, status: 'expired' }, ...ON_BOTH];
    expect(chooseClaim(claims, undefined, undefined).claimId).toBe(THIEF.claimId);
    expect(chooseClaim(claims, 'AAAAAA', undefined).claimId).toBe(OTHER.claimId);
  });

  it.each(['rejected', 'vetoed'])('is never an old one that is %s, unless its veto was pending', (status) => {
    const claims = [{ ...OTHER, status }];
    expect(() => chooseClaim(claims, undefined, undefined)).toThrow('nothing was vetoed');
    expect(chooseClaim(claims, undefined, undefined, [OTHER.claimId]).claimId).toBe(OTHER.claimId);
  });

  it('is sought among slow guardians unless the others list it, whatever other veto was pending', () => {
    const claims = [{ ...OTHER, status: 'vetoed' }];
    expect(listsClaim(claims, 'FSfY_L', undefined, [OTHER.claimId])).toBe(false);
    expect(listsClaim(claims, undefined, undefined, [OTHER.claimId])).toBe(true);
    expect([listsClaim([OTHER], undefined, 'will'), listsClaim([OTHER], undefined, 'seed')]).toEqual([false, true]);
  });

  it('is not called vetoed if it was rejected before, and an open one beside it is pointed out', () => {
    const lines = vetoLines([{ ...OTHER, status: 'rejected' }, ...ON_BOTH], { ...OTHER, backupIds: ['seed'] });
    expect(lines.join('\n')).not.toContain('Vetoed');
    expect(lines.slice(0, 2)).toEqual([
      expect.stringContaining('had already ended: it is rejected'),
      expect.stringMatching(/^STILL OPEN.*"one two three four five six"$/),
    ]);
  });

  it('has only the backup that --backup names', () => {
    expect(chooseClaim([...ON_BOTH, OTHER], undefined, 'will').backupIds).toEqual(['will']);
  });

  it.each([
    [undefined, 'several claims match: specify one by its id or six words, which wardkeep check-up lists'],
    ['FSfY_', 'needs at least 6 characters'],
    ['BBBBBB', 'no guardian reports such a claim'],
  ])('is not selected among two by %s: %s', (named, message) => {
    expect(() => chooseClaim([...ON_BOTH, OTHER], named, undefined)).toThrow(message);
  });
});

describe('a veto for several backups', () => {
  it('continues after a failure, prints each outcome, and then fails', async () => {
    const released = new Error('already released');
    const submit = (backupId: string) => (backupId === 'seed' ? Promise.reject(released) : Promise.resolve([]));
    let printed = '';
    await expect(vetoEach(['seed', 'will'], submit, { err: (text) => (printed += text) })).rejects.toBe(released);
    expect(printed).toBe('Backup seed: veto not confirmed: already released\nBackup will: vetoed\n');
  });

  it('does not call a void veto for another backup a success', async () => {
    let printed = '';
    const submit = (id: string) =>
      id === 'seed' ? Promise.reject(new Error('offline')) : Promise.resolve([{ isVoid: true as const }]);
    await expect(vetoEach(['seed', 'will'], submit, { err: (text) => (printed += text) })).rejects.toThrow('offline');
    expect(printed).toContain('Backup will: NOT STOPPED');
  });
});

describe('when a vetoed claim has already opened one backup', () => {
  it('calls only the other one safe', () => {
    const reported = ['released', 'waiting'].map((status) => ({
      claimId: 'c',
      backupId: status,
      words: ['w'],
      status,
    }));
    const [opened, waiting] = vetoLines(reported, { claimId: 'c', backupIds: ['released', 'waiting'] });
    expect(opened).toContain('has already opened backup released');
    expect(waiting).toContain('cannot open backup waiting');
  });
});

it("confirms that a veto covers the former device's items, if the claim could reach one", () => {
  const linesOf = (more: object) =>
    vetoLines([{ ...THIEF, backupId: 'seed', status: 'released', ...more }], { ...THIEF, backupIds: ['seed'] }).join();
  expect(linesOf({ otherItem: { status: 'waiting', releasableAt: 7 } })).toContain('former device');
  expect(linesOf({})).not.toContain('former device');
});
