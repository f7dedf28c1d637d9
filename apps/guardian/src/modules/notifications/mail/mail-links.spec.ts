import { describe, expect, it } from '@jest/globals';
import { encodeBase64url } from '@wardkeep/crypto/internal';
import { LINK_CHARACTERS, parseInvite, repairLink } from '@wardkeep/protocol/internal';
import { CONFIG, linksOf } from './mail-links.fixture.js';

const ROUTE = `/backups?claim=${'a'.repeat(42)}-`;
const codeIn = (link: string) => parseInvite(link.split('guardians=')[1]!);

describe('a link in a mail', () => {
  it('opens the home, and names the federation and its addresses, the sender’s first', () => {
    const link = linksOf().to(ROUTE);
    expect(link.split('&guardians=')[0]).toBe(`https://app.example/#${ROUTE}`);
    const { federationId, epoch, guardianUrls, enrolmentToken } = codeIn(link);
    expect([encodeBase64url(federationId), epoch, enrolmentToken]).toEqual([CONFIG.federationId, 3, undefined]);
    expect(guardianUrls).toEqual(['https://c.example/ward', 'https://a.example', 'https://b.example']);
  });

  it('opens the sender’s page if there is no home', () => {
    expect(linksOf({ home: undefined }).to('/backups')).toMatch(
      /^https:\/\/c\.example\/ward\/#\/backups\?guardians=wk1/,
    );
  });

  it('stays short with 50 guardians', () => {
    const guardianUrls = Array.from({ length: 50 }, (_, at) => `https://guardian-${String(at)}.valley.example`);
    const link = linksOf({ guardianUrls }).to(ROUTE);
    expect(link.length).toBeLessThanOrEqual(LINK_CHARACTERS);
    expect(codeIn(link).guardianUrls).toEqual(['https://c.example/ward', ...guardianUrls.slice(0, 9)]);
  });

  it('leaves out only an address that no code can hold', () => {
    const guardianUrls = [`https://a.example/${'é'.repeat(100)}`, 'https://b.example'];
    expect(codeIn(linksOf({ guardianUrls }).to(ROUTE)).guardianUrls).toEqual([
      'https://c.example/ward',
      'https://b.example',
    ]);
  });

  it.each(['/', '/backups', ROUTE])('to %s survives the punctuation of a sentence around it', (route) => {
    const link = linksOf().to(route);
    expect(repairLink(`${link}).`)).toBe(link);
  });
});
