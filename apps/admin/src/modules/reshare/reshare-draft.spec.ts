import { describe, expect, it } from '@jest/globals';
import type { ConfigView } from '@wardkeep/operator';
import type { TakenCard } from '../federation/card-draft.js';
import { changesOf, type ReshareDraft, requestOf, usualThresholds } from './reshare-draft.js';

const configOf = (count: number, recoverThreshold: number, approvalThreshold: number): ConfigView => {
  const guardians = Array.from({ length: count }, (_, at) => ({ index: at + 1, name: `G${String(at + 1)}` }));
  return { guardians, recoverThreshold, approvalThreshold } as unknown as ConfigView;
};
const CARD = { text: 'a card', bundle: { card: { body: { name: 'New' } } } } as unknown as TakenCard;
const DRAFT: ReshareDraft = { reason: 'loss', leaving: ['2'], recoverThreshold: null, approvalThreshold: null };

describe('when a reshare is drafted', () => {
  it('keeps the thresholds for the same size, and otherwise suggests a majority with the same gap', () => {
    const usual = (count: number): readonly number[] => Object.values(usualThresholds(configOf(5, 3, 4), count));
    expect([5, 7, 4, 3].map(usual)).toEqual([
      [3, 4],
      [4, 5],
      [3, 3],
      [2, 2],
    ]);
  });

  it('lists who joins, leaves and stays, and builds the request from that', () => {
    const changes = changesOf(DRAFT, configOf(4, 3, 3), [CARD]);
    expect(changes).toMatchObject({ joins: ['New'], leaves: ['G2'], stays: ['G1', 'G3', 'G4'] });
    expect(changes.size?.toString()).toBe('3-of-4');
    const request = { reason: 'loss', leaving: [2], joining: ['a card'], recoverThreshold: 3, approvalThreshold: 3 };
    expect(requestOf(DRAFT, changes, [CARD])).toEqual(request);
  });

  it('has no federation size for an invalid threshold or too few guardians', () => {
    const sizes = [{ recoverThreshold: 2 }, { approvalThreshold: '' }, { leaving: ['1', '2'] }].map(
      (typed) => changesOf({ ...DRAFT, ...typed }, configOf(4, 3, 3), []).size,
    );
    expect(sizes).toEqual([expect.anything(), null, null]);
  });
});
