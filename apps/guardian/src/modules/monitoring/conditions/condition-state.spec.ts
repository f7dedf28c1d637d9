import { describe, expect, it } from '@jest/globals';
import { advance, type ConditionStates, finding, listChanged, type Observations } from './condition-state.js';

const MINUTE = 60_000;
const down = (...guardians: number[]): Observations => ({ 'peer-down': finding('down', { guardians }) });
const UP: Observations = { 'peer-down': null };

type Step = readonly [minute: number, seen: Observations, observer?: { process?: string; startedAt?: number }];

/** @returns Each change as `MINUTE EVENT`. */
function play(...steps: readonly Step[]): string[] {
  let states: ConditionStates = {};
  return steps.flatMap(([minute, seen, observer]) => {
    const next = advance(states, seen, { process: 'a', startedAt: -60 * MINUTE, now: minute * MINUTE, ...observer });
    states = next.states;
    return next.changes.map(({ event }) => `${String(minute)} ${event}`);
  });
}

describe('the hold-down of a condition', () => {
  it('raises it once, and clears it once', () => {
    const outage: Step[] = [0, 9.9, 10, 20].map((minute) => [minute, down(2)]);
    const healed: Step[] = [21, 25.9, 26, 40].map((minute) => [minute, UP]);
    expect(play(...outage, ...healed)).toEqual(['10 raised', '26 cleared']);
  });

  it('ignores a peer that restarts again and again', () => {
    expect(play([0, down(2)], [9, UP], [10, down(2)], [19, down(2)], [20, UP])).toEqual([]);
  });

  it('ignores peers that restart one after another', () => {
    expect(play([0, down(2)], [6, down(3)], [12, down(4)], [18, UP])).toEqual([]);
  });

  it('keeps counting when a second peer fails', () => {
    expect(play([0, down(2)], [6, down(2, 3)], [10, down(2, 3)])).toEqual(['10 raised']);
  });

  it('keeps it raised while its cause comes and goes', () => {
    expect(play([0, down(2)], [10, down(2)], [11, UP], [15, down(3)], [16, UP], [20, UP])).toEqual(['10 raised']);
  });

  it('changes nothing while the cause is unknown', () => {
    expect(play([0, down(2)], [30, {}], [31, down(2)], [90, {}], [99, {}])).toEqual(['31 raised']);
  });

  it('starts again when the node does', () => {
    const restarted = { startedAt: 600 * MINUTE };
    expect(play([0, down(2)], [601, down(2), restarted], [610, down(2), restarted])).toEqual(['610 raised']);
  });

  it('is not prolonged by a clock that is set back', () => {
    expect(play([9000, down(2)], [0, down(2)], [10, down(2)], [9000, UP], [20, UP], [25, UP])).toEqual([
      '10 raised',
      '25 cleared',
    ]);
  });
});

describe('the outage of a second guardian', () => {
  const first: Step[] = [
    [0, down(2)],
    [10, down(2)],
  ];
  const both = (...minutes: number[]): Step[] => minutes.map((minute) => [minute, down(2, 3)]);

  it('is announced once, after its own hold-down', () => {
    expect(play(...first, ...both(60, 69, 70, 90))).toEqual(['10 raised', '70 raised']);
  });

  it('is not announced if it is a restart, or the first alert named it', () => {
    expect(play(...first, ...both(60), [65, down(2)], ...both(71))).toEqual(['10 raised']);
    expect(play([0, down(2)], ...both(6, 10, 30))).toEqual(['10 raised']);
  });

  it('is announced again only if the guardian was back for five minutes', () => {
    expect(play(...both(0, 10), [20, down(2)], ...both(24, 40))).toEqual(['10 raised']);
    expect(play(...both(0, 10), [20, down(2)], [25, down(2)], ...both(30, 40))).toEqual(['10 raised', '40 raised']);
  });
});

describe('stored conditions', () => {
  const at = (minute: number) => ({ process: 'a', startedAt: 0, now: minute * MINUTE });

  it('of release 0.6 are not announced again', () => {
    const state = { finding: finding('down', { guardians: [2] }), since: 0, isRaised: true, goneAt: null, seenBy: {} };
    expect(advance({ 'peer-down': state }, down(2), at(60)).changes).toEqual([]);
  });

  it('of a single process are saved only when they change', () => {
    const seen = (count: number): Observations => ({ ...down(2), 'disk-space': finding('low', { count }) });
    const { states } = advance({}, seen(9), at(20));
    const after = (minute: number) => advance(states, seen(8), at(minute)).states;
    expect(listChanged(states, after(25), false)).toEqual([]);
    expect(listChanged(states, after(25), true)).toEqual(['disk-space', 'peer-down']);
    expect(listChanged(states, after(30), false)).toEqual(['disk-space', 'peer-down']);
  });
});

describe('when two processes disagree', () => {
  const [a, b] = [{ process: 'a' }, { process: 'b' }];
  const SEALED: Observations = { 'node-sealed': finding('sealed') };
  const OPEN: Observations = { 'node-sealed': null };
  const minutes = Array.from({ length: 20 }, (_, minute) => minute);

  it('keeps a condition until the process that sees it has stopped', () => {
    const split = minutes.flatMap((minute): Step[] => [
      [minute, SEALED, a],
      [minute + 0.5, OPEN, b],
    ]);
    expect(play(...split, [21, OPEN, b])).toEqual(['10 raised', '21 cleared']);
  });

  it('clears it only when neither sees it', () => {
    const both: Step[] = [
      [0, SEALED, a],
      [10, SEALED, a],
      [10.1, SEALED, b],
    ];
    expect(play(...both, [10.2, OPEN, b], [10.3, OPEN, a])).toEqual(['10 raised', '10.3 cleared']);
  });
});
