import { describe, expect, it } from '@jest/globals';
import { matchListedMembers } from './listed-members.js';

type Numbers = (string | null)[];

describe('when a pasted list has the name and date of birth of members', () => {
  const match = (listed: Numbers, pasted: Numbers, isNamesake?: boolean) => {
    const namesakes = listed.map((phone, at) => ({ memberId: String(at), phone }));
    return matchListedMembers(pasted.map((phone) => ({ phone, namesakes, isNamesake })))
      .map((member) => member?.memberId ?? 'new')
      .join();
  };

  it.each<[string, Numbers, Numbers, string]>([
    ['nobody', [], ['a', null], 'new,new'],
    ['another number', ['a'], ['b'], '0'],
    ['another number twice', ['a'], ['b', 'b'], '0,0'],
    ['no number', ['a'], [null, 'b'], '0,0'],
    ['her number and another', ['a'], ['b', 'a'], 'new,0'],
    ['two other numbers', ['a'], ['b', 'c'], '0,new'],
    ['two namesakes, of whom one was corrected', ['a', 'c'], ['b', 'a'], '1,0'],
    ['a first number', ['a', null], ['b'], '1'],
  ])('tells who is who with %s', (_, listed, pasted, expected) => {
    expect(match(listed, pasted)).toBe(expected);
  });

  it("takes the guardian's word that she is another person, but only once", () => {
    expect([match(['a'], ['b'], true), match(['a', 'b'], ['b'], true)]).toEqual(['new', '1']);
  });
});
