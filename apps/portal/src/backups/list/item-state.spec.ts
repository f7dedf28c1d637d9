import { describe, expect, it } from '@jest/globals';
import type { BackupOverview } from '@wardkeep/client/browser';
import type { BackupHealth, PendingAct } from '@wardkeep/client/internal';
import { findMostUrgent, itemOf, statusOf } from './item-state.js';

const BACKUP = { backupId: 'a', endsAt: null, heirsSince: null, hasLaterRound: false } as BackupOverview;
const HEALTH = { backupId: 'a', healthy: 4, isRecoverable: true, isUnderHeld: false, takenOver: null } as BackupHealth;

const item = (health: object = {}, backup: object = {}, isHeard = true) =>
  itemOf({ ...BACKUP, ...backup }, { backups: [{ ...HEALTH, ...health }], isHeard, clockAheadMs: null }, []);

describe('itemOf', () => {
  it.each([
    ['held', {}, {}],
    ['partly', { isUnderHeld: true }, {}],
    ['atRisk', { isRecoverable: false, isUnderHeld: true }, {}],
    ['recoveryForgotten', { isRecoverable: false, isLost: true, isRecoveryForgotten: true }, {}],
    ['lost', { isRecoverable: false, isLost: true }, {}],
    ['replaced', { isRecoverable: false, replacedBy: 2 }, {}],
    ['deletedElsewhere', { isRecoverable: false, deletedFrom: 9 }, {}],
    ['deleted', { isRecoverable: false, deletedFrom: 9 }, { endsAt: 9 }],
    ['forgotten', { hasForgottenChange: true }, { endsAt: 9 }],
    ['takenOver', { takenOver: { at: 1 } }, { endsAt: 9 }],
    ['handed', {}, { heirsSince: 1 }],
    ['choose', { hasConditionsToChoose: true, areHeirsBlocked: true }, {}],
    ['heirsBlocked', { areHeirsBlocked: true }, {}],
    ['noSpare', { isUnderHeld: true }, { hasNoSpare: true }],
    ['outdated', {}, { hasLaterRound: true }],
    ['held', {}, { lock: 'name' }],
    ['needsKit', {}, { lock: 'name', needsKit: true }],
    ['doubted', {}, { lock: 'name', needsKit: true, doubt: 'contact-only' }],
    ['disowned', {}, { lock: 'name', doubt: 'several-keys', isDisowned: true }],
    ['deleted', { deletedFrom: 9 }, { lock: 'name', doubt: 'after-loss', endsAt: 9 }],
  ])('gives %s for the health %j and the backup %j', (state, health, backup) => {
    expect(item(health, backup).state).toBe(state);
  });

  it('does not blame another device for her own pending deletion', () => {
    const found = { backups: [{ ...HEALTH, deletedFrom: 9 }], isHeard: true, clockAheadMs: null };
    const pending = [{ type: 'deletion', backupId: 'a' } as PendingAct];
    expect(itemOf(BACKUP, found, [], pending)).toMatchObject({ state: 'deleting', troubles: [] });
  });

  it('does not take a lack of signal for a backup at risk', () => {
    expect(item({ isRecoverable: false }, {}, false).state).toBe('unchecked');
  });

  it('puts an item that a stranger has opened before a lost one', () => {
    const opened = itemOf(BACKUP, undefined, ['a']);
    expect(findMostUrgent([item(), item({ isLost: true }), opened])).toBe(opened);
  });
});

describe('statusOf', () => {
  it('counts the guardians of the item that has the fewest, and ignores a deleted item', () => {
    const deleted = item({ healthy: 0, isUnderHeld: true }, { endsAt: 9 });
    expect(statusOf([item(), deleted], true)).toEqual({ kind: 'held', count: 4 });
    expect(statusOf([item(), item({ healthy: 3, isUnderHeld: true })], true)).toEqual({ kind: 'partly', count: 3 });
    expect(statusOf([deleted], true)).toEqual({ kind: 'deleted' });
  });

  it('calls nothing held after a failed check-up, or one that missed an item', () => {
    expect(statusOf([item()], false).kind).toBe('unchecked');
    expect(statusOf([item(), item({}, { backupId: 'new' })], true).kind).toBe('unchecked');
  });

  it('keeps reporting known trouble after a failed check-up', () => {
    expect(statusOf([item(), item({ isLost: true })], false)).toEqual({ kind: 'attention', count: 1 });
  });
});
