import { describe, expect, it } from '@jest/globals';
import { encodeClaimCode } from '../claims/claim-code.js';
import { repairLink } from '../input/mangled-link.js';
import { encodeInvite, parseInvite } from './invite-code.js';
import { invite } from './invites.fixture.js';
import { appLink } from './link.js';
import { splitLink } from './split-link.js';

const HOME = 'https://app.example';
const CLAIM = `${'A'.repeat(42)}E`;
const guardians = encodeInvite(invite);
const paper = encodeInvite({ ...invite, guardianUrls: ['https://dead.example'] });
const encoded = (link: string): string => `${HOME}/${encodeURIComponent(link.slice(HOME.length + 1))}`;

const MANGLINGS: Readonly<Record<string, (link: string) => string>> = {
  intact: (link) => link,
  'ended by punctuation': (link) => `${link}).`,
  'given a tracking parameter': (link) => `${link}?utm_source=mail&fbclid=1`,
  'escaped as HTML': (link) => link.replace('&', '&amp;'),
  'left quoted-printable': (link) => link.replace('guardians=', 'guardians=3D'),
  'percent-encoded': encoded,
  'percent-encoded twice': (link) => encoded(encoded(link)),
  'wrapped in its code': (link) => `${link.slice(0, -30)}\r\n> ${link.slice(-30)} Regards`,
};

describe.each([
  ['the start page', '/'],
  ['a warning', `/backups?claim=${CLAIM}`],
  ['a kit', paper],
  ['a letter', `/letter/${paper}`],
  ['a claim', encodeClaimCode(CLAIM)],
])('when a link to %s is split', (_, fragment) => {
  it.each(Object.entries(MANGLINGS))('gives the page and the guardians if it is %s', (_name, mangle) => {
    const split = splitLink(mangle(appLink(HOME, fragment, guardians)));
    expect(repairLink(split.link)).toBe(`${HOME}/#${fragment}`);
    expect(parseInvite(split.guardians ?? '')).toEqual(invite);
  });
});

it('takes the guardians that were appended last', () => {
  const link = appLink(HOME, `/backups?guardians=${paper}`, guardians);
  expect(splitLink(link)).toEqual({ link: `${HOME}/#/backups`, guardians });
});

it('reads a copied code that has no address', () => {
  expect(splitLink(`${paper}?guardians=${guardians}`)).toEqual({ link: paper, guardians });
});

it.each([`${HOME}/#/backups?claim=${CLAIM}`, `${HOME}/?guardians=${guardians}#/backups`, paper, ''])(
  'leaves text %# alone, whose fragment names no guardians',
  (link) => expect(splitLink(link)).toEqual({ link, guardians: null }),
);
