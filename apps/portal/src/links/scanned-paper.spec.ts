import { describe, expect, it } from '@jest/globals';
import { encodeInvite, encodePaperCode } from '@wardkeep/protocol/internal';
import { findPaper } from './scanned-paper.js';

const id = new Uint8Array(32);
const invite = { federationId: id, epoch: 1, configHash: id, guardianUrls: ['https://a.example'] };
const owner = { surname: 'Sample', givenNames: 'Ada Maria', dateOfBirth: '1984-02-29' };
const beneficiary = { surname: 'Eriksson', givenNames: 'Lars' };

describe('when a code is scanned', () => {
  it.each([
    ['protect', encodeInvite({ ...invite, enrolmentToken: new Uint8Array(16) })],
    ['recover', encodePaperCode({ invite, kind: 'kit' })],
    ['inherit', encodePaperCode({ invite, kind: 'letter' })],
    [null, encodeInvite(invite)],
  ])('has the flow %s', (flow, code) => expect(findPaper(code)).toMatchObject({ flow, owner: null }));

  it("separates a letter's names from its invite", () => {
    const link = `https://a.example/#/letter/${encodePaperCode({ invite, kind: 'letter', owner, beneficiary })}`;
    expect(findPaper(link)).toEqual({ invite: encodeInvite(invite), flow: 'inherit', owner, beneficiary, phone: null });
  });

  it.each(['', 'https://a.example', encodeInvite(invite).slice(0, -1)])('is null for %p', (text) => {
    expect(findPaper(text)).toBeNull();
  });
});
