import { expect, it } from '@jest/globals';
import { FIXED_REASONS } from '@wardkeep/protocol/internal';
import { voteRequest } from './case-actions.js';

const faultsOf = (reason: object) => voteRequest.safeParse({ decision: 'reject', reason }).error?.issues ?? [];

it('takes `given-up` as a choice without a note', () => {
  expect(faultsOf({ kind: 'given-up' })).toEqual([]);
  expect(faultsOf({ kind: 'given-up', text: 'She lost it.' })).toHaveLength(1);
});

it.each(Object.values(FIXED_REASONS))('rejects a note that would pass for a fixed reason: $text', ({ text }) => {
  for (const kind of ['not-convinced', 'not-the-person']) {
    expect(faultsOf({ kind, text })).toMatchObject([{ path: ['reason', 'text'] }]);
    expect(faultsOf({ kind, text: `Not so: ${text}` })).toEqual([]);
  }
});
