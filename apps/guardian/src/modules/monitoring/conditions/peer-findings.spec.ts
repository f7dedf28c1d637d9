import { describe, expect, it } from '@jest/globals';
import { FederationSize } from '@wardkeep/protocol/internal';
import { observePeers, type ProbedPeer } from './peer-findings.js';

const NAMES = ['Bruno', 'Chen', 'Dara', 'Emil'];
const DOWN = { problem: 'CONNECTION_FAILED' };

function observe([n, t, q]: readonly number[], changes: readonly Partial<ProbedPeer>[], isReady = true) {
  const healthy = { problem: null, clockDifferenceMs: 0, softwareVersion: '1.2.0' };
  const peers = Array.from({ length: n! - 1 }, (_, at) => ({
    index: at + 2,
    name: NAMES[at]!,
    contact: `555-010${String(at)}`,
    ...healthy,
    ...changes[at],
  }));
  return observePeers(FederationSize.of(n!, t!, q!), { isReady, softwareVersion: '1.2.0' }, peers);
}
const present = (...args: Parameters<typeof observe>): string[] =>
  Object.entries(observe(...args)).flatMap(([id, found]) => (found === null ? [] : id));

describe('conditions about peers', () => {
  it.each([
    [[5, 3, 3], 0, []],
    [[5, 3, 3], 1, ['peer-down']],
    [[5, 3, 3], 2, ['peer-down', 'enrolment-stopped', 'quorum-at-risk']],
    [[5, 3, 3], 3, ['peer-down', 'enrolment-stopped', 'quorum-lost', 'quorum-at-risk']],
    [[5, 3, 4], 2, ['peer-down', 'enrolment-stopped', 'quorum-lost', 'quorum-at-risk']],
    [[3, 2, 2], 1, ['peer-down', 'enrolment-stopped', 'quorum-at-risk']],
    [[4, 3, 3], 1, ['peer-down', 'enrolment-stopped', 'quorum-at-risk']],
    [[5, 3, 4], 1, ['peer-down', 'quorum-at-risk']],
    [[3, 3, 3], 0, []],
  ])('of %j with %i down are %j', (size, down, expected) => {
    const peers = Array.from({ length: down }, () => DOWN);
    expect(present(size, peers)).toEqual(expected);
  });

  it('name a guardian that is not ready, unless it only waits for a lost quorum', () => {
    const waiting = { problem: 'NOT_ACTING' };
    expect(observe([4, 3, 3], [waiting])['peer-down']?.detail).toBe(
      'Unavailable: Bruno (NOT_ACTING; contact: 555-0100).',
    );
    expect(observe([4, 3, 3], [waiting, DOWN, DOWN])['quorum-lost']).toMatchObject({ count: 1, guardians: [3, 4] });
  });

  it('do not count this node while it is not ready', () => {
    expect(present([3, 2, 2], [], false)).toEqual(['enrolment-stopped', 'quorum-at-risk']);
    expect(observe([3, 2, 2], [DOWN], false)['quorum-lost']).toMatchObject({ count: 1, guardians: [2] });
  });

  it.each([
    [30_000, []],
    [-30_001, ['clock-skew']],
    [60_001, ['peer-down', 'clock-skew']],
  ])('with a clock that differs by %i ms are %j', (clockDifferenceMs, expected) => {
    expect(present([5, 3, 3], [{ clockDifferenceMs }])).toEqual(expected);
  });

  it("ignore a silent peer's last clock", () => {
    expect(present([5, 3, 3], [{ ...DOWN, clockDifferenceMs: 45_000 }])).toEqual(['peer-down']);
  });

  it("keep a silent peer's last version, so that its restart does not end the skew", () => {
    expect(observe([5, 3, 3], [{ ...DOWN, softwareVersion: '1.0.0' }])['version-skew']).toMatchObject({
      detail: 'This node runs 1.2.0, unlike: Bruno (1.0.0 when last available).',
      guardians: [2],
    });
  });

  it('quote no free text as a version', () => {
    const { 'version-skew': found } = observe(
      [3, 2, 2],
      [{ softwareVersion: '1.3.0' }, { softwareVersion: 'Call me' }],
    );
    expect(found?.detail).toBe(
      'This node runs 1.2.0, unlike: Bruno (1.3.0), Chen (unknown version; must upgrade to 0.24.0 or later).',
    );
  });

  it('say who is below the version floor', () => {
    const { 'version-skew': found } = observe(
      [3, 2, 2],
      [{ softwareVersion: '0.20.0' }, { softwareVersion: '0.24.0' }],
    );
    expect(found?.detail).toBe(
      'This node runs 1.2.0, unlike: Bruno (0.20.0; must upgrade to 0.24.0 or later), Chen (0.24.0).',
    );
  });
});
