import { describe, expect, it } from '@jest/globals';
import { FederationSize, parseGuardianIndex } from '@wardkeep/protocol/internal';
import { outlookOf } from './outlook.js';
import { readinessOf } from './readiness.js';

/** One letter for each guardian that responds. `-` lists other things, but not the version. */
const VIEWS = {
  R: { status: 'releasable' },
  O: { status: 'released' },
  W: { status: 'waiting', refusal: 'DELAY_NOT_OVER' },
  V: { status: 'vetoed', refusal: 'CLAIM_VETOED' },
  E: { status: 'released', refusal: 'CLAIM_EXPIRED' },
  N: { status: 'releasable', refusal: 'NOT_ACTING' },
  F: { status: 'releasable', refusal: 'FEDERATION_FROZEN' },
  A: { status: 'releasable', refusal: 'PARTS_NOT_HELD' },
  D: { status: 'releasable', hasDamagedParts: true },
  P: { status: 'releasable', lacksPayload: true },
  X: { status: 'releasable', refusal: 'A_LATER_RULE' },
} as const;

function statusOf(letters: string, size = FederationSize.of(4, 3, 3), response = {}) {
  const given = letters.split('').map((letter, at) => [parseGuardianIndex(at + 1), letter] as const);
  const views = given.flatMap(([index, letter]) =>
    letter === '-' ? [] : [[index, VIEWS[letter as keyof typeof VIEWS]] as const],
  );
  return readinessOf(new Map(views), new Map(given.map(([index]) => [index, { isListed: true, ...response }])), size);
}

describe('the status of a version in a 3-of-4 federation', () => {
  it.each([
    ['RRR', 'releasable'],
    ['RRRV', 'releasable'],
    ['RRRD', 'releasable'],
    ['RPPP', 'releasable'],
    ['ORR', 'released'],
    ['WWW', 'waiting'],
    ['RRWW', 'waiting'],
    ['XXXX', 'waiting'],
    ['RRW', 'unknown'],
    ['RRA', 'unknown'],
    ['RRD', 'unknown'],
    ['PPP', 'unknown'],
    ['RRNN', 'unknown'],
    ['FFFF', 'unknown'],
    ['OOVV', 'vetoed'],
    ['EEE', 'expired'],
    ['RRDD', 'damaged'],
    ['RRA-', 'damaged'],
    ['RDD', 'damaged'],
    ['PPPP', 'damaged'],
  ])('with the answers %s is %s', (letters, status) => expect(statusOf(letters)).toBe(status));

  it('is waiting while restored guardians have yet to restart all waits', () =>
    expect(statusOf('NNNN', undefined, { hasRecordGap: true })).toBe('waiting'));
});

it('takes q guardians for the tickets, and only t for the parts', () => {
  const size = FederationSize.of(5, 3, 4);
  expect(['RRR', 'RRRD', 'RRRDD'].map((each) => statusOf(each, size))).toEqual(['unknown', 'releasable', 'releasable']);
});

describe('the outlook of a claim', () => {
  const backup = (status: string, guessesLeft = 1) => ({ backupId: 'a', manifestId: 'm', status, guessesLeft });
  const NOTHING = { backups: [] };
  const HOLDS = { backups: [{ manifest: { body: { header: { backupId: 'a' } } } }] };
  const ALL = [NOTHING, NOTHING, NOTHING, NOTHING];
  const damaged = { unavailable: [{ backupId: 'a', reason: 'damaged' }] };

  it.each<[string, string, object, object[]?, string[]?]>([
    ['ready', 'one of two backups opens', { backups: [backup('vetoed'), backup('releasable')] }],
    ['locked', 'no guess is left', { backups: [backup('releasable', 0)] }],
    ['ready', 'the last guess is counted and not judged', { backups: [backup('releasable', 0)] }, ALL, ['m']],
    ['stopped', 'a veto followed the release', { status: 'released', backups: [backup('vetoed')] }],
    ['stopped', 'the claim was rejected', { status: 'rejected' }],
    ['unknown', 'only two report that rejection', { status: 'rejected' }, [NOTHING, NOTHING]],
    ['waiting', 'an override will lift a veto', { status: 'vetoed', dispute: { endsAt: 5 } }],
    ['stopped', 'a dispute has no override', { status: 'vetoed', dispute: { endsAt: null } }],
    ['waiting', 'guardians list nothing yet', { isListed: false }],
    ['not-found', 'they have nothing', {}],
    ['not-found', 'one of three invents a backup', {}, [HOLDS, NOTHING, NOTHING]],
    ['unknown', 'the silent guardian may be the third holder', {}, [HOLDS, HOLDS, NOTHING]],
    ['unknown', 'the silent guardian may make up for damage', damaged, [HOLDS, HOLDS, NOTHING]],
    ['lost', 'no guardian can make up for it', damaged, [HOLDS, HOLDS, NOTHING, NOTHING]],
    ['waiting', 'heirs are not matched yet', { heirs: [{ missing: 'NOT_MATCHED' }] }],
    ['stopped', 'guardians have declined to match', { heirs: [{ missing: 'NOT_MATCHED', isDeclined: true }] }],
    ['stopped', 'the heir is not named', { heirs: [{ missing: 'EXECUTOR_NOT_NAMED' }] }],
    ['finished', 'her only will has moved', { wills: [{ status: 'taken-over' }] }],
  ])('is %s if %s', (...[outlook, , report, given = ALL, resumable = []]) => {
    const whole = { status: 'approved', isListed: true, backups: [], heirs: null, ...report };
    const responses = new Map(given.map((each, at) => [at + 1, each]));
    expect(outlookOf(whole as never, responses as never, FederationSize.of(4, 3, 3), resumable)).toBe(outlook);
  });
});
