/** Statement types of an owner's check-up (docs/protocol/backups.md#check-up). */
import * as z from 'zod';
import { defineStatement } from './define.js';
import {
  backupIdField,
  backupVersionField,
  base64urlOf,
  digestField,
  indexField,
  nonceField,
  pathField,
  pushEndpointField,
  statementIdField,
} from './fields.js';

/** An owner challenges one guardian to prove that it holds its shares. The response is a `health` statement. */
export const checkUpRequest = defineStatement('check-up-request', 'owner', {
  /** The addressed guardian. Without it, another guardian could replay the request there first and use up its nonce. */
  guardianIndex: indexField,
  nonce: nonceField,
  /** Web push endpoint of the owner's browser. If omitted, the stored endpoint is unchanged. */
  push: pushEndpointField.optional(),
  /** Asks the guardian to mail a code to the owner's address in a policy's plan, to test that mail arrives. */
  mailCode: z
    .strictObject({
      policyId: statementIdField,
      /** Six digits, chosen by the owner's device. */
      code: z.string().regex(/^\d{6}$/),
    })
    .optional(),
});

/** Proof that a guardian holds one path of a backup: Schnorr proofs of kᵢ and sᵢ, bound to the owner's nonce. */
const heldPath = z.strictObject({
  path: pathField,
  shardDigest: digestField,
  /** Schnorr proof of the share kᵢ. */
  oprfProof: base64urlOf(64),
  /** Schnorr proof of the share sᵢ, or in suite 2 Okamoto proof of sᵢ and bᵢ. */
  releaseProof: z.union([base64urlOf(64), base64urlOf(96)]),
});

/** A guardian's response to a check-up: the owner's backups that it knows, with proofs that it holds its shares. */
export const health = defineStatement('health', 'guardian', {
  nonce: nonceField,
  backups: z
    .array(
      z.strictObject({
        backupId: backupIdField,
        backupVersion: backupVersionField,
        manifestId: statementIdField,
        /** The state of this version on the guardian's node. */
        status: z.enum(['staged', 'committed', 'quarantined']),
        /** Whether this guardian has its shares. If not, the backup is under-replicated. */
        held: z.boolean(),
        paths: z.array(heldPath).max(2),
      }),
    )
    .max(64),
});
