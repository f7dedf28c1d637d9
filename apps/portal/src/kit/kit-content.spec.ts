import { describe, expect, it } from '@jest/globals';
import type { FederationView } from '@wardkeep/client/browser';
import { encodeBase64url } from '@wardkeep/crypto/internal';
import { parseInvite, parsePaperCode } from '@wardkeep/protocol/internal';
import { codeOnPaper, kitContent, plainInvite } from './kit-content.js';

const id = (byte: number): string => encodeBase64url(new Uint8Array(32).fill(byte));
const federation = {
  federationId: id(1),
  configId: id(2),
  epoch: 3,
  name: 'Valley',
  size: { guardians: 2, recoverThreshold: 2, approvalThreshold: 2, rejectionsToClose: 1, minReceipts: 2 },
  guardians: [
    {
      index: 1,
      name: 'Ada',
      contact: 'ada@example.org',
      signingKey: id(4),
      urls: ['https://ada.example', 'https://b.example'],
    },
    { index: 2, name: 'Bruno', contact: '+1 555 0100', signingKey: id(5), urls: ['https://c.example'] },
  ],
  fingerprint: ['one', 'two'],
  home: { url: 'https://app.example', holder: 'Hana' },
  joinedAt: 5,
  checkedAt: 6,
  canEnrol: true,
  // Must not reach paper, even if a view ever holds it.
  token: 'SECRET-TOKEN',
} as unknown as FederationView;

describe('when a kit or letter is made', () => {
  it('has an invite that finds the federation but has no enrolment token', () => {
    const invite = parseInvite(plainInvite(federation));
    expect(encodeBase64url(invite.federationId)).toBe(federation.federationId);
    expect(invite.epoch).toBe(3);
    expect(invite.guardianUrls).toEqual(['https://ada.example', 'https://c.example']);
    expect(invite.enrolmentToken).toBeUndefined();
  });

  it('has the bare code, and names the home and no other address', () => {
    const code = codeOnPaper(federation, { kind: 'kit' });
    expect(code).toMatch(/^wk1[a-z\d]+$/);
    expect(parsePaperCode(code)).toEqual({ kind: 'kit', invite: parseInvite(plainInvite(federation)) });
    expect(JSON.stringify(kitContent(federation)).match(/https:[^"]+/g)).toEqual(['https://app.example']);
  });

  it('says how to reach every guardian', () => {
    expect(kitContent(federation).guardians.map(({ name, contact }) => `${name} ${contact}`)).toEqual([
      'Ada ada@example.org',
      'Bruno +1 555 0100',
    ]);
  });

  it('has only public data', () => {
    const kit = kitContent(federation);
    expect(Object.keys(kit).sort()).toEqual(['approvals', 'federation', 'fingerprint', 'guardians', 'home']);
    expect(JSON.stringify(kit)).not.toContain('SECRET');
  });
});
