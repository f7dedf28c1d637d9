import { readFileSync } from 'node:fs';
import { expect, it } from '@jest/globals';
import type { BackupId } from '@wardkeep/protocol/internal';
import { choosePending } from './choose-backup.js';

const item = (id: string, label: string) => ({ backupId: id as BackupId, label });
const backups = [item('a', 'seed'), item('b', 'will'), item('c', 'note')];
const enrolments = [item('a', 'seed'), item('b', 'new will')];

it.each(['b', 'will', 'new will'])('selects one of two pending renewals as %s', (named) => {
  expect(choosePending({ backups, enrolments }, named)?.backupId).toBe('b');
});

it('selects the renewal of a backup without a label by the name that a check-up shows', () => {
  const vector = readFileSync(new URL('../../../../test/vectors/wardkeep/enrolment.json', import.meta.url), 'utf8');
  const unlabelled = { ...item('b', ''), manifest: JSON.parse(vector).manifest };
  expect(choosePending({ backups: [unlabelled], enrolments }, 'Backup')?.backupId).toBe('b');
});

it('asks which of two is meant', () => {
  expect(() => choosePending({ backups, enrolments }, undefined)).toThrow('several are pending');
});

it("does not resume another backup's renewal", () => {
  expect(() => choosePending({ backups, enrolments: [item('a', 'seed')] }, 'note')).toThrow('nothing is pending');
});
