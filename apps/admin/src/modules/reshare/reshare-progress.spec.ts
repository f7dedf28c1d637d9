import { describe, expect, it } from '@jest/globals';
import type { ReshareView } from '@wardkeep/operator';
import { guardiansBefore, hasSay, isErased, isJoining, isWaitingFor, paceOf, progressOf } from './reshare-progress.js';

/** Guardian 4 of four leaves, and 5 joins. */
const viewOf = (changes: Partial<ReshareView>): ReshareView =>
  ({
    stage: 'proposed',
    successor: { guardians: [1, 2, 3, 5].map((index) => ({ index })) },
    leaving: [4],
    joining: [5],
    needed: 3,
    agreeing: [1],
    joined: [1],
    erased: [],
    active: [],
    dealt: 0,
    backups: 0,
    dispute: null,
    settlements: [],
    question: null,
    ...changes,
  }) as unknown as ReshareView;

describe('when a reshare is in progress', () => {
  it('waits for all successor guardians, and for leaving ones only if the quorum needs them', () => {
    expect(guardiansBefore(viewOf({}))).toEqual([1, 2, 3, 4]);
    expect(progressOf(viewOf({}), 'proposed')).toEqual({ count: 1, all: 4, missing: [2, 3, 5] });
    expect(progressOf(viewOf({ needed: 4 }), 'proposed')).toEqual({ count: 1, all: 5, missing: [2, 3, 5, 4] });
  });

  it('counts unbatched backups, and waits for new guardians to activate and old ones to erase', () => {
    expect(progressOf(viewOf({ dealt: 10, backups: 40 }), 'dealing', 100)).toMatchObject({ count: 10, all: 100 });
    expect(progressOf(viewOf({ active: [1, 5] }), 'moving').missing).toEqual([2, 3]);
    expect(progressOf(viewOf({ erased: [1, 5] }), 'done').missing).toEqual([2, 3, 4]);
  });

  it('treats a new guardian as joining until it is in the current config', () => {
    const statusOf = (isGuardian: boolean) => ({ self: 5, config: { guardians: [{ self: isGuardian }] } }) as never;
    const joins = ([stage, isGuardian]: [ReshareView['stage'], boolean]): boolean =>
      isJoining(viewOf({ stage }), statusOf(isGuardian));
    expect(joins(['dealing', false])).toBe(true);
    expect(joins(['moving', true])).toBe(false);
    expect(joins(['aborted', false])).toBe(false);
    expect(isJoining(viewOf({ stage: 'dealing', joining: [6] }), statusOf(false))).toBe(false);
    expect([hasSay(viewOf({}), statusOf(false)), hasSay(viewOf({ leaving: [5] }), statusOf(false))]).toEqual([
      false,
      true,
    ]);
  });

  it('waits for a guardian that has yet to agree, consent or settle a dispute', () => {
    expect(isWaitingFor(viewOf({}), 1)).toBe(true);
    expect(isWaitingFor(viewOf({ isAgreed: true }), 1)).toBe(false);
    expect(isWaitingFor(viewOf({ isAgreed: true, question: { missing: [2], leftBehind: 0 } }), 1)).toBe(true);
    const disputed = viewOf({ dispute: [], settlements: [{ index: 2, words: null }] });
    expect([1, 2].map((index) => isWaitingFor(disputed, index))).toEqual([true, false]);
  });

  it('counts as erased once every old guardian has destroyed its old keys', () => {
    expect(isErased(viewOf({ stage: 'done', erased: [1, 2, 3] }))).toBe(false);
    expect(isErased(viewOf({ stage: 'done', erased: [1, 2, 3, 4] }))).toBe(true);
  });

  it('estimates the dealing rate and remaining time only while dealing is under way', () => {
    expect(paceOf({ agreedAt: 0, dealt: 100 }, 1000, 60_000)).toEqual({ perMinute: 100, leftMs: 9 * 60_000 });
    expect(paceOf({ agreedAt: 0, dealt: 0 }, 1000, 60_000)).toBeNull();
    expect(paceOf({ agreedAt: null, dealt: 5 }, 1000, 60_000)).toBeNull();
    expect(paceOf({ agreedAt: 0, dealt: 1000 }, 1000, 60_000)).toBeNull();
  });
});
