import { describe, expect, it } from '@jest/globals';
import { guardianMark, heirsStatus, isClaimants, type HeirsReport } from './claim-status.js';

const NOW = 100;
const responding = (...outcomes: string[]) => outcomes.map((outcome, at) => ({ index: at + 1, outcome }));
const report = (change: object = {}): HeirsReport =>
  ({
    status: 'open',
    approvals: [],
    rejections: [],
    approvalsNeeded: 2,
    heirs: [],
    backups: [],
    guardians: responding('ok', 'ok', 'ok'),
    evidence: { admittedBy: [] },
    ...change,
  }) as unknown as HeirsReport;
/** Each item is given as its unmet condition and date. Its id is its position. */
const approved = (items: readonly (readonly [string | null, number?])[], change: object = {}): HeirsReport => {
  const heirs = items.map(([missing, at = null], place) => ({
    backupId: String(place),
    committedAt: place,
    missing,
    at,
  }));
  return report({ status: 'approved', approvals: [1, 2], heirs, ...change });
};
const JOINED = { backups: undefined, evidence: undefined };

function stageAndConditions(given: HeirsReport | undefined): string[] {
  const { stage, items } = heirsStatus(given, NOW);
  return [stage, ...items.map(({ condition }) => condition)];
}

describe('when a claim is not approved yet', () => {
  it('has an unknown stage before the guardians have responded', () => {
    expect(heirsStatus(undefined, NOW)).toEqual({ stage: 'unknown', items: [], isLive: true });
  });

  it('asks for a first call only until a guardian has admitted the claim', () => {
    expect(stageAndConditions(report())).toEqual(['talk']);
    expect(stageAndConditions(report({ evidence: { admittedBy: [1] }, approvals: [1] }))).toEqual(['votes']);
    expect(stageAndConditions(report(JOINED))).toEqual(['votes']);
  });
});

describe('when a claim is approved', () => {
  it('says that a backup awaits its match, unless another item has more to say', () => {
    expect(stageAndConditions(approved([], { hasUnmatched: true }))).toEqual(['unmatched']);
    expect(stageAndConditions(approved([['DELAY_NOT_OVER', 200]], { hasUnmatched: true }))[0]).toBe('waiting');
  });

  it.each([
    ['NOT_MATCHED', 'confirming'],
    ['EVIDENCE_MISSING', 'missing'],
    ['DEATH_UNCHECKED', 'missing'],
    ['JOINS_TOO_FEW', 'missing'],
    ['EXECUTOR_NOT_NAMED', 'not-named'],
    ['DELAY_NOT_OVER', 'waiting'],
    ['OWNER_NOT_SILENT', 'waiting'],
    ['HELD', 'waiting'],
    ['CLAIM_VETOED', 'vetoed'],
    ['CLAIM_EXPIRED', 'expired'],
  ])('turns %s into the stage %s', (...[code, stage]) => {
    expect(stageAndConditions(approved([[code, 200]]))).toEqual([stage, code]);
  });

  it('has a general text for the condition of a newer node', () => {
    expect(stageAndConditions(approved([['SOMETHING_NEW']]))).toEqual(['missing', 'OTHER']);
  });

  it('names no date that is unknown or past', () => {
    expect(stageAndConditions(approved([['HELD']]))).toEqual(['waiting', 'DATE_UNKNOWN']);
    expect(stageAndConditions(approved([['DELAY_NOT_OVER', NOW]]))).toEqual(['waiting', 'ALMOST_READY']);
  });

  it('calls an item neither missing nor ready while only some guardians would release it', () => {
    const backups = [{ backupId: '0', status: 'waiting' }];
    expect(stageAndConditions(approved([[null]], { backups }))).toEqual(['waiting', 'ALMOST_READY']);
  });

  it('does not say to wait while another item needs action', () => {
    expect(stageAndConditions(approved([['DELAY_NOT_OVER', 200], ['JOINS_TOO_FEW']]))[0]).toBe('missing');
  });

  it('is not held up by a backup that may be a namesake’s', () => {
    expect(stageAndConditions(approved([['NOT_MATCHED'], ['DELAY_NOT_OVER', 200]]))[0]).toBe('waiting');
  });

  it.each([
    [[], 'not-named'],
    [['NOT_MATCHED'], 'confirming'],
    [['CLAIM_VETOED'], 'vetoed'],
  ])('with an item that guardians have declined and %j is %s', (...[others, stage]) => {
    const given = approved(others.map((code) => [code]));
    const declined = { backupId: 'declined', committedAt: 9, missing: 'NOT_MATCHED', at: null, isDeclined: true };
    expect(heirsStatus({ ...given, heirs: [...given.heirs!, declined as never] }, NOW).stage).toBe(stage);
  });

  it('numbers the claimant’s items without gaps, and counts any that can be opened or claimed later as his', () => {
    const backups = [{ backupId: '3', status: 'releasable' }];
    const given = approved([['NOT_MATCHED'], ['HELD', 200], ['EXECUTOR_NOT_NAMED'], ['NOT_MATCHED']], { backups });
    expect(heirsStatus(given, NOW).items.filter(isClaimants)).toMatchObject([
      { backupId: '1', number: 1 },
      { backupId: '3', number: 2 },
    ]);
    expect(isClaimants({ condition: 'NOT_MATCHED', claimAgainAt: 200 })).toBe(true);
  });

  it('offers the ready items, and still lists the others', () => {
    const backups = [
      { backupId: '1', status: 'released' },
      { backupId: 'unlisted', status: 'releasable', committedAt: 9 },
    ];
    const given = approved([['CLAIM_VETOED'], [null]], { backups });
    expect(stageAndConditions(given)).toEqual(['open', 'CLAIM_VETOED', 'READY', 'READY']);
    expect(heirsStatus(given, NOW).items.map(({ versions }) => versions.length)).toEqual([0, 1, 1]);
  });

  it('tells a joined beneficiary that the wait is over', () => {
    expect(stageAndConditions(approved([[null]], JOINED))).toEqual(['open', 'READY']);
  });

  it('says that nothing was found only if enough guardians respond', () => {
    expect(stageAndConditions(approved([]))).toEqual(['nothing-found']);
    expect(stageAndConditions(approved([], { guardians: responding('ok', 'unreachable', 'unreachable') }))).toEqual([
      'unknown',
    ]);
  });
});

describe('when a claim has ended', () => {
  it.each(['rejected', 'withdrawn', 'expired', 'vetoed'])('lists no waiting item once it is %s', (...[status]) => {
    const given = approved([['DELAY_NOT_OVER', 200]], { status });
    expect(heirsStatus(given, NOW)).toEqual({ stage: status, items: [], isLive: false });
  });

  it.each([
    ['CLAIM_VETOED', 'vetoed'],
    ['CLAIM_EXPIRED', 'expired'],
  ])('no longer offers an opened item after %s', (...[code, stage]) => {
    const given = approved([[code]], { status: 'released', backups: [{ backupId: '0', status: stage }] });
    expect(heirsStatus(given, NOW)).toMatchObject({ stage, items: [{ condition: code, versions: [] }] });
  });

  it('treats the claim as closed if every item has ended, even for different reasons', () => {
    const given = approved([['CLAIM_EXPIRED'], ['CLAIM_VETOED']]);
    expect(heirsStatus(given, NOW)).toMatchObject({ stage: 'vetoed', isLive: false });
  });
});

describe('when guardians are listed', () => {
  const given = report({ approvals: [1], rejections: [2], guardians: responding('ok', 'ok', 'ok', 'unreachable') });

  it('shows votes while they matter, and never says that a guardian is waiting', () => {
    const marks = (stage: 'votes' | 'waiting') => [1, 2, 3, 4].map((index) => guardianMark(index, stage, given));
    expect(marks('votes')).toEqual(['approved', 'rejected', null, 'offline']);
    expect(marks('waiting')).toEqual([null, null, null, 'offline']);
  });
});

describe('when a claim can open nothing', () => {
  it('does not blame the name if guardians know why', () => {
    const unavailable = [{ backupId: 'b', reason: 'deleted' }];
    expect(stageAndConditions(approved([], { unavailable }))).toEqual(['unavailable']);
  });

  it('says that it came too early if a later claim would succeed', () => {
    const heirs = [{ backupId: 'b', missing: 'EXECUTOR_NOT_NAMED', at: null, claimAgainAt: 200 }];
    expect(stageAndConditions(approved([], { heirs }))).toEqual(['too-early', 'TOO_EARLY']);
  });
});

it('keeps a disputed claim alive, and does not call its item vetoed', () => {
  const dispute = { endsAt: null };
  expect(heirsStatus(report({ status: 'vetoed', dispute }), NOW)).toMatchObject({ stage: 'disputed', isLive: true });
  const heirs = [{ backupId: 'a', missing: 'CLAIM_VETOED', at: null, dispute }];
  expect(stageAndConditions(approved([], { heirs, dispute }))).toEqual(['disputed', 'DISPUTED']);
});
