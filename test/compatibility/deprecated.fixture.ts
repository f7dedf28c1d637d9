/** A federation and signed samples for the specs of deprecated names and argument forms. */
import { cryptoReady, encodeBase64url, generateSigningKeyPair, SecretBytes, utf8 } from '@wardkeep/crypto';
import * as protocol from '@wardkeep/protocol';
import { buildFederation, flipCharacter, nextEpoch, sampleStatements } from '@wardkeep/testing';

await cryptoReady();
export const federation = buildFederation({ guardians: 3 });
export const { config, membership, rng } = federation;
export const later = nextEpoch(federation);
export const [owner, session, claimKey] = [
  generateSigningKeyPair(rng),
  generateSigningKeyPair(rng),
  generateSigningKeyPair(rng),
];
export const textOf = ({ publicKey }: { publicKey: Uint8Array }) => encodeBase64url(publicKey);
export const samples = sampleStatements(federation, { owner, session, claimKey });
export const claimId = samples.claim.id;
export const secrets = () => [{ label: 'wallet', kind: 'note', bytes: SecretBytes.from(utf8('my secret')) }];

/** The code that a call fails with, or `ok`. */
export async function outcomeOf(call: () => unknown): Promise<string> {
  try {
    await call();
    return 'ok';
  } catch (error) {
    if (error instanceof protocol.ProtocolError) return error.code;
    throw error;
  }
}

export function forged(text: string): string {
  const { signature } = JSON.parse(text).signatures[0];
  return text.replace(signature, flipCharacter(signature, 5));
}
