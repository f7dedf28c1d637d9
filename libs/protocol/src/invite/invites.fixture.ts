/** A whole invite, and the parts of the least one, for specs to take apart. */
import { expect } from '@jest/globals';
import { utf8 } from '@wardkeep/crypto/internal';
import type { Invite } from './invite.js';
import { encodeUint, type TaggedPart } from './invite-code.js';

export const withCode = (code: string) => expect.objectContaining({ name: 'ProtocolError', code });
export const bytes = (length: number, fill: number) => new Uint8Array(length).fill(fill);

export const invite: Invite = {
  federationId: bytes(32, 1),
  epoch: 3,
  configHash: bytes(32, 2),
  guardianUrls: ['https://a.example', 'http://127.0.0.1:4001'],
  enrolmentToken: bytes(16, 3),
  expiresAt: 1_800_000_000,
  federationName: 'Família Ødegård',
};

export const required: TaggedPart[] = [
  { tag: 1, value: bytes(32, 1) },
  { tag: 2, value: encodeUint(3, 4) },
  { tag: 3, value: bytes(32, 2) },
  { tag: 4, value: utf8('https://a.example') },
];
