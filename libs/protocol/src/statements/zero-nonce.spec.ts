import { describe, expect, it } from '@jest/globals';
import {
  concatBytes,
  decodeHex,
  encodeBase64url,
  sha256,
  sha512,
  utf8,
  type SigningKey,
} from '@wardkeep/crypto/internal';
import { CLAIM_ID, keyOf, NOW, textOf } from '../claims/claims.fixture.js';
import { verifyCard } from '../membership/card.js';
import { verifyVeto } from '../decision/votes/veto.js';
import { parseEnvelopeOf, signStatement } from './envelope.js';

const ORDER = 2n ** 252n + 27742317777372353535851937790883648493n;
const IDENTITY = decodeHex(`01${'00'.repeat(31)}`);
const numberOf = (bytes: Uint8Array) => bytes.reduceRight((sum, byte) => (sum << 8n) | BigInt(byte), 0n);

/** Signs as RFC 8032 §5.1.6 does, but with r = 0: R is the identity, and S = k·a. */
function withZeroNonce(key: SigningKey): SigningKey {
  const hashed = numberOf(sha512(key.seed().reveal()).subarray(0, 32));
  const secret = (hashed & (2n ** 254n - 8n)) | (2n ** 254n);
  return {
    publicKey: key.publicKey,
    seed: () => key.seed(),
    sign(message) {
      const s = (numberOf(sha512(IDENTITY, key.publicKey, message)) * secret) % ORDER;
      return concatBytes(IDENTITY, decodeHex(s.toString(16).padStart(64, '0')).reverse());
    },
  };
}

describe('a statement signed with nonce 0', () => {
  const key = withZeroNonce(keyOf('signer'));
  const signerKey = textOf('signer');
  const common = { version: 1, epoch: 1, issuedAt: NOW };

  it('verifies as a veto', () => {
    const subject = {
      federationId: encodeBase64url(sha256(utf8('federation'))) as never,
      claimId: CLAIM_ID,
      backupId: encodeBase64url(new Uint8Array(16)),
    };
    const body = { ...common, ...subject, type: 'veto', signer: { role: 'owner', key: signerKey } };
    const { id, text } = signStatement(body as never, key);
    expect(verifyVeto(parseEnvelopeOf(text, 'veto'), { ...subject, ownerKey: signerKey }).id).toBe(id);
  });

  it('verifies as a guardian card', () => {
    const body = {
      ...common,
      type: 'guardian-card',
      federationId: null,
      signer: { role: 'node', key: signerKey },
      name: 'Ada',
      sealingKey: encodeBase64url(new Uint8Array(32).fill(7)),
      contact: 'ada@example.org',
      softwareVersion: '1.0.0',
      protocolVersion: 1,
    };
    const { id, text } = signStatement(body as never, key);
    expect(verifyCard(text).id).toBe(id);
  });
});
