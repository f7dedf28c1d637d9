import { describe, expect, it } from '@jest/globals';
import type { ClaimedBackupStatus, ClaimStatusReport, RestoreItem } from '@wardkeep/client/internal';
import {
  claimStage,
  guessesLeft,
  lastKnownStage,
  likelyBackup,
  openBackups,
  openedBefore,
  preselectedBackup,
  waitEndsAt,
} from './claim-stage.js';

const backup = (status: ClaimedBackupStatus['status'], committedAt = 1, releasableAt: number | null = null) =>
  ({ status, committedAt, releasableAt }) as ClaimedBackupStatus;
const report = (status: ClaimStatusReport['status'], ...backups: ClaimedBackupStatus[]) =>
  ({ status, backups, delayEndsAt: 9, outlook: 'waiting' }) as unknown as ClaimStatusReport;

describe('when a claimant returns to a claim', () => {
  it('waits for votes, then for the delay, then asks for the memorable information', () => {
    expect(claimStage(report('open'))).toBe('votes');
    expect(claimStage(report('approved', backup('waiting')))).toBe('delay');
    expect(claimStage(report('approved', backup('waiting'), backup('releasable')))).toBe('memorable');
    expect(claimStage(report('released', backup('released')))).toBe('memorable');
  });

  it.each(['vetoed', 'rejected', 'withdrawn', 'expired'] as const)('has the stage %s', (status) => {
    expect(claimStage(report(status, backup('releasable')))).toBe(status);
  });

  it('asks for no meeting on a claim that was last seen approved or closed', () => {
    const statuses = ['open', 'approved', 'released', 'rejected'] as const;
    expect(statuses.map(lastKnownStage)).toEqual(['votes', 'unknown', 'unknown', 'rejected']);
  });

  it('has the stage vetoed only if every backup is vetoed', () => {
    expect(claimStage(report('approved', backup('vetoed')))).toBe('vetoed');
    expect(claimStage(report('approved', backup('vetoed'), backup('waiting')))).toBe('delay');
  });

  it.each([
    ['not-found', 'nothing-found'],
    ['waiting', 'delay'],
    ['unmatched', 'unmatched'],
    ['unknown', 'unknown'],
    ['lost', 'unavailable'],
  ] as const)('shows the outlook %s of an empty list as %s', (outlook, stage) => {
    expect(claimStage({ ...report('approved'), outlook })).toBe(stage);
  });

  it('offers the newest backup first, and only those that can be opened', () => {
    const found = openBackups(report('approved', backup('releasable', 1), backup('vetoed', 3), backup('released', 2)));
    expect(found.map(({ committedAt }) => committedAt)).toEqual([2, 1]);
  });

  it('picks the default backup, else the newest, but never among versions of one backup', () => {
    const one = (backupId: string, isMeant = false) => ({ ...backup('releasable'), backupId, isMeant });
    const [newest, meant] = [one('a'), one('b', true)];
    expect(likelyBackup([newest, meant])).toBe(meant);
    expect(likelyBackup([newest, one('b')])).toBe(newest);
    expect(likelyBackup([one('a'), one('a')])).toBeUndefined();
    expect(likelyBackup([])).toBeUndefined();
  });

  it('counts down to the first backup that can be opened', () => {
    expect(waitEndsAt(report('approved', backup('waiting', 1, 20), backup('waiting', 1, 15)))).toBe(15);
    expect(waitEndsAt(report('approved'))).toBe(9);
  });
});

describe('when a guess was wrong', () => {
  it('shows the lower of the guesses left in the error and in the claim status', () => {
    const wrong = Object.assign(new Error('wrong'), { guessesLeft: 8 });
    expect(guessesLeft({ guessesLeft: 9 }, null)).toBe(9);
    expect(guessesLeft({ guessesLeft: 9 }, wrong)).toBe(8);
    expect(guessesLeft({ guessesLeft: 7 }, wrong)).toBe(7);
    expect(guessesLeft({ guessesLeft: 9 }, new Error('another'))).toBe(9);
  });

  it('recognises a backup that this device has opened, even after renewing it', () => {
    const listed = ['a', 'b'].map((id) => ({ manifestId: `${id}2`, backupId: id }) as ClaimedBackupStatus);
    const guessed = (manifestId: string, status: 'right' | 'wrong') =>
      ({ guesses: [{ manifestId, attempt: 1, status }] }) as unknown as Parameters<typeof openedBefore>[1];
    const owned = [{ backupId: 'b' }] as unknown as Parameters<typeof openedBefore>[2];
    expect(openedBefore(listed, guessed('a2', 'right'), owned)?.backupId).toBe('a');
    expect(openedBefore(listed, guessed('b1', 'right'), owned)?.backupId).toBe('b');
    expect(openedBefore(listed, guessed('b1', 'right'), [])).toBeUndefined();
    expect(openedBefore(listed, { ...guessed('a2', 'right'), unsaved: [] }, owned)).toBeUndefined();
    expect(openedBefore(listed, guessed('a2', 'wrong'), owned)).toBeUndefined();
  });
});

describe('when a text could be for either of two backups', () => {
  const listed = ['a', 'b'].map((backupId) => ({ ...backup('releasable'), backupId }));
  const preselected = (changes: Partial<RestoreItem>[], before?: ClaimedBackupStatus) => {
    const items = listed.map(({ backupId }, at) => ({ backupId, madeBy: 'key', status: 'ready', ...changes[at] }));
    return preselectedBackup(listed, items as RestoreItem[], before)?.backupId;
  };

  it('does not assume the one that is open already while another of hers is left', () => {
    expect(preselected([{ status: 'restored' }], listed[0])).toBeUndefined();
    expect(preselected([{ status: 'restored' }])).toBe('b');
    expect(preselected([{ status: 'restored' }, { isOfOtherKey: true }], listed[0])).toBe('a');
  });

  it('never assumes a deleted one, or one among several keys', () => {
    expect(preselected([{ deletedAt: 1 }])).toBe('b');
    expect(preselected([{ deletedAt: 1 }, { deletedAt: 1 }])).toBeUndefined();
    expect(preselected([{ madeBy: 'other' }])).toBeUndefined();
  });
});

it('calls a claim disputed if only a stolen key stops it', () => {
  const dispute = { endsAt: null };
  expect(claimStage({ ...report('vetoed'), dispute })).toBe('disputed');
  expect(claimStage({ ...report('approved', backup('vetoed')), dispute })).toBe('disputed');
  expect(claimStage({ ...report('expired'), dispute })).toBe('expired');
});
