import { describe, expect, it } from '@jest/globals';
import * as fc from 'fast-check';
import { FederationSize, parseGuardianIndex } from '../membership/federation-size.js';
import { type HistoryReport, mergeReports } from './merge-reports.js';

const HOUR = 3_600_000;
const T = Date.UTC(2031, 0, 1);

describe('when reports of a 3-of-4 federation are merged', () => {
  const report = (index: number, receivedAt: number | null, more: Partial<HistoryReport> = {}): HistoryReport => ({
    index: parseGuardianIndex(index),
    isWitness: true,
    ownerKey: 'key',
    entries: receivedAt === null ? [] : [{ text: 'policy', shared: true, receivedAt, planKey: null }],
    ...more,
  });
  const merge = (...reports: HistoryReport[]) => mergeReports(reports, FederationSize.of(4, 3, 3), T);

  it('uses the q-th earliest time, so that one guardian cannot backdate or postdate a statement', () => {
    const honest = [report(1, 10), report(2, 20), report(3, 30)];
    expect(merge(...honest, report(4, 0)).entries).toMatchObject([{ isConfirmed: true, receivedAt: 20 }]);
    expect(merge(...honest, report(4, T + HOUR)).entries).toMatchObject([{ isConfirmed: true, receivedAt: 30 }]);
  });

  it.each([
    ['does not list it', report(3, null, { ownerKey: 'other' })],
    ['is a repeat', report(2, 5)],
    ['is not from a witness', report(3, 5, { isWitness: false })],
  ])('keeps a statement unconfirmed and dated now, with no owner key, when the q-th report %s', (_, last) => {
    expect(merge(report(1, 10), report(2, 20), last)).toMatchObject({
      ownerKey: null,
      entries: [{ text: 'policy', isConfirmed: false, receivedAt: T }],
    });
  });

  it('returns the owner key that q guardians report', () => {
    expect(merge(report(1, 1, { ownerKey: 'thief' }), report(2, 1), report(3, 1), report(4, 1)).ownerKey).toBe('key');
  });

  it('takes the q-th latest lower bound, so that one guardian cannot make an owner’s statement void', () => {
    const bounded = (index: number, notBefore: number, receivedAt: number) =>
      report(index, null, { entries: [{ text: 'policy', shared: true, receivedAt, notBefore, planKey: null }] });
    const early = [bounded(1, 10, 10), bounded(2, 10, 10)];
    expect(merge(...early, bounded(3, 5, 900), bounded(4, 800, 800)).entries).toMatchObject([
      { notBefore: 10, receivedAt: 800 },
    ]);
    expect(merge(...early, bounded(3, 10, 10), bounded(4, 0, 0)).entries).toMatchObject([
      { notBefore: 10, receivedAt: 10 },
    ]);
    expect(merge(...early).entries).toMatchObject([{ notBefore: 0, receivedAt: T, firstReportedAt: 10 }]);
  });

  it.each<[(number | null | undefined)[], object]>([
    [[null, null, null, 5], { status: 'live' }],
    [[null, null, 7, 5], { status: 'closed', closedAt: 7 }],
    [[T + HOUR, T + HOUR], { status: 'closed', closedAt: T }],
    [[null, null, 5], { status: 'disputed' }],
    [[null, null, undefined, undefined], { status: 'unknown' }],
  ])('reads the closing times %j of a claim as %j', (times, expected) => {
    expect(merge(...times.map((closedAt, at) => report(at + 1, null, { closedAt }))).claim).toEqual(expected);
  });

  it('gives the same times and status in any order of the reports', async () => {
    const time = fc.option(fc.nat(100));
    await fc.assert(
      fc.property(fc.array(fc.tuple(time, time), { maxLength: 4 }), (rows) => {
        const reports = rows.map(([receivedAt, closedAt], at) => report(at + 1, receivedAt, { closedAt }));
        const [one, other] = [reports, reports.toReversed()].map((each) => {
          const { entries, ...rest } = merge(...each);
          return { ...rest, entries: entries.map(({ from: _from, ...entry }) => entry) };
        });
        expect(one).toEqual(other);
      }),
    );
  });
});
