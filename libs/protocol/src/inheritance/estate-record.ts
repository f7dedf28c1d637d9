/**
 * The record of an estate, as one node gives it to an heir or to its operators (docs/protocol/estate.md). Times are
 * milliseconds since 1970.
 */
import { encodeBase64url, fromUtf8, utf8, type SealingKeyPair } from '@wardkeep/crypto/internal';
import * as z from 'zod';
import { openSealed, sealTo, type SealContext } from '../encryption/hpke-seal.js';
import { ProtocolError } from '../errors.js';
import { LIMITS } from '../limits.js';
import { DEATH_CHECKS, EVIDENCE_KINDS, VOTE_METHODS } from '../statements/claims.js';
import { base64urlOf, digestField, timestampField } from '../statements/fields.js';

/** The most entries in one list of a record. */
export const MAX_ESTATE_ENTRIES = 512;

const text = z.string().max(1000);
const listOf = <Entry extends z.ZodType>(entry: Entry) => z.array(entry).max(MAX_ESTATE_ENTRIES);
const person = z.object({ givenNames: text, surname: text, dateOfBirth: text });
/** A guardian's index, and its name when it signed. */
const signer = z.object({ guardian: z.int().min(1).max(255), name: text });

/** One version of an item, given to one claim. Opening it again is no further release. */
const estateRelease = z.object({
  /** A hash of the claim's and the version's ids. The claim's own id would let the reader join it. */
  id: digestField,
  /** `recovery`: someone claimed to be the owner, and got the item on or after the day of death. */
  claim: z.enum(['this', 'other', 'recovery']),
  /** The heir who claimed; null if that is not known, or no longer kept. */
  to: person.nullable(),
  /** When t guardians had released it, or else the last one did. */
  at: timestampField,
  by: listOf(signer),
  /** False while fewer than t guardians are known to have released it, which opens nothing. */
  isComplete: z.boolean(),
  isEarlierVersion: z.boolean(),
});

const estateItem = z.object({
  backupId: base64urlOf(16),
  committedAt: timestampField,
  /** What `releaseDecision` says to this claim now. `incomplete`: the certificate lacks a document or a further heir. */
  state: z.enum(['ready', 'waiting', 'incomplete', 'unconfirmed', 'stopped', 'disputed', 'ended', 'unknown']),
  /** The end of the wait; null unless it is `waiting` and the date is known. */
  opensAt: timestampField.nullable(),
  /** Oldest first. */
  releases: listOf(estateRelease),
  /** True if there may be releases that are not listed, so that an empty list proves nothing. */
  mayLackReleases: z.boolean(),
});

export const estateRecord = z.object({
  asOf: timestampField,
  /** The names of the guardians whose nodes gave this record. */
  reportedBy: listOf(text),
  federation: text,
  /** The claim's six verification words. */
  words: listOf(text),
  /** `stopped` is a veto or a dispute. */
  status: z.enum(['approved', 'stopped', 'rejected', 'withdrawn', 'expired', 'unknown']),
  /** The confirmed names of the deceased. Empty if they are not known, or not for this reader. */
  deceased: listOf(person),
  claimant: person.nullable(),
  /** The day of death that q approvers certify, as an ISO 8601 date. */
  diedOn: z.iso.date().nullable(),
  /** How each guardian checked the death, and which documents it saw for its match. Oldest first. */
  evidence: listOf(
    signer.extend({
      at: timestampField,
      check: z.enum(DEATH_CHECKS).nullable(),
      papers: listOf(z.enum(EVIDENCE_KINDS)),
    }),
  ),
  /** Oldest first, with those that were replaced, withdrawn or voided. */
  votes: listOf(
    signer.extend({
      at: timestampField,
      decision: z.enum(['approve', 'reject']),
      method: z.enum(VOTE_METHODS).nullable(),
      documents: listOf(text),
      /** The day of death that this approval gives. */
      diedOn: z.iso.date().nullable(),
      counts: z.boolean(),
    }),
  ),
  /** Oldest first. */
  items: z.array(estateItem).max(LIMITS.backupsPerClaim),
  /** True if evidence, votes or items that the reader may see could be missing. */
  mayLackEntries: z.boolean(),
});
export type EstateRecord = z.infer<typeof estateRecord>;
export type EstateItem = z.infer<typeof estateItem>;
export type EstateRelease = z.infer<typeof estateRelease>;

/** The federation, and the epoch and id of the `claim-query` that a record answers. */
interface Asked extends Pick<SealContext, 'federationId' | 'epoch'> {
  readonly queryId: string;
}

/**
 * A record names people, so it travels sealed like every other identity.
 *
 * @param recipient - the X-Wing key that the query binds, base64url
 */
export const sealEstateRecord = (asked: Asked, recipient: string, record: EstateRecord): Promise<string> =>
  sealTo(contextOf(asked, recipient), utf8(JSON.stringify(record)));

/** @throws CryptoError HPKE_FAILED if it was not sealed for this query; ProtocolError TEXT_INVALID if it is no record */
export async function openEstateRecord(asked: Asked, keyPair: SealingKeyPair, sealed: string): Promise<EstateRecord> {
  const bytes = await openSealed(contextOf(asked, encodeBase64url(keyPair.publicKey)), keyPair, sealed);
  try {
    return estateRecord.parse(JSON.parse(fromUtf8(bytes)));
  } catch (cause) {
    throw new ProtocolError('TEXT_INVALID', 'record of the estate is malformed', { cause });
  }
}

/** There is no sender, because the response's signature names it. */
function contextOf({ federationId, epoch, queryId }: Asked, recipient: string): SealContext {
  return { type: 'estate-record', federationId, epoch, sender: '', recipient, subject: queryId };
}
