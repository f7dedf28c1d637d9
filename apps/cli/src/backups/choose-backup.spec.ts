import { expect, it } from '@jest/globals';
import type { BackupId } from '@wardkeep/protocol/internal';
import { choosePending } from './choose-backup.js';

const item = (id: string, label: string) => ({ backupId: id as BackupId, label });
const backups = [item('a', 'seed'), item('b', 'will'), item('c', 'note')];
const enrolments = [item('a', 'seed'), item('b', 'new will')];

it.each(['b', 'will', 'new will'])('selects one of two pending renewals as %s', (named) => {
  expect(choosePending({ backups, enrolments }, named)?.backupId).toBe('b');
});

it('asks which of two is meant', () => {
  expect(() => choosePending({ backups, enrolments }, undefined)).toThrow('several are pending');
});

it("does not resume another backup's renewal", () => {
  expect(() => choosePending({ backups, enrolments: [item('a', 'seed')] }, 'note')).toThrow('nothing is pending');
});
