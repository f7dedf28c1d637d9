import { expect, it } from '@jest/globals';
import { savedAtIn } from './saved-at.js';

const minute = (ms: number): string => `12:0${String(Math.floor(ms / 60_000))}`;
const item = (backupId: string, seconds: number) => ({ backupId, committedAt: seconds * 1000 });
const version = (backupId: string, seconds: number, backupVersion = 1) => ({
  ...item(backupId, seconds),
  backupVersion,
});

it('numbers the backups of one minute alike in every list, and no others', () => {
  const backups = [version('a', 30), version('b', 10), version('c', 70)];
  const items = [item('c', 70), item('a', 30), item('b', 10)];
  const savedAt = savedAtIn({ backups, items }, minute);
  expect(backups.map(savedAt)).toEqual(['12:00 (2)', '12:00 (1)', '12:01']);
  expect(items.map(savedAt)).toEqual(['12:01', '12:00 (2)', '12:00 (1)']);
});

it('tells apart versions of one backup, and wills of the same instant', () => {
  const [backups, wills] = [
    [version('a', 1), version('a', 2, 2)],
    [item('y', 60), item('x', 60)],
  ];
  const savedAt = savedAtIn({ backups, wills }, minute);
  expect([...backups, ...wills].map(savedAt)).toEqual(['12:00 (1)', '12:00 (2)', '12:01 (2)', '12:01 (1)']);
});
