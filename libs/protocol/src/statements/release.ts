/** Statement types of attempts and releases (docs/protocol/release.md). */
import * as z from 'zod';
import { LIMITS } from '../limits.js';
import { defineStatement } from './define.js';
import {
  attemptField,
  backupIdField,
  base64urlOf,
  digestField,
  indexField,
  nonceField,
  pathField,
  pointField,
  signingKeyField,
  statementIdField,
} from './fields.js';

/** A guardian votes to raise a path's guess limit to an absolute value. It takes q guardians. */
export const unlock = defineStatement('unlock', 'guardian', {
  manifestId: statementIdField,
  path: pathField,
  /** The new total number of guesses. */
  limit: z.int().min(1).max(LIMITS.guessLimitMaximum),
  /** The only claim that gets the added guesses. A stored unlock without it serves every claim. */
  claimId: statementIdField.optional(),
});

const attemptShape = {
  configId: statementIdField,
  manifestId: statementIdField,
  path: pathField,
  attempt: attemptField,
  claimId: statementIdField,
  /** SHA-256 of the blinded element α. */
  alphaDigest: digestField,
};

/** The claimant requests a ticket for one attempt (one guess at the memorable information). */
export const attemptRequest = defineStatement('attempt-request', 'claimant', attemptShape);

/** A guardian confirms that it has counted an attempt number against this blinded element α and no other. */
export const ticket = defineStatement('ticket', 'guardian', attemptShape);

/** A guardian's partial evaluation of the threshold OPRF on α under its share kᵢ, with a DLEQ proof (RFC 9497 §2.2). */
export const evaluation = defineStatement('evaluation', 'guardian', {
  ...attemptShape,
  beta: pointField,
  /** DLEQ proof that `beta` was computed with the guardian's share of the OPRF key. */
  proof: base64urlOf(64),
});

/**
 * The claimant requests one guardian's shares. Signed by the session key and by the claim key, which proves knowledge
 * of the memorable information.
 */
export const releaseRequest = defineStatement('release-request', 'claimant', {
  claimId: statementIdField,
  manifestId: statementIdField,
  path: pathField,
  /** The attempt that produced the claim key. It does not count as a failure. */
  attempt: attemptField,
  guardianIndex: indexField,
  nonce: nonceField,
});

/**
 * A guardian records that it has released its shard and its share of s. Both are attached, sealed to the claim's
 * session key.
 */
export const release = defineStatement('release', 'guardian', {
  claimId: statementIdField,
  manifestId: statementIdField,
  path: pathField,
  requestId: statementIdField,
  /** Ids of the votes in the quorum certificate. */
  certificate: z.array(statementIdField).min(1).max(50),
  /** SHA-256 of the sealed shares. */
  sealedDigest: digestField,
});

/** A released claim replaces a backup's owner key. Signed by the session key and the claim key. */
export const ownerKey = defineStatement('owner-key', 'claimant', {
  claimId: statementIdField,
  manifestId: statementIdField,
  path: pathField,
  backupId: backupIdField,
  newOwnerKey: signingKeyField,
  /** The version was locked by a name, so opening it proved no secret. The statement outlives the manifest that says so. */
  isByName: z.literal(true).optional(),
});
