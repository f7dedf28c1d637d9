import { describe, expect, it } from '@jest/globals';
import { normalizeIdentity } from './normalize-identity.js';
import { isOtherSpelling, mayShareMeeting, otherSpellings, withOtherSpellings } from './other-spellings.js';

const NOW = Date.UTC(2026, 0);
const named = (givenNames: string) => ({ surname: '', givenNames, dateOfBirth: '1979-03-04' });
const canonical = (identity: ReturnType<typeof named>) => normalizeIdentity(identity, NOW).canonical;

describe('other spellings of a name', () => {
  it.each([
    ['\u06A9اظم\u06CC', '\u0643اظم\u064A'],
    ['فاطمه', 'فاطمة'],
    ['احمد', 'أحمد'],
    ['شا\u06C1د', 'شا\u0647د'],
    ['عل\u064A', 'عل\u0649'],
    ['عبد الله', 'عبدالله'],
    ['Md. Jamal', 'Md.Jamal'],
    ['Md Jamal', 'MD.JAMAL'],
    ['A. K. M. Jamal', 'A.K.M. Jamal'],
    ['A.K.M.Jamal', 'A.K.M. Jamal'],
    ['Dr. Eva', 'Dr.Eva'],
  ])('lead from %s to %s and back', (one, other) => {
    for (const [typed, enrolled] of [[one, other].map(named), [other, one].map(named)]) {
      const offered = withOtherSpellings(typed!, [], NOW);
      expect(offered.map(canonical)).toContain(canonical(enrolled!));
      expect(offered.every((each) => mayShareMeeting(typed!, each, NOW))).toBe(true);
      expect(offered.filter((each) => !isOtherSpelling(each, typed!, NOW))).toEqual([]);
    }
  });

  it.each(['Anna Maria', 'John F.', 'Иван', 'محمد حسن', 'মো. জামাল', 'R2.D2'])('do not exist for %s', (name) => {
    expect(otherSpellings(named(name), NOW)).toEqual([]);
  });

  it('exclude the same spelling, another name, another date, and full stops that only the claimant typed', () => {
    const typed = named('Md. Jo Anna');
    const others = ['MD JO ANNA', 'Md.Jo', 'Md. Jo.Anna', '7'].map(named);
    for (const claimed of [...others, { ...named('Md.Jo Anna'), dateOfBirth: '1979-03-05' }])
      expect(isOtherSpelling(claimed, typed, NOW)).toBe(false);
  });

  it('never displace or repeat the names that an heir gives', () => {
    const [dead, joined, former] = [named('Md. Jamal'), named('Md.Jamal'), named('Sk. Jamal')];
    expect(withOtherSpellings(dead, [joined], NOW)).toEqual([joined]);
    expect(withOtherSpellings(dead, [former], NOW)).toEqual([former, joined]);
    expect(withOtherSpellings(dead, [former, named('Mia')], NOW)).toEqual([former, named('Mia')]);
  });

  it('are warned of where a full stop joins two words', () => {
    expect(normalizeIdentity(named('Md.Jamal'), NOW).warnings).toEqual(['WORDS_JOINED']);
    expect(normalizeIdentity(named('Md. Jamal'), NOW).warnings).toEqual([]);
  });
});
