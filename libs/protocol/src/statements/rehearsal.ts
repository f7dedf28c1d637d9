/** Statement types of rehearsals (docs/protocol/rehearsal.md). All concern the recovery path, and none names a claim. */
import { defineStatement } from './define.js';
import {
  attemptField,
  backupIdField,
  base64urlOf,
  digestField,
  pointField,
  signingKeyField,
  statementIdField,
} from './fields.js';

const versionShape = { configId: statementIdField, backupId: backupIdField, manifestId: statementIdField };
const attemptShape = {
  ...versionShape,
  attempt: attemptField,
  /** SHA-256 of the blinded element α. */
  alphaDigest: digestField,
};

/** The owner asks for a version's rehearsal counter. */
export const rehearsalQuery = defineStatement('rehearsal-query', 'owner', versionShape);

/** The owner requests a ticket, and then an evaluation, for one rehearsal. */
export const rehearsalRequest = defineStatement('rehearsal-request', 'owner', attemptShape);

/** A guardian confirms that it has counted a rehearsal's number against this blinded element α and no other. */
export const rehearsalTicket = defineStatement('rehearsal-ticket', 'guardian', {
  ...attemptShape,
  /** The key that asked. Quotas are per key, so that a thief's rehearsals do not count against its successor. */
  ownerKey: signingKeyField,
});

/** A guardian's partial evaluation of the threshold OPRF for a rehearsal, with a DLEQ proof. */
export const rehearsalEvaluation = defineStatement('rehearsal-evaluation', 'guardian', {
  ...attemptShape,
  /** The blinded element α, multiplied by the guardian's share of the OPRF key. */
  beta: pointField,
  /** Shows that β was made with that share. */
  proof: base64urlOf(64),
});

/** Refunds one rehearsal. Signed by the claim key alone, which proves that the guess was right. */
export const rehearsalProof = defineStatement('rehearsal-proof', 'claimant', attemptShape);
