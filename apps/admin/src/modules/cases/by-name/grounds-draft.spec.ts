import { describe, expect, it } from '@jest/globals';
import { lossChoices, matchRequestOf, NO_GROUNDS, partsOfGrounds } from './grounds-draft.js';

const at = (time: string): number => new Date(`2026-06-${time}`).getTime();
const NOW = at('20T12:00');
const moments = (day: string, savedAt: readonly number[], now = NOW): number[] =>
  lossChoices(day, savedAt, now).map(({ lostAt }) => lostAt);

describe('the day of a loss', () => {
  it('counts from its first moment, without a question about versions of other days', () => {
    expect(moments('2026-06-05', [at('04T23:59'), at('06T00:00')])).toEqual([at('05T00:00')]);
  });

  it('can also begin after each version of that day', () => {
    expect(lossChoices('2026-06-05', [at('05T18:00'), at('05T09:00'), at('05T09:00')], NOW)).toEqual([
      { lostAt: at('05T00:00'), after: null, before: at('05T09:00') },
      { lostAt: at('05T09:10'), after: at('05T09:00'), before: at('05T18:00') },
      { lostAt: at('05T18:10'), after: at('05T18:00'), before: null },
    ]);
  });

  it('never passes the next version, even one of the next day', () => {
    expect(moments('2026-06-05', [at('05T23:58'), at('06T00:02')])).toEqual([at('05T00:00'), at('06T00:00')]);
  });

  it('precedes a version that was saved after the claim', () => {
    const choices = moments('2026-06-05', [at('05T09:00'), at('05T09:05')], at('05T09:04'));
    expect(choices).toEqual([at('05T00:00'), at('05T09:02')]);
  });

  it.each(['', '2026-06-21', '0026-06-05'])('has no meaning for “%s”', (day) => {
    expect(moments(day, [])).toEqual([]);
  });
});

describe('the grounds of a match', () => {
  const lost = { answer: 'lost', day: '2026-06-05', at: at('05T00:00') } as const;

  it('make no match and need nothing until one is ticked', () => {
    expect(matchRequestOf({ ...NO_GROUNDS, loss: lost })).toBeNull();
    expect(partsOfGrounds(NO_GROUNDS, true)).toEqual({ kit: true, statedContact: true, loss: true });
  });

  it('are all sent', () => {
    expect(matchRequestOf({ kit: ' id ', contact: '0712 345678 ', member: ['a'], loss: lost })).toEqual({
      grounds: [
        { kind: 'kit', code: 'id' },
        { kind: 'contact', stated: '0712 345678' },
        { kind: 'member', backupId: 'a' },
      ],
      lostAt: lost.at,
    });
  });

  it('leave out the day once the claimant turns out to have her phone', () => {
    expect(matchRequestOf({ ...NO_GROUNDS, member: ['a'], loss: { ...lost, answer: 'kept' } })?.lostAt).toBeNull();
  });

  it.each([
    ['7qk2 m9xd 04tb hw3e', true],
    ['7QK2-M9XD-04TB', false],
    ['wk1qqqq', false],
  ])('read “%s” as a kit’s id: %s', (kit, isRead) => {
    expect(partsOfGrounds({ ...NO_GROUNDS, kit }, false).kit).toBe(isRead);
  });

  it('need their text, and in a recovery the time of the loss', () => {
    const draft = { ...NO_GROUNDS, kit: ' ', loss: { ...lost, at: null } };
    expect(partsOfGrounds(draft, true)).toEqual({ kit: false, statedContact: true, loss: false });
    expect(partsOfGrounds(draft, false).loss).toBe(true);
  });
});
