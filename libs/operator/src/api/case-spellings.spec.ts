import { expect, it } from '@jest/globals';
import { countNamesToType, inClaimedSpelling, spellingsOfDeceased } from './case-spellings.js';

const NOW = Date.UTC(2026, 0);
const named = (givenNames: string) => ({ surname: 'Sarkar', givenNames, dateOfBirth: '1979-03-04' });
const [spaced, joined, other] = [named('Md. Jamal'), named('Md.Jamal'), named('Md. Kamal')];
const caseOf = (...names: (typeof other)[]) => ({ heirs: { names: names.map((identity) => ({ identity })) } });

it('respells the present or the former name, and never takes the date from the claim', () => {
  const claimed = { ...joined, dateOfBirth: '1950-01-01' };
  expect(inClaimedSpelling({ identity: spaced }, claimed, NOW)).toEqual({ identity: joined });
  const met = { identity: other, formerName: { identity: spaced, proof: 'civil-record' } };
  expect(inClaimedSpelling(met, claimed, NOW)).toEqual({ ...met, formerName: { ...met.formerName, identity: joined } });
});

it.each([spaced, other, null])('leaves a meeting unchanged for the claimed name %j', (claimed) => {
  const met = { identity: spaced };
  expect(inClaimedSpelling(met, claimed, NOW)).toBe(met);
});

it('offers a deceased’s spellings, but never another name in the claim', () => {
  const all = caseOf(spaced, other, joined);
  expect(countNamesToType(all, NOW)).toBe(2);
  expect(spellingsOfDeceased(all, [spaced], NOW)).toEqual({ kept: [spaced], offered: [joined] });
  expect(spellingsOfDeceased(all, [spaced, joined], NOW).offered).toEqual([]);
  expect(spellingsOfDeceased(caseOf(joined), [spaced, other], NOW)).toEqual({ kept: [other], offered: [joined] });
});
