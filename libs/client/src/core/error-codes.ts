/** Error codes of the client. */

/** Every code that this package raises itself. A `RefusedError` has the guardian's code instead. */
export const CLIENT_ERROR_CODES = [
  // One guardian is unavailable: retry later or ask another.
  /** A guardian could not be reached. */
  'GUARDIAN_UNREACHABLE',
  /** A guardian did not respond in time. */
  'GUARDIAN_TIMEOUT',
  /** A guardian asked the client to retry later. */
  'GUARDIAN_BUSY',
  // One guardian is faulty or Byzantine: continue without it.
  /** A guardian's response is invalid, so it is faulty or Byzantine. */
  'ANSWER_INVALID',
  // One guardian is in a different epoch: refresh the federation and continue.
  /** A guardian is in another epoch than this device. */
  'FEDERATION_MOVED',
  // The federation as a whole.
  /** Too few guardians responded successfully. */
  'TOO_FEW_GUARDIANS',
  /** The federation has two conflicting current configs. */
  'FEDERATION_SPLIT',
  // Recovery.
  /** The memorable information is wrong. */
  'WRONG_MEMORABLE',
  /** The guess limit is reached. */
  'PATH_LOCKED',
  /** The claim is not approved, or a release condition is not met yet. */
  'NOT_APPROVED',
  /** The claim is closed. */
  'CLAIM_CLOSED',
  /** No matching backup exists under this identity. */
  'BACKUP_NOT_FOUND',
  /** Several versions can be recovered, and the caller must select one. */
  'BACKUP_AMBIGUOUS',
  /** The backup does not decrypt, or its manifest is not the owner's. */
  'BACKUP_DAMAGED',
  /** The backup needs memorable information or the heirs' phrase. */
  'MEMORABLE_MISSING',
  // Emergency recovery from share files.
  /** There are fewer share files than the recovery threshold. */
  'SHARES_TOO_FEW',
  /** The share files belong to different federations. */
  'SHARES_OF_FEDERATIONS',
  /** The share files belong to different epochs. */
  'SHARES_OF_EPOCHS',
  /** Two share files belong to the same guardian. */
  'SHARES_ALIKE',
  /** A share file is damaged, or its guardian was not in a federation. */
  'SHARE_UNFIT',
  /** Too few of the share files contain parts of the backup. */
  'BACKUP_INCOMPLETE',
  // Device state.
  /** The stored or exported device state cannot be parsed. */
  'STATE_MALFORMED',
  /** The device state was written by a newer version. */
  'STATE_UNSUPPORTED',
  /** The device state is in the early format. */
  'STATE_EARLY_FORMAT',
  /** Another process or tab is using the device state. */
  'STATE_BUSY',
  /** A move omits statements that the guardians no longer return. */
  'STATE_OUTDATED',
  /** The passphrase is wrong, or the encrypted data was altered. */
  'PASSPHRASE_WRONG',
  /** A passphrase is required, or is too short. */
  'PASSPHRASE_MISSING',
  /** The passphrase has a character that this device's Unicode version lacks. */
  'PASSPHRASE_UNSUPPORTED',
  /** The device has not joined that federation, or the federation is ambiguous. */
  'NOT_JOINED',
  /** The device has no such backup, owner key or pending enrolment. */
  'NOT_ENROLLED',
  /** The device has no such claim. */
  'NOT_CLAIMED',
  /** A document that waited on the device for its upload is damaged or gone. Add it again. */
  'DOCUMENT_LOST',
  /** An interrupted enrolment cannot be resumed, because the guardians have changed. */
  'ENROLMENT_OUTDATED',
  /** Guardians report that the backup is deleted, perhaps by another device. A renewal undoes that. */
  'BACKUP_DELETED',
  /** A thief may have set the conditions of a recovered backup or will. Choose your own conditions, or your own version. */
  'CONDITIONS_UNCONFIRMED',
  /** A claim is open under the owner's name. Ask her, veto it or confirm that it is hers, and repeat the call. */
  'CLAIM_OPEN',
  /** An unattended update was not made, because of a claim, a death notice or a wallet's recent update. Try again later. */
  'UPDATE_PUT_OFF',
  /** Someone else may have chosen this backup's seeds. Open it only to move its funds, and enrol the new seed as a new backup. */
  'SEED_DOUBTED',
  /** A backup that is locked by a name needs a phone number with its country code, a mail address, a slip or a saved kit. */
  'GROUND_MISSING',
  // Invalid arguments.
  /** An argument is invalid. */
  'INPUT_INVALID',
  /** A new secret is provably broken as its kind: its checksum fails, or it is blank or only a shortcut. */
  'SECRET_BROKEN',
  /** The word lists that check a new seed could not be fetched, so nothing was saved. Repeat the call. */
  'SECRET_UNCHECKED',
  // Vultisig vault shares.
  /** The file is not a valid Vultisig vault share. */
  'VAULT_SHARE_DAMAGED',
  /** A change would replace, drop or loosen something, and the owner has not agreed to these differences. */
  'CHANGE_NOT_CONFIRMED',
  /** The vault share's password is wrong, or the file was altered. */
  'VAULT_PASSWORD_WRONG',
  /** The same guardians would hold shares from several devices of one vault. */
  'VAULT_SHARES_TOGETHER',
  /** The new version would discard another share of the same vault. */
  'VAULT_SHARE_REPLACED',
  // Updates of a wallet's backup.
  /** Rehearsals are used up or unsupported, so nothing was changed. Renew the backup with `renew`. */
  'MEMORABLE_UNCONFIRMED',
  /** The backup has a phrase for heirs, and the same phrase was not given. */
  'PHRASE_UNCONFIRMED',
  /** The backup may hold a Fedimint federation, API secret or guardians that the wallet lacks. */
  'INVITES_DROPPED',
  /** The guardians could take money that the user has not agreed to trust them with. Show `fetchGuardianWarning`. */
  'GUARDIANS_UNCONFIRMED',
] as const;

export type ClientErrorCode = (typeof CLIENT_ERROR_CODES)[number];
