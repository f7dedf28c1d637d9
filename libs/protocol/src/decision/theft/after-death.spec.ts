import { describe, expect, it } from '@jest/globals';
import { DAY, Story, willFor, type Claim, type Unsigned } from '../story.fixture.js';
import { day, divorced, heir, onlyWill } from './theft.fixture.js';

const HOUR = DAY / 24;
const dateOf = (days: number) => new Date(day(days)).toISOString().slice(0, 10);
const both = willFor('', { executors: [{ digest: 'cara' }, { digest: 'thief' }] });
const UNNAMED = 'EXECUTOR_NOT_NAMED';

/** She dies on day 21, and the key signs some hours after that day has begun in UTC. It is day 80. */
function changedAfter(hours: number, paths: object, story = divorced()): Story {
  story.diedAt = day(21);
  story.now = Date.parse(dateOf(21)) + hours * HOUR;
  story.change('a', paths).now = day(80);
  return story;
}
const outcomes = (story: Story) => ['cara', 'thief', 'ben'].map((name) => heir(story, name).outlook().a1);

describe('a policy from after the certified day of death', () => {
  it('names no heir once that day has ended everywhere, and other heirs proceed', () => {
    expect(outcomes(changedAfter(36, both))).toEqual([110, UNNAMED, UNNAMED]);
    expect(outcomes(changedAfter(36 - 1 / HOUR, both))).toEqual([110, 110, UNNAMED]);
  });

  it('is not void, so a wrong date does not bring back an heir whom she replaced', () => {
    const story = divorced().wait(59);
    story.diedAt = day(5);
    expect(outcomes(story)).toEqual([UNNAMED, UNNAMED, UNNAMED]);
  });

  it('shortens no wait, and does not name a backup’s first heir', () => {
    const slow = new Story().enrol('a', 'phone', willFor('cara', { waitingSeconds: 100 * 86_400 }));
    expect(outcomes(changedAfter(48, willFor('cara'), slow))[0]).toBe(180);
    const open = new Story().enrol('a', 'phone', willFor('', { executors: [] }));
    expect(outcomes(changedAfter(48, willFor('thief'), open))[1]).toBe(UNNAMED);
  });

  it('is no veto if it excludes heirs from a recovery path that they do not use', () => {
    const excluding = { ...willFor('cara'), recovery: { heirs: false } };
    expect(heir(changedAfter(48, excluding)).outlook().a1).toBe(110);
  });

  it('is a veto if it excludes heirs from the only path, whatever else the key has staged', () => {
    const story = changedAfter(48, { recovery: { heirs: false } }, new Story().enrol('a', 'phone', { recovery: {} }));
    expect(heir(story.stage('a', onlyWill('thief'))).outlook().a1).toBe('CLAIM_VETOED');
  });

  it('is judged by the latest day that q approvers reach', () => {
    function withDates(...days: number[]): Claim {
      const claim = changedAfter(48, both).claim('inheritance').approve([1, 2, 3, 4].slice(0, days.length));
      for (const [at, { vote }] of claim.votes.entries())
        Object.assign(vote.statement.body.death!, { date: dateOf(days[at]!) });
      return claim.match([1, 2, 3, 4].slice(0, days.length), undefined, 'thief').warn();
    }
    expect(
      [withDates(21, 21, 70), withDates(21, 70, 70), withDates(21, 70, 70, 70)].map((each) => each.outlook().a1),
    ).toEqual([UNNAMED, UNNAMED, 110]);
  });
});

describe('a corrected date of death', () => {
  /** Guardian 1 gives a date before all her changes, and the others the true one. It is day 80. */
  function mistyped(story: Story, guardians = [1, 2, 3]): Claim {
    story.diedAt = day(79);
    story.now = day(80);
    const claim = story.claim('inheritance').approve(guardians);
    Object.assign(claim.votes[0]!.vote.statement.body.death!, { date: '1940-03-05' });
    return claim.match(guardians, undefined, 'cara').warn();
  }
  function correct(claim: Claim, date = dateOf(79), guardian = 1, replaced = 1): Claim {
    const replaces = claim.votes.findLast(({ vote }) => vote.guardian === replaced)!.vote.statement.id;
    const body = { issuedAt: claim.story.now, replaces, death: { check: 'register', date } };
    const { vote } = claim.votes[guardian - 1]!;
    const statement: Unsigned = { id: `vote ${claim.votes.length}`, by: vote.by, body };
    claim.votes.push({ vote: { ...vote, statement }, knownAt: claim.story.now });
    return claim.settle();
  }
  const waiting = (days: number, ...heirs: string[]) =>
    willFor('', { waitingSeconds: days * 86_400, executors: heirs.map((digest) => ({ digest })) });

  it('lets in the heir whom the wrong date kept out, after a whole period', () => {
    const claim = mistyped(divorced());
    expect(claim.outlook().a1).toBe(UNNAMED);
    claim.story.wait(100);
    expect(correct(claim).warn().outlook().a1).toBe(210);
  });

  it('restarts the wait of an item whose policies it frees, and never shortens it', () => {
    const story = new Story().enrol('a', 'phone', waiting(100, 'cara')).wait(10).change('a', waiting(7, 'cara'));
    const claim = mistyped(story);
    expect(claim.outlook().a1).toBe(180);
    story.wait(20);
    expect(correct(claim).outlook().a1).toBe(200);
    story.wait(1);
    expect(correct(claim, dateOf(78)).outlook().a1).toBe(201);
  });

  it('moves neither the approval nor a wait if q others give the date already', () => {
    const claim = mistyped(divorced(), [1, 2, 3, 4]);
    claim.story.wait(20);
    expect(correct(claim).outlook().a1).toBe(110);
    expect(correct(claim, '1940-03-05').outlook().a1).toBe(110);
    expect(claim.derive().state.approvedAt).toBe(day(80));
  });

  it('counts only for its own signer, and gives one guardian no second voice', () => {
    expect(correct(mistyped(divorced()), dateOf(79), 2).outlook().a1).toBe(UNNAMED);
    const claim = changedAfter(48, both).claim('inheritance').approve().match(undefined, undefined, 'thief').warn();
    expect(correct(correct(correct(claim))).outlook().a1).toBe(UNNAMED);
  });

  describe('under an override', () => {
    const END_OF_DAY = Date.parse(dateOf(79)) + 36 * HOUR;
    /** Guardians give day 5, which is before she replaced Ben, and override her key for him on day 80. */
    function overridden(since = day(5)): Claim {
      const story = divorced();
      story.diedAt = day(5);
      story.now = day(80);
      return heir(story, 'ben').override('phone', since);
    }
    function correctedBy(claim: Claim, guardians: number[], date = dateOf(79)): Claim {
      claim.story.wait(1);
      for (const guardian of guardians) correct(claim, date, guardian, guardian);
      return claim;
    }
    const standing = ({ story }: Claim) =>
      story.item('a').overrides.flatMap(({ since, endedAt }) => (endedAt === null ? since : []));

    it('moves the override past her life, so that the heir whom she replaced gets nothing', () => {
      const claim = correctedBy(overridden(), [1, 2, 3]);
      expect(standing(claim)).toEqual([END_OF_DAY]);
      claim.story.wait(91).diedAt = day(79);
      expect([claim.outlook().a1, heir(claim.story, 'cara').outlook().a1]).toEqual([UNNAMED, 202]);
    });

    it('needs q approvers for that, one of whom may have had the right day all along', () => {
      const claim = correctedBy(overridden(), [1, 2, 2]);
      expect(standing(claim)).toEqual([day(5)]);
      claim.story.diedAt = day(79);
      expect(standing(claim.approve([4]).settle())).toEqual([END_OF_DAY]);
    });

    it('leaves a date that rests on her own report, whenever it was signed', () => {
      expect(standing(correctedBy(overridden(day(2)), [1, 2, 3]))).toEqual([day(2)]);
      const claim = correctedBy(overridden(), [1, 2, 3]);
      claim.story.wait(1);
      expect(standing(claim.override('phone', day(6)))).toEqual([END_OF_DAY, day(6)]);
    });

    it('brings no earlier date back, and holds no retracted day against a new signature', () => {
      const claim = correctedBy(correctedBy(overridden(), [1, 2, 3]), [1, 2, 3], dateOf(40));
      expect(standing(claim)).toEqual([END_OF_DAY]);
      claim.story.wait(1);
      expect(standing(claim.override('phone', day(40)))).toEqual([END_OF_DAY, day(40)]);
    });
  });
});
