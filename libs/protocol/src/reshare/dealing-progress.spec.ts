import { describe, expect, it } from '@jest/globals';
import { FederationSize, type GuardianIndex } from '../membership/federation-size.js';
import type { StatementId } from '../statements/fields.js';
import { BatchRecord } from './batch-record.js';
import { dealingProgress, type DealingFacts } from './dealing-progress.js';

const SIZE = FederationSize.of(3, 2, 2);
const MINUTE = 60_000;
const guardians = (...indexes: number[]) => indexes.map((index) => ({ index }));

/** A batch of backups named by letters. Each response is a dealing, or the letters that the guardian lacks. */
function batchOf(number: number, letters: string, responses: Record<number, string>, seenAt = 0): BatchRecord {
  const idsOf = (text: string) => text.split('') as StatementId[];
  const batch = new BatchRecord(String(number) as StatementId, number, idsOf(letters), seenAt, SIZE, []);
  for (const [index, response] of Object.entries(responses)) {
    const [dealer, id] = [Number(index) as GuardianIndex, `${number}/${index}` as StatementId];
    if (response !== 'dealt') batch.lacking.set(dealer, new Set(idsOf(response)));
    else {
      batch.dealings.set(id, { id, dealer, root: '' });
      batch.dealt.addDealing(dealer, id);
    }
  }
  return batch;
}

/** Guardian 3 of three leaves. */
function progressAt(now: number, batches: BatchRecord[], reason = 'retirement', agreeing = [1, 2]) {
  const record = {
    batches: new Map(batches.map((batch) => [batch.id, batch])),
    membership: { size: SIZE, current: { guardians: guardians(1, 2, 3) } },
    proposal: { body: { reason }, successor: { guardians: guardians(1, 2, 4) } },
    standing: { agreeing },
    call: null,
  };
  const { open, retry, leftBehind } = dealingProgress(record as unknown as DealingFacts, now);
  return { open: open.map(({ number }) => number), retry: retry.map(({ manifestId }) => manifestId), leftBehind };
}

describe('dealingProgress', () => {
  const oneLacks = () => batchOf(1, 'ab', { 1: 'a', 2: 'dealt' });
  const WAITING = { open: [1], retry: [], leftBehind: [] };
  const GIVEN_UP = { open: [], retry: ['b'], leftBehind: [{ manifestId: 'a', lacking: [1], silent: [3] }] };

  it('retries every backup when guardians lack different ones', () => {
    const batch = batchOf(1, 'abc', { 1: 'a', 2: 'b', 3: 'dealt' });
    expect(progressAt(0, [batch])).toEqual({ open: [], retry: ['a', 'b', 'c'], leftBehind: [] });
  });

  it('adds up what guardians lack over all attempts', () => {
    const batches = [batchOf(1, 'ab', { 1: 'a', 2: 'b' }), batchOf(2, 'a', { 1: 'a', 3: 'a' })];
    expect(progressAt(0, batches).leftBehind).toEqual([{ manifestId: 'a', lacking: [1, 3], silent: [] }]);
  });

  it('waits ten minutes for a silent guardian', () => {
    expect(progressAt(10 * MINUTE - 1, [oneLacks()])).toEqual(WAITING);
    expect(progressAt(10 * MINUTE, [oneLacks()])).toEqual(GIVEN_UP);
  });

  it('does not wait for it again in a later batch', () => {
    const later = batchOf(2, 'c', { 1: 'c', 2: 'dealt' }, 10 * MINUTE);
    expect(progressAt(10 * MINUTE, [oneLacks(), later]).open).toEqual([]);
  });

  it('does not wait for a guardian that was declared lost, unless it has agreed or dealt', () => {
    expect(progressAt(0, [oneLacks()], 'loss')).toEqual(GIVEN_UP);
    expect(progressAt(0, [oneLacks()], 'loss', [1, 2, 3])).toEqual(WAITING);
    expect(progressAt(0, [oneLacks(), batchOf(2, 'c', { 3: 'dealt' })], 'loss').open).toEqual([1, 2]);
  });

  it('gives up on no guardian while there are fewer than q responses', () => {
    expect(progressAt(60 * MINUTE, [batchOf(1, 'ab', { 1: 'a' })], 'loss')).toEqual(WAITING);
  });

  it('takes a late dealing for a batch that was not replaced', () => {
    expect(progressAt(11 * MINUTE, [batchOf(1, 'ab', { 1: 'a', 2: 'dealt', 3: 'dealt' })])).toEqual(WAITING);
  });

  it('retries the rest of a replaced batch after a late dealing, instead of reopening it', () => {
    const batches = [batchOf(1, 'ab', { 1: 'a', 2: 'dealt', 3: 'dealt' }), batchOf(2, 'b', {}, 10 * MINUTE)];
    expect(progressAt(11 * MINUTE, batches)).toEqual({ open: [2], retry: ['a'], leftBehind: [] });
  });
});
