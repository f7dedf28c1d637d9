import { describe, expect, it } from '@jest/globals';
import type { MemberView } from '@wardkeep/operator';
import { comparePeople } from './compare-people.js';

const NOW = Date.UTC(2027, 0, 9);
const MAIDEN = { surname: 'Achieng', givenNames: 'Grace', dateOfBirth: '1970-01-01' };
const [HERS, OTHER] = ['+254712345678', '+254722000111'];
const GRACE: MemberView = {
  memberId: 'grace',
  identity: { ...MAIDEN, surname: 'Otieno' },
  earlierIdentities: [MAIDEN],
  phone: HERS,
  addedAt: NOW,
  slip: null,
  isProtected: false,
  hasHeir: false,
  canBeWarned: false,
};

describe("when a pasted list has a member's former name", () => {
  const compare = (phone: string, others: number[] = []) =>
    comparePeople([{ line: 1, identity: MAIDEN, phone }], [GRACE], others, NOW)[0];

  it('takes the line for her, and asks if the number differs', () => {
    expect(compare(HERS)).toMatchObject({ known: GRACE, isNamesake: false, numberOnList: null });
    expect(compare(OTHER)).toMatchObject({ known: GRACE, isNamesake: false, numberOnList: HERS });
  });

  it('takes it for another person once the guardian says so', () => {
    expect(compare(OTHER, [1])).toMatchObject({ known: undefined, isNamesake: true, numberOnList: HERS });
  });
});
