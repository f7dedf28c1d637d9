/** Encrypts and stores a claim's documents, one at a time, so that only one is ever copied in memory. */
import { decodeBase64url, discardBytes, SecretBytes } from '@wardkeep/crypto/internal';
import {
  LIMITS,
  MAX_EVIDENCE_BYTES,
  ProtocolError,
  requireSealableEvidence,
  sealEvidence,
  type EvidenceInput,
} from '@wardkeep/protocol/internal';
import { changeStateAttaching, storedFormOf, withEntry, type ClientContext } from '../../core/index.js';
import { MOST_ADDED_BYTES, withoutMetadata } from '../image-metadata.js';
import { storedClaimIn } from './claim-session.js';

/** An evidence document. */
export interface DocumentInput extends Omit<EvidenceInput, 'bytes'> {
  /** A `Blob` or `File` is read only when it is encrypted, and a page passes it to its worker without a copy. */
  readonly bytes: Uint8Array | Blob;
  /** The user's name for the document. Never sent. */
  readonly name?: string;
}

/** Passes `use` the bytes that guardians are to see, and frees every copy afterwards. */
async function withShownBytes<T>({ mediaType, bytes }: DocumentInput, use: (shown: Uint8Array) => T): Promise<T> {
  const given = 'arrayBuffer' in bytes ? new Uint8Array(await bytes.arrayBuffer()) : bytes;
  const shown = withoutMetadata(mediaType, given) ?? given;
  try {
    return use(shown);
  } finally {
    for (const copy of new Set([given, shown])) if (copy !== bytes) discardBytes(copy);
  }
}

/**
 * Checks that {@link saveDocuments} will accept these documents.
 *
 * @param stored - the number of documents that the claim has already
 * @throws ProtocolError EVIDENCE_TOO_LARGE; CLAIM_INVALID for too many documents, or an unsupported media type
 */
export async function requireSavable(inputs: readonly DocumentInput[], stored = 0): Promise<void> {
  if (stored + inputs.length > LIMITS.evidenceFiles)
    throw new ProtocolError('CLAIM_INVALID', `a claim must have at most ${String(LIMITS.evidenceFiles)} documents`);
  for (const input of inputs) {
    const { mediaType, bytes } = input;
    const most = ('arrayBuffer' in bytes ? bytes.size : bytes.length) + MOST_ADDED_BYTES;
    const length = most > MAX_EVIDENCE_BYTES ? await withShownBytes(input, (shown) => shown.length) : most;
    requireSealableEvidence(mediaType, length);
  }
}

/**
 * Stores all of the documents with a claim, or none.
 *
 * @throws InputError NOT_CLAIMED
 * @throws ProtocolError as {@link requireSavable}
 */
export async function saveDocuments(
  context: ClientContext,
  claimId: string,
  inputs: readonly DocumentInput[],
): Promise<void> {
  await changeStateAttaching(context, async (state, attach) => {
    const claim = storedClaimIn(state, claimId);
    await requireSavable(inputs, claim.documents.length);
    const documents = [...claim.documents];
    for (const input of inputs) {
      const { item, key, ciphertext } = await withShownBytes(input, (bytes) =>
        sealEvidence({ ...input, bytes }, context.rng),
      );
      const content = storedFormOf(ciphertext, item.digest);
      await attach(content, ciphertext);
      const name = (input.name ?? '').slice(0, 200);
      documents.push({ item, name, key: SecretBytes.from(decodeBase64url(key)), content });
    }
    return { ...state, claims: withEntry(state.claims, { ...claim, documents }, (old) => old === claim) };
  });
}
