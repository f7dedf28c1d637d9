import { describe, expect, it } from '@jest/globals';
import { adoptableOverrides, overrideDate } from './override-date.js';
import { DAY, START, Story, type Claim, type Unsigned } from '../story.fixture.js';
import { currentSignatures, datedSignatureOf } from './override-signatures.js';
import { FIXED_REASONS } from '../votes/vote-reason.js';
import { locksKeyOut } from './claim-given-up.js';

const day = (days: number) => START + days * DAY;
/** A recovery on day 20. */
const opened = () => new Story().enrol('a').enrol('b').wait(20).claim().approve();
const sign = (claim: Claim, since: number, ...guardians: number[]) =>
  claim.override('phone', day(since), ['a'], guardians);
const signed = () => later(sign(opened(), 5, 1, 2, 3));
const later = (claim: Claim) => claim.story.wait(1) && claim;
/** For each date: the days of the theft, of the effect and of the end. */
const periods = (claim: Claim) =>
  claim
    .settle()
    .story.item('a')
    .overrides.map(({ since, effectiveAt, endedAt }) =>
      [since, effectiveAt, endedAt].map((at) => at && (at - START) / DAY),
    );
const STANDING = [[5, 27, null]];
const ENDED = [[5, 27, 21]];

describe('the quorum of a dated override', () => {
  it('needs q distinct guardians of one config, on one key and item', () => {
    const claim = sign(opened(), 5, 1, 2, 2)
      .override('laptop', day(5), ['a'], [3])
      .override('phone', day(5), ['b'], [3]);
    expect(periods(claim)).toEqual([]);
    claim.story.reshare();
    expect(periods(sign(claim, 5, 3))).toEqual([]);
    expect(periods(sign(later(claim), 5, 1, 6))).toEqual([[5, 28, null]]);
    expect(claim.story.item('b').overrides).toEqual([]);
  });

  it('ignores an `override`, even one with a date', () => {
    const claim = sign(sign(opened(), 5, 1), 5, 2, 3);
    claim.overrides[0].statement.body.type = 'override';
    expect(periods(claim)).toEqual([]);
  });

  it('has the q-th earliest date, and gives an earlier one its own delay', () => {
    const claim = sign(sign(sign(opened(), 19, 3), 0, 1), 5, 2);
    expect(periods(claim)).toEqual([[19, 27, null]]);
    sign(later(claim), 4, 4).overrides.reverse();
    expect(periods(claim)).toEqual([
      [19, 27, null],
      [5, 28, null],
    ]);
  });

  it('is unchanged by later dates, and by a rejection that leaves q signers', () => {
    expect(periods(sign(signed(), 9, 1, 2, 3, 4))).toEqual(STANDING);
    expect(periods(later(sign(signed(), 5, 4)).reject(1))).toEqual(STANDING);
  });
});

describe('a dated override', () => {
  it('outlasts the rejection of its claim', () => {
    expect(periods(signed().reject(1, 2, 3))).toEqual(STANDING);
  });

  it('locks the key out, unless its claimant was rejected for another reason than having given up', () => {
    const rejected = (reason?: object) => {
      const { votes } = signed().reject(1, 2, 3);
      (votes.at(-1) as Unsigned).vote.statement.body.reason = reason;
      return locksKeyOut({ status: 'rejected', votes });
    };
    expect([undefined, { kind: 'not-convinced', text: 'He lied.' }, FIXED_REASONS['given-up']].map(rejected)).toEqual([
      false,
      false,
      true,
    ]);
    expect(locksKeyOut({ status: 'withdrawn', votes: signed().votes })).toBe(true);
  });

  it('survives a reshare for theft, but is not completed across one', () => {
    const [complete, begun] = [signed(), later(sign(opened(), 5, 1, 2, 3))];
    for (const { story } of [complete, begun]) story.reshare({ afterTheft: true });
    (begun.overrides.at(-1) as Unsigned).knownAt = day(22);
    expect([periods(complete), periods(begun)]).toEqual([STANDING, []]);
    expect(periods(sign(later(begun), 5, 1, 2, 6))).toEqual([[5, 29, null]]);
  });

  it('is completed by a signature that arrives after an ordinary reshare', () => {
    const claim = signed();
    claim.story.reshare();
    (claim.overrides.at(-1) as Unsigned).knownAt = day(22);
    expect(periods(claim)).toEqual([[5, 29, null]]);
  });

  it('survives rejections by its signers that do not close the claim', () => {
    expect(periods(signed().reject(1, 2))).toEqual(STANDING);
    expect(periods(sign(opened(), 5, 1, 2, 3).reject(1))).toEqual(STANDING);
  });

  it('is not completed with the signature of a guardian who has rejected since', () => {
    const claim = later(later(sign(opened(), 5, 1, 2)).reject(1));
    expect(periods(sign(claim, 5, 3))).toEqual([]);
    expect(periods(sign(claim, 5, 4))).toEqual([[5, 29, null]]);
  });

  it('is not completed a millisecond after a signer’s rejection', () => {
    const claim = sign(opened(), 5, 1, 2).reject(1);
    claim.story.now += 1;
    expect(periods(sign(claim, 5, 3))).toEqual([]);
  });

  it('loses a rejecting guardian’s new signature after a revocation', () => {
    const claim = later(sign(later(signed().revoke()), 5, 1, 2)).reject(1);
    expect(periods(sign(later(claim), 5, 3))).toEqual(ENDED);
  });

  it('is revoked by q distinct guardians of one config, who need not have signed it', () => {
    const claim = signed().revoke('laptop').revoke('phone', undefined, [4, 5, 5]);
    claim.story.reshare();
    expect(periods(claim.revoke('phone', undefined, [6, 1]))).toEqual(STANDING);
    expect(periods(claim.revoke('phone', undefined, [4]))).toEqual(ENDED);
  });

  it('needs q new signatures and a new delay after a revocation', () => {
    const claim = sign(later(sign(signed(), 5, 4).revoke()), 5, 1, 2);
    expect(periods(claim)).toEqual(ENDED);
    expect(periods(sign(claim, 5, 3))).toEqual([...ENDED, [5, 29, null]]);
  });

  it('moves to the latest date that q guardians reach, and keeps its delay', () => {
    const claim = signed().revoke('phone', undefined, [1]).revoke('phone', day(12), [2]).revoke('phone', day(1), [3]);
    expect(periods(claim)).toEqual(STANDING);
    expect(periods(claim.revoke('phone', day(9), [4]))).toEqual([...ENDED, [9, 27, null]]);
    expect(periods(later(claim).reject(1))).toEqual([...ENDED, [9, 27, null]]);
  });
});

describe('after an override in the stored form, her choice is needed', () => {
  function stored(): Claim {
    const claim = opened();
    claim.story.needsChoice = false;
    sign(claim, 5, 1, 2, 3).story.needsChoice = true;
    return later(claim);
  }
  const standing = ({ story }: Claim) => story.item('a').overrides.filter(({ endedAt }) => endedAt === null);

  it('for an earlier date that guardians sign today', () => {
    expect(standing(sign(stored(), 2, 1, 2, 3))).toMatchObject([
      { since: day(5), needsChoice: false },
      { since: day(2), needsChoice: true },
    ]);
  });

  it('for the same date, if they revoke it and sign again', () => {
    expect(standing(sign(later(stored().revoke()), 5, 1, 2, 3))).toMatchObject([{ since: day(5), needsChoice: true }]);
  });
});

it('lists the signatures that are current, unrevoked and of the type in use for their key', () => {
  const claim = sign(sign(later(signed().revoke()), 5, 1), 5, 2, 5).override('laptop', day(5), ['a'], [4]);
  for (const at of [3, 6]) claim.overrides[at].statement.body.type = 'override';
  const { membership } = claim.story;
  const view: Unsigned = {
    byConfig: membership.byConfig.bind(membership),
    countsNow: ({ index }: Unsigned) => index !== 5,
  };
  expect(currentSignatures(claim, view).map(({ guardian }) => guardian)).toEqual([2, 4]);
});

it('reads a signature’s guardian and subject from its statement', () => {
  const statement: Unsigned = { by: { index: 2 }, body: { claimId: 'c', backupId: 'a', ownerKey: 'phone' } };
  expect(datedSignatureOf(statement)).toEqual({ ...statement.body, guardian: 2, by: statement.by, statement });
});

describe('the date that a guardian may sign', () => {
  const death = { date: '2030-01-01' };
  const DIED = Date.parse(death.date);
  const NOW = DIED + DAY;
  const hers: Unsigned = { ownerKey: 'phone', kind: 'recovery', claimId: 'hers', endedAt: null, since: 1000 };

  it.each<[string, number | undefined, typeof death | undefined, object | null, unknown]>([
    ['required of the owner', undefined, undefined, null, 'SINCE_INVALID'],
    ['any past time for the owner', 1, undefined, hers, 1],
    ['the start of 1970 at the earliest', 0, undefined, null, 0],
    ['not before 1970', -1, undefined, null, 'SINCE_INVALID'],
    ['the present', NOW, undefined, null, NOW],
    ['not the future', NOW + 1, undefined, null, 'SINCE_INVALID'],
    ['the death by default', undefined, death, hers, DIED],
    ['the day of death in any time zone', DIED - 14 * 3_600_000, death, null, DIED - 14 * 3_600_000],
    ['not in her lifetime', DIED - 14 * 3_600_000 - 1, death, null, 'SINCE_INVALID'],
    ['her own date', 1000, death, hers, 1000],
    ['not before her own date', 999, death, hers, 'SINCE_INVALID'],
    ['not that of an undated override', 1000, death, { ...hers, claimId: null }, 'SINCE_INVALID'],
    ['not her date for another key', 1000, death, { ...hers, ownerKey: 'laptop' }, 'SINCE_INVALID'],
    ['not other heirs’ date', 1000, death, { ...hers, kind: 'inheritance' }, 'SINCE_INVALID'],
  ])('is %s', (_, asked, proof, override: Unsigned, expected) => {
    const verdict = overrideDate(
      asked,
      { ownerKey: 'phone', death: proof, overrides: override ? [override] : [] },
      NOW,
    );
    expect(verdict.allowed ? verdict.since : verdict.code).toEqual(expected);
  });

  it('is adopted from her earliest date', () => {
    expect(adoptableOverrides([hers, { ...hers, since: 5 }]).map(({ since }) => since)).toEqual([5, 1000]);
  });
});
