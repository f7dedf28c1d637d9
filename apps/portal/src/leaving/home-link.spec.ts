import { describe, expect, it } from '@jest/globals';
import type { FederationView } from '@wardkeep/client/browser';
import { parseInvite } from '@wardkeep/protocol/internal';
import { guardiansCode, homeLink } from './home-link.js';

const id = 'A'.repeat(43);
const guardians = [['https://ada.example', 'https://ada.example.org'], [], ['https://cy.example']].map((urls) => ({
  urls,
}));
const homeless = { federationId: id, configId: id, epoch: 2, guardians } as unknown as FederationView;
const federation = { ...homeless, home: { url: 'https://app.example/keep', holder: 'Valley Software' } };
const code = guardiansCode(federation);

describe('homeLink', () => {
  it("carries each guardian's first address, and no token", () => {
    const { guardianUrls, enrolmentToken } = parseInvite(code);
    expect([guardianUrls, enrolmentToken]).toEqual([['https://ada.example', 'https://cy.example'], undefined]);
  });

  it.each([
    ['', '/?'],
    ['wc1abc', 'wc1abc?'],
    ['/letter/wk1abc', '/letter/wk1abc?'],
    ['/backups?claim=x', '/backups?claim=x&'],
    ['/backups?claim=x&guardians=wk1old', '/backups?claim=x&'],
    ['/backups?guardians=wk1old&claim=x', '/backups?claim=x&'],
    ['//evil.example', '//evil.example?'],
  ])('leads from “%s” to the home, with the current addresses only', (fragment, start) => {
    expect(homeLink(federation, fragment)).toBe(`https://app.example/keep/#${start}guardians=${code}`);
  });

  it('leads nowhere without a home', () => {
    expect(homeLink(homeless, 'wc1abc')).toBeNull();
  });
});
