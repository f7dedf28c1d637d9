import { describe, expect, it } from '@jest/globals';
import { warningStateOf } from './warning-state.js';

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
  ] as const)('is %s (case %#)', (expected, mail, found) => expect(warningStateOf(mail, found)).toBe(expected));
});
