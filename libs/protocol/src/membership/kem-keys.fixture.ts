/** Members whose cards offer suite 2. */
import { encodeBase64url, kemKeyPairFromSeed, sha256, utf8 } from '@wardkeep/crypto/internal';
import { signStatement } from '../statements/envelope.js';
import { verifyCard } from './card.js';
import { kemDigestOf, type KemKeys } from './kem-keys.js';
import type { TestMember } from './members.fixture.js';

/** The same member after an upgrade, with the longest version that fits a card. */
export function upgraded(member: TestMember, changes: Partial<KemKeys> = {}) {
  const pairOf = (kind: string) => kemKeyPairFromSeed(sha256(utf8(`${kind} ${member.publicKey}`)));
  const kemKey = pairOf('sealing');
  const keys = {
    sealing: encodeBase64url(kemKey.publicKey),
    reshare: encodeBase64url(pairOf('reshare').publicKey),
    ...changes,
  };
  const body = { ...member.card.body, softwareVersion: `0.10.10+${kemDigestOf(keys)}` };
  return { ...member, kemKey, keys, card: verifyCard(signStatement<'guardian-card'>(body, member.key).text) };
}
