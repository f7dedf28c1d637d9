import { describe, expect, it } from '@jest/globals';
import { looserForHeirs, policiesForHeirs } from './conditions/heirs-terms.js';
import { Story, willFor, type Unsigned } from './story.fixture.js';

describe('a change of conditions', () => {
  it('is no policy of the item while its renewal is uncommitted', () => {
    const story = new Story().enrol('a').stage('a', willFor('stranger')).wait(45);
    expect(story.heirs().outlook()).toEqual({ a1: 75 });
  });

  it('lowers the approvals of a recovery only after a week', () => {
    const story = new Story().enrol('a', 'phone', { recovery: { approvals: 4 } }).change('a', { recovery: {} });
    expect(story.wait(6).claim().approve().outlook()).toEqual({ a1: 'NOT_APPROVED' });
    expect(story.wait(1).claim().approve().outlook()).toEqual({ a1: 8 });
  });

  it('leaves the recovery path open to heirs if no policy excludes them', () => {
    const story = new Story().enrol('a', 'phone', { recovery: {} });
    const claim = story.heirs();
    story.wait(1).change('a', { recovery: {} });
    expect(claim.outlook()).toEqual({ a1: 60 });
  });

  it('asks for no executor, and allows a stand-in, if every policy does', () => {
    const story = new Story().enrol('a', 'phone', willFor('', { executors: [], standIn: true }));
    const claim = story.heirs();
    story.wait(1).renew('a');
    expect(claim.version('a2').terms).toMatchObject({ asksNamed: false, standIn: true });
  });

  it('allows a stand-in if the renewal that adds heirs does', () => {
    const story = new Story().enrol('a', 'phone', { recovery: {} }).renew('a', willFor('notary', { standIn: true }));
    expect(story.heirs().version('a2').terms?.standIn).toBe(true);
  });

  const will = { paths: willFor(), plan: { content: 'contacts' } };
  const plain = { ...will, paths: { recovery: {} } };
  it.each([
    ['repeats a will', 10, [2], will, will],
    ['repeats a will', 11, [1, 2], will, will],
    ['repeats a backup', 10, [2], plain, plain],
    ['removes the plan', 10, [1, 2], will, { ...will, plan: null }],
    ['removes the heirs', 10, [1, 2], will, plain],
    ['adds heirs', 10, [1, 2], plain, will],
  ])('that %s at time %i leaves a claim of time 10 the policies %j', (_, receivedAt, numbers, first, second) => {
    const policies: Unsigned[] = [
      { body: { ...first, number: 1 }, receivedAt: 0 },
      { body: { ...second, number: 2 }, receivedAt },
    ];
    expect(policiesForHeirs(policies, 10).map(({ body }) => body.number)).toEqual(numbers);
  });

  const [ada, bo] = [{ digest: 'ada' }, { digest: 'bo' }];
  it.each<[string, string[], object[], object[]]>([
    ['still names nobody', [], [], []],
    ['names the first executor', [], [], [ada]],
    ['lets one executor vote as a guardian', ['executors'], [ada, { ...bo, guardianIndex: 2 }], [ada, bo]],
  ])('that %s loosens %j', (_, fields, before, after) => {
    const naming = (executors: object[]): Unsigned => willFor('', { executors }).inheritance;
    expect(looserForHeirs(naming(after), naming(before))).toEqual(fields);
  });
});

describe('the conditions of a will', () => {
  it('bar executors from voting while exactly q other guardians remain', () => {
    const executors = [
      { digest: 'notary', guardianIndex: 1 },
      { digest: 'niece', guardianIndex: 2 },
    ];
    const claim = new Story().enrol('a', 'phone', willFor('', { executors })).heirs();
    expect(claim.outlook()).toEqual({ a1: 'NOT_MATCHED' });
    expect(claim.approve([4, 5]).match([4, 5]).outlook()).toEqual({ a1: 30 });
  });

  it('need q guardians to identify the claimant as the same executor', () => {
    const story = new Story().enrol(
      'a',
      'phone',
      willFor('', { executors: [{ digest: 'notary' }, { digest: 'niece' }] }),
    );
    expect(story.heirs().match([3], ['a'], 'niece').outlook()).toEqual({ a1: 'EXECUTOR_NOT_NAMED' });
  });

  it('double the wait of a claimant with a court order, even if the named executor joins', () => {
    const claim = new Story().enrol('a', 'phone', willFor('notary', { standIn: true })).heirs();
    for (const { body } of claim.matches) {
      body.seen = ['death', 'identity', 'court-order'].map((kind) => ({ kind }));
      body.backups[0].persons = [
        { personId: claim.claimId, executorDigest: null },
        { personId: 'join', executorDigest: 'notary' },
      ];
    }
    expect(claim.outlook()).toEqual({ a1: 60 });
  });

  it.each([
    [{ approvals: 4 }, 'NOT_MATCHED', { approvals: 3, approvalsNeeded: 4 }],
    [{ papers: ['will'] }, 'EVIDENCE_MISSING', { approvals: 0, approvalsNeeded: 3 }],
    [{ together: 2 }, 'JOINS_TOO_FEW', { joined: 1, together: 2 }],
    [{ notBefore: 2e12 }, 'DELAY_NOT_OVER', { at: 2e12 }],
  ])('tell the heir what %j still needs', (asked, code, details) => {
    const { state } = new Story().enrol('a', 'phone', willFor('notary', asked)).heirs().version('a1');
    expect(state).toMatchObject({ status: 'waiting', heirs: { refusal: { code, details } } });
  });
});
