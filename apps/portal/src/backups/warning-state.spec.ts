import { describe, expect, it } from '@jest/globals';
import type { BackupId } from '@wardkeep/protocol/internal';
import { isAnyUnwarned, warningStateOf } from './warning-state.js';

const CONFIRMED = { address: 'anna@example.org', isConfirmed: true };
const guardians = new Map([1, 2, 3].map((index) => [index, 'healthy'] as const));
const health = (senders: number[], nonSenders: number[]) => ({ guardians, mail: { senders, nonSenders } });

describe('whether warnings will arrive', () => {
  it.each([
    ['ready', CONFIRMED, health([2], [1, 3])],
    ['noAddress', null, health([], [1, 2, 3])],
    ['noSender', CONFIRMED, health([], [1, 2, 3])],
    ['unknown', CONFIRMED, health([], [1, 2])],
    ['unknown', CONFIRMED, undefined],
    ['unconfirmed', { ...CONFIRMED, isConfirmed: false }, health([1, 2, 3], [])],
    ['fromContact', { ...CONFIRMED, isFromContact: true }, health([1], [])],
  ] as const)('is %s (case %#)', (expected, mail, found) => expect(warningStateOf({ mail }, found)).toBe(expected));

  it.each([
    ['byPhone', '+254712345678', null],
    ['byPhone', 'evenings, 044 555 01 01', null],
    ['byPhone', '+254712345678', CONFIRMED],
    ['noAddress', 'ask at the market', null],
    ['noSender', 'anna1234567@example.org', CONFIRMED],
  ] as const)('is %s with “%s” if no guardian sends email', (expected, contact, mail) =>
    expect(warningStateOf({ mail, contact }, health([], [1, 2, 3]))).toBe(expected),
  );
});

it.each([
  ['no guardian sends mail', true, {}, health([], [1, 2, 3])],
  ['the only possible sender is offline', true, {}, health([], [1, 2])],
  ['one guardian sends mail', false, {}, health([3], [1, 2])],
  ['no guardian responds', false, {}, health([], [])],
  ['the owner gave no address', false, { mail: null }, health([], [1, 2, 3])],
  ['the owner has a number too', false, { contact: '+254712345678' }, health([], [1, 2, 3])],
  ['the backup is deleted', false, { endsAt: 1 }, health([], [1, 2, 3])],
])('reports a second backup as unwarned if %s: %s', (_, expected, changes, found) => {
  const backup = (id: string) => ({ backupId: id as BackupId, mail: CONFIRMED, endsAt: null });
  const checked = [
    { ...backup('a'), ...health([1], []) },
    { ...backup('b'), ...found },
  ];
  expect(isAnyUnwarned([backup('a'), { ...backup('b'), ...changes }], checked)).toBe(expected);
});
