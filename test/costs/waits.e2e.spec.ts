// @tier full
import { beforeAll, describe, expect, it } from '@jest/globals';
import { type Measured, play, TIMEOUT_MS } from './play.js';

const healthy = (count: number): string[] => Array<string>(count).fill('healthy');

describe('when one of five guardians hangs, or is always late', () => {
  let found: Measured<'waits'>;
  beforeAll(() => {
    found = play('waits');
  }, TIMEOUT_MS);

  it('ends every operation within three seconds of virtual time', () => {
    expect(found.waits.length).toBeGreaterThan(90);
    expect(found.waits.filter(({ ms }) => ms > 3000)).toEqual([]);
  });

  it('leaves no request open, so that a process can exit', () => {
    expect(found.waits.filter(({ open }) => open > 0)).toEqual([]);
  });

  it('calls him neither healthy nor unreachable before he has responded or timed out', () => {
    expect(found.seen).toMatchObject({
      hanging: ['slow', ...healthy(4)],
      hangingFully: ['unreachable', ...healthy(4)],
      lateFully: healthy(5),
    });
  });

  it('waits for a slow guardian who is needed, and for all on a slow line', () => {
    expect(found.seen).toMatchObject({ needed: ['slow', 'slow', ...healthy(3)], allSlow: healthy(5) });
    expect(found.missing.slowLine).toEqual([]);
  });

  it('reports that he lacks a new share, which he gets later', () => {
    expect(found).toMatchObject({ missing: { without: [1] }, afterwards: healthy(5) });
  });

  it("does not hold up a wallet's notices for an enrolment that waits for him", () => {
    expect(found.waiting.ms).toBeLessThanOrEqual(3000);
    expect(found.waiting.notices.slice(0, 2)).toMatchObject([
      { type: 'pending', isWaiting: true },
      { type: 'unhealthy', healthy: 4, slow: 1, isRecoverable: true },
    ]);
    expect(found.finished).toEqual([]);
  });

  it('shows a claim that he was among the first to approve', () => {
    expect(found.claimCount).toBe(1);
  });
});

describe('when the renewal after a recovery needs a guardian who hangs', () => {
  let found: Measured<'slow-renewal'>;
  beforeAll(() => {
    found = play('slow-renewal');
  }, TIMEOUT_MS);

  it('returns all her wallets within three seconds', () => {
    expect(found.hanging.map(({ missing, ms }) => [missing, ms <= 3000])).toEqual([
      [0, true],
      [0, true],
    ]);
  });

  it('calls the renewal pending, and the backup not outdated', () => {
    for (const { meanwhile } of found.hanging) {
      expect(meanwhile).toContain('pending');
      expect(meanwhile).not.toContain('outdated');
    }
  });

  it('finishes it unasked once he responds, even late', () => {
    for (const each of found.hanging) expect(each).toMatchObject({ afterwards: [], versions: [2] });
  });

  it('waits for a guardian who is late only with his receipt', () => {
    expect(found.lateVersions).toEqual([2]);
  });
});
