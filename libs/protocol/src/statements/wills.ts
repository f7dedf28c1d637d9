/** Statement types by which a recovery takes over a will (docs/protocol/recovery.md). */
import { defineStatement } from './define.js';
import { backupIdField, signingKeyField, statementIdField } from './fields.js';

/** A guardian, after meeting a recovery's claimant again, states that a will is hers although no backup proves it. */
export const willMatch = defineStatement('will-match', 'guardian', {
  claimId: statementIdField,
  backupId: backupIdField,
  /** The owner key that the claimant has lost. The match counts only while this key holds the will. */
  ownerKey: signingKeyField,
});

/** A recovery replaces a will's owner key without opening it. Signed by the session key and the new owner key. */
export const willOwnerKey = defineStatement('will-owner-key', 'claimant', {
  claimId: statementIdField,
  backupId: backupIdField,
  /** The will's newest version. */
  manifestId: statementIdField,
  newOwnerKey: signingKeyField,
});
