import { describe, expect, it } from '@jest/globals';
import type {
  BackupOverview,
  ClaimOverview,
  DeviceOverview,
  EnrolmentOverview,
  FederationView,
} from '@wardkeep/client/browser';
import { nextSteps } from './next-steps.js';

const claim = (claimId: string, openedAt: number, status?: 'right' | 'wrong'): ClaimOverview =>
  ({
    claimId,
    openedAt,
    words: ['one', 'two'],
    guesses: status === undefined ? [] : [{ attempt: 1, status }],
  }) as unknown as ClaimOverview;
const enrolment = (backupId: string, startedAt: number): EnrolmentOverview =>
  ({ backupId, startedAt, label: 'wallet' }) as unknown as EnrolmentOverview;
const overview = (given: Partial<DeviceOverview>): DeviceOverview => {
  return {
    federations: [],
    backups: [],
    enrolments: [],
    claims: [],
    joins: [],
    exposures: [],
    pendingActs: [],
    vetoes: [],
    ...given,
  };
};

describe('when the start page suggests next steps', () => {
  it('suggests nothing on a new device', () => {
    expect(nextSteps(overview({}), 0)).toEqual([]);
  });

  it('lists claims newest first, then unfinished enrolments', () => {
    const steps = nextSteps(overview({ claims: [claim('a', 1), claim('b', 2)], enrolments: [enrolment('c', 3)] }), 0);
    expect(steps.map(({ to }) => to)).toEqual(['/claims/b', '/claims/a', '/enrolments/c']);
  });

  it('lists an ended claim after everything in progress', () => {
    const ended = { ...claim('a', 3), status: 'rejected' as const };
    const steps = nextSteps(overview({ claims: [ended, claim('b', 2)], enrolments: [enrolment('c', 1)] }), 0);
    expect(steps.map(({ kind }) => kind)).toEqual(['claim', 'enrolment', 'rejected']);
  });

  it('suggests continuing a claim after a wrong guess, but not after the right one', () => {
    const steps = nextSteps(overview({ claims: [claim('a', 1, 'wrong'), claim('b', 2, 'right')] }), 0);
    expect(steps.map(({ to }) => to)).toEqual(['/claims/a']);
  });

  it('lists a partial recovery that has expired, until a later one is complete', () => {
    const partial: ClaimOverview = { ...claim('a', 1, 'right'), isPartlyRestored: true, status: 'expired' };
    expect(nextSteps(overview({ claims: [partial] }), 0)).toMatchObject([{ kind: 'expired', to: '/claims/a' }]);
    expect(nextSteps(overview({ claims: [partial, { ...claim('b', 2, 'right'), isFinished: true }] }), 0)).toEqual([]);
  });

  it('links heirs to their claims, even after they have opened an item', () => {
    const ofHeirs = { ...claim('a', 1, 'right'), sent: { heir: {} } } as unknown as ClaimOverview;
    const joins = [{ claimId: 'b', joinedAt: 2, words: ['three'] }] as unknown as DeviceOverview['joins'];
    const steps = nextSteps(overview({ claims: [ofHeirs], joins }), 0);
    expect(steps.map(({ kind, to }) => [kind, to])).toEqual([
      ['joined', '/heirs/joined/b'],
      ['heirs', '/heirs/a'],
    ]);
  });

  it('does not invite a beneficiary to continue a closed claim', () => {
    const closed = { ...claim('a', 3), status: 'vetoed', sent: { heir: {} } } as unknown as ClaimOverview;
    const steps = nextSteps(overview({ claims: [closed], enrolments: [enrolment('c', 1)] }), 0);
    expect(steps.map(({ kind }) => kind)).toEqual(['enrolment', 'heirsEnded']);
  });

  it('suggests a check-up after three months, if there is a backup that is not deleted', () => {
    const day = 86_400_000;
    const federations = [{ federationId: 'f', name: 'Valley', checkedAt: 5 * day }] as unknown as FederationView[];
    const of = (endsAt: number | null) =>
      [{ federationId: 'f', endsAt, heirs: null, heirsSince: null }] as unknown as BackupOverview[];
    const [step] = nextSteps(overview({ federations, backups: of(null) }), 95 * day);
    expect(step).toEqual({ kind: 'checkUp', to: '/backups', label: 'Valley', since: 5 * day });
    expect(nextSteps(overview({ federations, backups: of(null) }), 95 * day - 1)).toEqual([]);
    expect(nextSteps(overview({ federations, backups: of(1) }), 95 * day)).toEqual([]);
    expect(nextSteps(overview({ federations }), 95 * day)).toEqual([]);
  });

  it('suggests a review after half of the silence period', () => {
    const day = 86_400_000;
    const heirs = { unlock: 'phrase', silenceSeconds: (60 * day) / 1000 };
    const backup = { backupId: 'b', label: 'wallet', endsAt: null, signedAt: 0, heirs, heirsSince: null };
    const backups = [backup] as unknown as BackupOverview[];
    expect(nextSteps(overview({ backups }), 30 * day - 1)).toEqual([]);
    expect(nextSteps(overview({ backups }), 30 * day)).toEqual([
      { kind: 'review', to: '/backups/b/review', label: 'wallet', since: 0 },
    ]);
  });

  it('asks each person for one check-in', () => {
    const due = { endsAt: null, signedAt: 0, heirs: { silenceSeconds: 1 }, heirsSince: null };
    const backups = ['Ada', 'Ada', 'Bo'].map((label) => ({
      ...due,
      label,
      identity: { givenNames: label },
    })) as unknown as BackupOverview[];
    expect(nextSteps(overview({ backups }), 9000).map(({ label }) => label)).toEqual(['Ada', 'Bo']);
  });
});
