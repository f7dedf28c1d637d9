import { describe, expect, it } from '@jest/globals';
import { FederationSize } from '@wardkeep/protocol/internal';
import { observePeers, type ProbedPeer } from './peer-findings.js';

const DOWN = { problem: 'CONNECTION_FAILED' };

function observe([n, t, q]: readonly number[], changes: readonly Partial<ProbedPeer>[], isReady = true) {
  const healthy = { problem: null, clockDifferenceMs: 0, softwareVersion: '1.2.0' };
  const peers = Array.from({ length: n! - 1 }, (_, at) => ({ index: at + 2, ...healthy, ...changes[at] }));
  return observePeers(FederationSize.of(n!, t!, q!), { isReady, softwareVersion: '1.2.0' }, peers);
}
const present = (...args: Parameters<typeof observe>): string[] =>
  Object.entries(observe(...args)).flatMap(([id, found]) => (found === null ? [] : id));

describe('conditions about peers', () => {
  it.each([
    [[5, 3, 3], 0, []],
    [[5, 3, 3], 1, ['peer-down']],
    [[5, 3, 3], 2, ['peer-down', 'quorum-at-risk']],
    [[5, 3, 3], 3, ['peer-down', 'quorum-lost', 'quorum-at-risk']],
    [[5, 3, 4], 2, ['peer-down', 'quorum-lost', 'quorum-at-risk']],
    [[3, 3, 3], 0, []],
  ])('of %j with %i down are %j', (size, down, expected) => {
    const peers = Array.from({ length: down }, () => DOWN);
    expect(present(size, peers)).toEqual(expected);
  });

  it('do not count this node while it is not ready', () => {
    expect(present([3, 2, 2], [], false)).toEqual(['quorum-at-risk']);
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
      detail: 'This node runs 1.2.0, unlike: guardian 2 (1.0.0 when last available).',
      guardians: [2],
    });
  });

  it('quote no free text from a peer', () => {
    const { 'version-skew': found } = observe(
      [3, 2, 2],
      [{ softwareVersion: '1.3.0' }, { softwareVersion: 'Call me' }],
    );
    expect(found?.detail).toBe('This node runs 1.2.0, unlike: guardian 2 (1.3.0), guardian 3 (unknown version).');
  });
});
