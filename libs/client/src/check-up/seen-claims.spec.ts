import { describe, expect, it } from '@jest/globals';
import type { CheckUpResult } from '../owner/health/result.js';
import type { DeviceOverview } from '../device/views.js';
import { encodeBase64url } from '@wardkeep/crypto/internal';
import { finishedElsewhere, liveClaims } from './seen-claims.js';

const id = (byte: number): string => encodeBase64url(new Uint8Array(32).fill(byte));
const report = (status: string, approvals: number) => {
  return { status, approvals, openedAt: 5, releasableAt: null };
};
const SIZE = { recoverThreshold: 2 };
const seen = (byte: number, ...reports: object[]): CheckUpResult['claims'][number] =>
  ({
    claimId: id(byte),
    backupId: 'b',
    reports: new Map(reports.map((each, at) => [at + 1, each])),
  }) as unknown as CheckUpResult['claims'][number];

const opened = (byte: number, ...guesses: string[]): DeviceOverview['claims'][number] =>
  ({
    claimId: id(byte),
    guesses: guesses.map((status) => ({ status })),
  }) as unknown as DeviceOverview['claims'][number];

describe('when a check-up reports claims', () => {
  it('lists those that may still be released, with the highest reported approval count', () => {
    const claims = liveClaims(
      [seen(1, report('waiting', 1), report('releasable', 3)), seen(2, report('vetoed', 3))],
      [],
      SIZE,
    );
    expect(claims.map(({ claimId, approvals }) => [claimId, approvals])).toEqual([[id(1), 3]]);
    expect(claims[0]?.words).toHaveLength(6);
  });

  it('calls the date moving only if the earliest one is', () => {
    const fixed = { ...report('waiting', 2), releasableAt: 20 };
    const movingAt = (releasableAt: number) => seen(1, fixed, { ...fixed, releasableAt, isDateMoving: true });
    expect([10, 30].map((at) => liveClaims([movingAt(at)], [], SIZE)[0]?.isDateMoving)).toEqual([true, undefined]);
  });

  it("lists other people's claims before this device's own", () => {
    const claims = liveClaims([seen(1, report('waiting', 0)), seen(2, report('waiting', 0))], [opened(1)], SIZE);
    expect(claims.map(({ isOwn }) => isOwn)).toEqual([false, true]);
  });

  it('hides a claim that this device has recovered, even if a guardian still reports it approved', () => {
    const reports = [report('released', 2), report('approved', 2)];
    expect(liveClaims([seen(1, ...reports)], [opened(1, 'wrong', 'right')], SIZE)).toEqual([]);
    expect(liveClaims([seen(1, ...reports)], [opened(1, 'wrong')], SIZE)).toHaveLength(1);
  });

  it("offers no veto for a released backup, but reports someone else's recovery", () => {
    const reports = [report('released', 2), report('released', 2), report('releasable', 2)];
    const claim = seen(1, ...reports);
    expect(liveClaims([{ ...claim, kind: 'inheritance' }], [], SIZE)).toEqual([]);
    const recovery = [{ ...claim, kind: 'recovery' as const }];
    expect(liveClaims(recovery, [], SIZE)).toEqual([]);
    const device = (...claims: DeviceOverview['claims']) => ({ claims }) as unknown as DeviceOverview;
    expect(finishedElsewhere(recovery, device(), SIZE)).toEqual(recovery);
    expect(finishedElsewhere(recovery, device(opened(1, 'right')), SIZE)).toEqual([]);
  });

  it.each(['released', 'expired', 'waiting'])(
    "offers a veto by the date of a former device's item, if this one is %s",
    (status) => {
      const given = { ...report(status, 2), releasableAt: 9, otherItem: { status: 'waiting', releasableAt: 7 } };
      const claims = [seen(1, given, given)];
      expect(liveClaims(claims, [], SIZE)).toMatchObject([{ backupIds: ['b'], hasOtherItem: true, releasableAt: 7 }]);
      expect(liveClaims(claims, [opened(1, 'right')], SIZE)).toEqual([]);
    },
  );

  it('offers one veto for all waiting backups of a claim that has opened another', () => {
    const waiting = (backupId: string, releasableAt: number) => ({
      ...seen(1, { ...report('waiting', 2), releasableAt }),
      backupId,
    });
    const claims = [seen(1, report('released', 2), report('released', 2)), waiting('c', 9), waiting('d', 7)];
    expect(liveClaims(claims, [], SIZE)).toMatchObject([{ backupIds: ['c', 'd'], hasOpened: true, releasableAt: 7 }]);
  });
});
