/** The worked example of docs/protocol/opening.md, as the code computes it. */
import {
  combineParts,
  combineShards,
  commitScalar,
  cryptoReady,
  encodeHex,
  evaluateWhole,
  hmacSha256,
  parseScalar,
} from '@wardkeep/crypto/internal';
import { deriveFromRoot } from './at-rest.js';
import { lookupId } from './identity/lookup-id.js';
import { normalizeIdentity } from './identity/normalize-identity.js';
import { normalizeMemorable, normalizeMemorableText } from './memorable/normalize-memorable.js';
import { deriveKek, derivePathKeys } from './path-keys.js';
import { stretchMemorable } from './stretch.js';

const filled = (length: number, byte: number): Uint8Array => new Uint8Array(length).fill(byte);
const scalar = (value: number) => parseScalar(filled(32, 0).with(0, value));
const combine = (first: number, third: number) =>
  combineParts([
    { index: 1, part: scalar(first) },
    { index: 3, part: scalar(third) },
  ]);

export async function openingExample(): Promise<string> {
  await cryptoReady();
  const { canonical } = normalizeIdentity(
    { surname: 'Dr. Müller', givenNames: 'Anna-Sofía', dateOfBirth: '1961-08-XX' },
    0,
  );
  const id = await lookupId(canonical, filled(32, 2));
  const [typed, salt] = ['Oma’s  BOAT ,1987.', filled(16, 3)];
  const [k, s, b] = [combine(7, 11), combine(10, 16), combine(12, 14)];
  const stretched = await stretchMemorable(normalizeMemorable(typed), salt);
  const rwd = evaluateWhole(k, stretched.input.reveal());
  const { claimKey, manifestKey } = derivePathKeys(stretched, rwd, salt, 'recovery');
  return Object.entries({
    identity: canonical,
    lookupId: id,
    tag: hmacSha256(deriveFromRoot(filled(32, 1), 'lookup').reveal(), id),
    k,
    s,
    b,
    E: await combineShards([Uint8Array.of(0x12, 0x34, 0x56), Uint8Array.of(0xab, 0xcd, 0xef)]),
    oprfKey: commitScalar(k),
    releaseKey: commitScalar(s, b),
    words: normalizeMemorableText(typed),
    seed: stretched.seed.reveal(),
    x: stretched.input.reveal(),
    rwd,
    claimKey: claimKey.publicKey,
    manifestKey: manifestKey.reveal(),
    kek: deriveKek(stretched, rwd, s, salt, 'recovery').reveal(),
  })
    .map(([name, value]) => `${name.padEnd(11)} = ${typeof value === 'string' ? value : encodeHex(value)}`)
    .join('\n');
}
