/**
 * An answer to a complaint holds a shard and lookup ids, so it travels sealed to the guardian that asks
 * (docs/adr/reshare.md).
 */
import { CryptoError, fromUtf8, utf8, type SealingKeyPair } from '@wardkeep/crypto/internal';
import * as z from 'zod';
import { openSealed, sealTo, type SealContext } from '../encryption/hpke-seal.js';
import { digestField, kemKeyField, statementIdField } from '../statements/fields.js';

/** POST /peer/v1/reshare/answer. `key` is a one-time X-Wing key, which the signature of the request covers. */
export const sealedAnswerBody = z.object({ reshareId: statementIdField, digest: digestField, key: kemKeyField });
export type SealedAnswerBody = z.infer<typeof sealedAnswerBody>;
export const sealedAnswerResponse = z.object({ sealed: z.string() });

type Successor = Pick<SealContext, 'federationId' | 'epoch'>;

/** @throws CryptoError HPKE_FAILED if the request's key is invalid */
export async function sealAnswer(successor: Successor, request: SealedAnswerBody, text: string): Promise<string> {
  const plaintext = utf8(text);
  try {
    return await sealTo(contextOf(successor, request), plaintext);
  } finally {
    plaintext.fill(0);
  }
}

/** @returns the text, which the caller compares with the digest; null if it was not sealed for this request */
export async function openAnswer(
  successor: Successor,
  request: SealedAnswerBody,
  keyPair: SealingKeyPair,
  sealed: string,
): Promise<string | null> {
  let plaintext: Uint8Array | undefined;
  try {
    plaintext = await openSealed(contextOf(successor, request), keyPair, sealed);
    return fromUtf8(plaintext);
  } catch (error) {
    if (error instanceof CryptoError) return null;
    throw error;
  } finally {
    plaintext?.fill(0);
  }
}

/** There is no sender, because any guardian may pass an answer on. */
function contextOf({ federationId, epoch }: Successor, { reshareId, digest, key }: SealedAnswerBody): SealContext {
  return { type: 'reshare-answer', federationId, epoch, sender: '', recipient: key, subject: `${reshareId}/${digest}` };
}
