import { describe, expect, it } from '@jest/globals';
import type { FederationView } from './federation-view.js';
import { listTasks } from './tasks.js';
import type { BackupOverview, ClaimOverview, DeviceOverview, EnrolmentOverview } from './views.js';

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

describe('when a device lists its tasks', () => {
  it('suggests nothing on a new device', () => {
    expect(listTasks(overview({}), 0)).toEqual([]);
  });

  it('lists claims newest first, then unfinished enrolments', () => {
    const steps = listTasks(overview({ claims: [claim('a', 1), claim('b', 2)], enrolments: [enrolment('c', 3)] }), 0);
    expect(steps.map(({ id }) => id)).toEqual(['b', 'a', 'c']);
  });

  it('lists an ended claim after everything in progress', () => {
    const ended = { ...claim('a', 3), status: 'rejected' as const };
    const steps = listTasks(overview({ claims: [ended, claim('b', 2)], enrolments: [enrolment('c', 1)] }), 0);
    expect(steps.map(({ kind }) => kind)).toEqual(['claim', 'enrolment', 'rejected']);
  });

  it('suggests continuing a claim after a wrong guess, but not after the right one', () => {
    const steps = listTasks(overview({ claims: [claim('a', 1, 'wrong'), claim('b', 2, 'right')] }), 0);
    expect(steps.map(({ id }) => id)).toEqual(['a']);
  });

  it('lists a partial recovery that has expired, until a later one is complete', () => {
    const partial: ClaimOverview = { ...claim('a', 1, 'right'), isPartlyRestored: true, status: 'expired' };
    expect(listTasks(overview({ claims: [partial] }), 0)).toMatchObject([{ kind: 'expired', id: 'a' }]);
    expect(listTasks(overview({ claims: [partial, { ...claim('b', 2, 'right'), isFinished: true }] }), 0)).toEqual([]);
  });

  it('asks nothing for a recovery that could only bring a deleted item, and forgets it once it has expired', () => {
    const partial: ClaimOverview = { ...claim('a', 1, 'right'), isPartlyRestored: true };
    const restored: ClaimOverview = { ...claim('b', 2, 'right'), isPartlyRestored: true, isRestored: true };
    expect(listTasks(overview({ claims: [partial, restored] }), 0)).toMatchObject([{ kind: 'restored', id: 'b' }]);
    expect(listTasks(overview({ claims: [{ ...restored, status: 'expired' }] }), 0)).toEqual([]);
  });

  it('links heirs to their claims, even after they have opened an item', () => {
    const ofHeirs = { ...claim('a', 1, 'right'), sent: { heir: {} } } as unknown as ClaimOverview;
    const joins = [{ claimId: 'b', joinedAt: 2, words: ['three'] }] as unknown as DeviceOverview['joins'];
    const steps = listTasks(overview({ claims: [ofHeirs], joins }), 0);
    expect(steps.map(({ kind, id }) => [kind, id])).toEqual([
      ['joined', 'b'],
      ['heirs', 'a'],
    ]);
  });

  it('does not invite a beneficiary to continue a closed claim', () => {
    const closed = { ...claim('a', 3), status: 'vetoed', sent: { heir: {} } } as unknown as ClaimOverview;
    const steps = listTasks(overview({ claims: [closed], enrolments: [enrolment('c', 1)] }), 0);
    expect(steps.map(({ kind }) => kind)).toEqual(['enrolment', 'heirsEnded']);
  });

  it('suggests a check-up after three months, if there is a backup that is not deleted', () => {
    const day = 86_400_000;
    const federations = [{ federationId: 'f', name: 'Valley', checkedAt: 5 * day }] as unknown as FederationView[];
    const of = (endsAt: number | null) =>
      [{ federationId: 'f', endsAt, heirs: null, heirsSince: null }] as unknown as BackupOverview[];
    const [step] = listTasks(overview({ federations, backups: of(null) }), 95 * day);
    expect(step).toEqual({ kind: 'checkUp', id: 'f', label: 'Valley', since: 5 * day });
    expect(listTasks(overview({ federations, backups: of(null) }), 95 * day - 1)).toEqual([]);
    expect(listTasks(overview({ federations, backups: of(1) }), 95 * day)).toEqual([]);
    expect(listTasks(overview({ federations }), 95 * day)).toEqual([]);
  });

  it('suggests a review after half of the silence period', () => {
    const day = 86_400_000;
    const heirs = { unlock: 'phrase', silenceSeconds: (60 * day) / 1000 };
    const backup = { backupId: 'b', label: 'wallet', endsAt: null, signedAt: 0, heirs, heirsSince: null };
    const backups = [backup] as unknown as BackupOverview[];
    expect(listTasks(overview({ backups }), 30 * day - 1)).toEqual([]);
    expect(listTasks(overview({ backups }), 30 * day)).toEqual([
      { kind: 'review', id: 'b', label: 'wallet', since: 0 },
    ]);
  });

  it('asks each person for one check-in', () => {
    const due = { endsAt: null, signedAt: 0, heirs: { silenceSeconds: 1 }, heirsSince: null };
    const backups = ['Ada', 'Ada', 'Bo'].map((label) => ({
      ...due,
      label,
      identity: { givenNames: label },
    })) as unknown as BackupOverview[];
    expect(listTasks(overview({ backups }), 9000).map(({ label }) => label)).toEqual(['Ada', 'Bo']);
  });
});

describe('when the app has a home since time 100', () => {
  const HOME = 'https://app.example';
  const federation = { federationId: 'f', joinedAt: 200, checkedAt: 300, home: { url: HOME }, homeSignedAt: 100 };
  const backup = { federationId: 'f', committedAt: 200, signedAt: 300, endsAt: null, heirs: null, isWill: false };
  const heirs = { silenceSeconds: 0 };

  it.each([
    ['a backup made since', {}, {}, []],
    ['an earlier backup', {}, { committedAt: 50 }, ['kit']],
    ['an earlier backup that was renewed since', { joinedAt: 50 }, {}, ['kit']],
    ['an earlier backup with heirs', { joinedAt: 50 }, { heirs }, ['kit', 'letters']],
    ['an earlier will', { joinedAt: 50 }, { heirs, isWill: true }, ['letters']],
    ['a deleted backup', { joinedAt: 50 }, { endsAt: 400 }, []],
    ['a new kit and old letters', { joinedAt: 50, printedHomes: { kit: HOME } }, { heirs }, ['letters']],
    ['a kit that names a former home', { joinedAt: 50, printedHomes: { kit: 'https://old.example' } }, {}, ['kit']],
    ['a federation without one', { joinedAt: 50, home: undefined, homeSignedAt: undefined }, {}, []],
  ])('asks for the right papers for %s', (_, ofFederation, ofBackup, kinds) => {
    const federations = [{ ...federation, ...ofFederation } as unknown as FederationView];
    const backups = [{ ...backup, ...ofBackup } as unknown as BackupOverview];
    expect(listTasks(overview({ federations, backups }), 300).map(({ kind }) => kind)).toEqual(kinds);
  });
});
