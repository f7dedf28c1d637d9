import { describe, expect, it } from '@jest/globals';
import { DAY, START, Story, willFor } from './story.fixture.js';

/** The story begins on 1 January of a common year. */
const day = (date: string) => (Date.parse(`${date} 2050 UTC`) - Date.UTC(2050, 0, 1)) / DAY;
const on = (story: Story, date: string) => story.wait(day(date) - (story.now - START) / DAY);
const waiting = (days: number) => willFor('notary', { waitingSeconds: days * 86_400 });

describe('the examples in docs/promises.md and docs/concepts.md', () => {
  it('gives a shorter wait only to claims opened 30 days after it', () => {
    const story = on(new Story().enrol('a', 'phone', waiting(60)), '1 April').change('a', waiting(14));
    const early = on(story, '20 April').claim('inheritance');
    expect(on(story, '2 May').heirs().outlook()).toEqual({ a1: day('16 May') });
    on(story, '1 June');
    expect(early.approve().match().warn().outlook()).toEqual({ a1: day('1 June') + 60 });
  });

  it.each([
    [10, 40],
    [50, 60],
  ])('after a first warning on day %i, ends the wait on day %i', (warned, end) => {
    const claim = new Story().enrol('a').claim('inheritance').approve().match();
    claim.story.wait(warned);
    expect(claim.warn().outlook()).toEqual({ a1: end });
  });

  it('keeps a veto for a recovered item and a later one', () => {
    const claim = new Story().enrol('a').heirs().veto('a');
    claim.story.wait(4).recover('a', 'new').wait(2).enrol('b', 'new');
    expect(claim.match().outlook()).toEqual({ a1: 'CLAIM_VETOED', b1: 'CLAIM_VETOED' });
  });

  it('after a release and a renewal, refuses that claim and restarts the other', () => {
    const story = new Story().enrol('a');
    const [ben, eva] = [on(story, '1 May').heirs(), on(story, '11 May').heirs()];
    on(story, '31 May');
    ben.open('a1');
    on(story, '5 June').renew('a');
    expect([ben.outlook().a2, eva.outlook().a2]).toEqual(['BACKUP_SUPERSEDED', day('5 July')]);
  });

  it('restarts a required silence when another item is renewed', () => {
    const story = new Story().enrol('a').enrol('b', 'phone', willFor('notary', { silenceSeconds: 90 * 86_400 }));
    expect(on(story, '1 March').renew('a').heirs().outlook().b1).toBe(day('30 May'));
  });

  it('lets only a claim with an approval in time outlast a deletion', () => {
    const story = on(new Story().enrol('a'), '1 March').delete('a');
    const early = on(story, '20 March').claim('inheritance').approve([1]);
    expect(on(story, '5 April').heirs().version('a1').unclaimable).toBe('deleted');
    expect(early.approve([2, 3]).match().warn().outlook()).toEqual({ a1: day('5 May') });
  });

  it("restores the owner's version seven days after an override", () => {
    const story = on(new Story().enrol('a'), '1 June').renew('a');
    const claim = on(story, '3 June').claim().approve().veto('a');
    on(on(story, '5 June').undatedOverride('a', 'phone', null, 7), '11 June');
    expect(claim.outlook().a1).toBe('BACKUP_SUPERSEDED');
    on(story, '12 June');
    expect(claim.version('a1')).toMatchObject({ isClaimable: true, state: { status: 'releasable' } });
  });

  it('makes a continuation wait a week, and a vetoed one until the override takes effect', () => {
    const story = new Story().enrol('a');
    const first = on(story, '1 March').heirs();
    const second = on(story, '28 March').heirs(first);
    expect(second.outlook()).toEqual({ a1: day('4 April') });
    second.veto('a');
    on(on(story, '1 April').undatedOverride('a', 'phone', START + day('20 February') * DAY, 90), '29 June');
    expect(second.outlook()).toEqual({ a1: 'CLAIM_VETOED' });
    on(story, '30 June');
    expect(second.version('a1').state.status).toBe('releasable');
  });
});
