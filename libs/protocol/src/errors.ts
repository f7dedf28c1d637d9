/** Every code of {@link ProtocolError}, by topic. The list is closed, so a caller may switch over it exhaustively. */
export const PROTOCOL_ERROR_CODES = [
  // Statement encoding.
  /** A statement does not match the schema of its type. */
  'STATEMENT_MALFORMED',
  /** A statement is not canonical JSON (RFC 8785). */
  'STATEMENT_NOT_CANONICAL',
  /** A statement exceeds the size limit, or a config has no space left for its signatures. */
  'STATEMENT_TOO_LARGE',
  /** A statement has an unsupported protocol version. */
  'UNSUPPORTED_VERSION',
  // Statement verification.
  /** A signature does not verify, or the envelope has unexpected signatures. */
  'SIGNATURE_INVALID',
  /** A required signature is absent. */
  'SIGNATURE_MISSING',
  /** A statement's type is unknown or not the expected one. */
  'WRONG_TYPE',
  /** A statement is signed by an unexpected key or guardian. */
  'WRONG_SIGNER',
  /** A statement or config belongs to another federation. */
  'WRONG_FEDERATION',
  /** A statement is from an unexpected epoch, or one that is not known here yet. */
  'WRONG_EPOCH',
  /** A statement refers to an unknown or unexpected config. */
  'WRONG_CONFIG',
  /** A statement refers to another claim, backup, path or guardian than expected. */
  'WRONG_SUBJECT',
  /** A response is not bound to the request's nonce. */
  'WRONG_NONCE',
  /** A statement's timestamp is more than 60 seconds from the receiver's clock. */
  'CLOCK_SKEW',
  // Membership.
  /** The size and thresholds violate 3 ≤ n ≤ 50 or n/2 \< t ≤ q ≤ n. */
  'FEDERATION_SIZE_INVALID',
  /** A guardian index is not an integer from 1 to 255. */
  'GUARDIAN_INDEX_INVALID',
  /** Two guardians in a config have the same key. */
  'GUARDIAN_DUPLICATE',
  /** The federation has no guardian with this index. */
  'GUARDIAN_UNKNOWN',
  /** A guess limit or count passed to a function is out of range. */
  'LIMIT_INVALID',
  /** A guardian card is malformed or has an invalid sealing key. */
  'CARD_INVALID',
  /** A config is inconsistent, damaged or reuses an earlier key. */
  'CONFIG_INVALID',
  /** A config does not follow the previous one in the chain. */
  'CONFIG_CHAIN_BROKEN',
  /** The federation's config is older than one that is already known. */
  'EPOCH_STALE',
  /** A statement or request is for an epoch that has ended. */
  'EPOCH_OVER',
  /** A reshare certificate is inconsistent, or does not cover this config or epoch part. */
  'CERTIFICATE_INVALID',
  /** The signer's key generation has not been acknowledged. */
  'GENERATION_UNKNOWN',
  /** The signer's key has been replaced by a later generation. */
  'GENERATION_SUPERSEDED',
  /** An instance claim or acknowledgement is invalid. */
  'INSTANCE_INVALID',
  // Identity.
  /** A name is missing, too long or has invalid characters, or a lookup id has the wrong length. */
  'IDENTITY_MALFORMED',
  /** The date of birth is not a real date from 1850-01-01 on. */
  'IDENTITY_DATE_INVALID',
  /** The date of birth is in the future. */
  'IDENTITY_DATE_FUTURE',
  /** An identity does not match the signed identity digest. */
  'IDENTITY_MISMATCH',
  /** A name mixes scripts or has no transliteration. Enter the passport's Latin line. */
  'SCRIPT_NOT_SUPPORTED',
  /** A machine-readable zone cannot be parsed. */
  'MRZ_MALFORMED',
  /** An identity nonce is not 32 bytes. */
  'NONCE_LENGTH',
  // Memorable information.
  /** The memorable information is empty after normalisation. */
  'MEMORABLE_EMPTY',
  /** The memorable information exceeds 1024 bytes of UTF-8. */
  'MEMORABLE_TOO_LONG',
  /** The memorable information contains a control character. */
  'MEMORABLE_CONTROL_CHARACTER',
  /** The memorable information contains a lone surrogate or an unassigned code point. */
  'MEMORABLE_MALFORMED',
  /** Both paths of a backup have the same memorable information. */
  'MEMORABLE_REUSED',
  // Invite code.
  /** The text contains no code that starts with `wk1`. */
  'INVITE_PREFIX',
  /** An invite's fields are missing, repeated or out of bounds. */
  'INVITE_MALFORMED',
  /** An invite code has a wrong character. */
  'INVITE_ALTERED',
  /** The end of an invite code is missing. */
  'INVITE_TRUNCATED',
  /** An invite contains an invalid guardian URL. */
  'INVITE_URL_INVALID',
  /** The invite has expired. */
  'INVITE_EXPIRED',
  // Other text in place of an invite.
  /** The text is an address, not an invite. */
  'INVITE_IS_ADDRESS',
  /** The text is a guardian card, not an invite. */
  'INVITE_IS_CARD',
  /** The text is another device's exported state, not an invite. */
  'INVITE_IS_DEVICE',
  /** The text is a list of words, possibly a seed phrase, not an invite. */
  'INVITE_IS_WORDS',
  // Guardian addresses.
  /** The text is not a valid guardian address. */
  'ADDRESS_INVALID',
  /** A guardian address uses http outside loopback. */
  'ADDRESS_INSECURE',
  // Backups.
  /** A manifest or its epoch part is inconsistent. */
  'MANIFEST_INVALID',
  /** A backup id is not derived from its origin. */
  'BACKUP_ID_INVALID',
  /** The manifest MAC does not verify, so the manifest has been altered. */
  'MANIFEST_MAC_INVALID',
  /** The Argon2id parameters are below the minimum. */
  'KDF_TOO_WEAK',
  /** The Argon2id parameters are above the maximum. */
  'KDF_TOO_COSTLY',
  /** A parcel does not decrypt with this guardian's key and context. */
  'PARCEL_UNREADABLE',
  /** The payload does not match the manifest's digest or length. */
  'PAYLOAD_DIGEST_MISMATCH',
  /** The shards do not combine to the manifest's encrypted key. */
  'SHARDS_MISMATCH',
  /** A backup's plaintext is malformed or out of bounds. */
  'BUNDLE_INVALID',
  /** The payload exceeds the federation's limit. */
  'PAYLOAD_TOO_LARGE',
  /** A policy or its plan is inconsistent, out of bounds or impossible to satisfy. */
  'POLICY_INVALID',
  /** A policy's number is not above the latest known one. */
  'POLICY_STALE',
  /** A parcel's shares are malformed or incomplete. */
  'PARTS_INVALID',
  /** A share does not match its Feldman commitments, or the commitments do not match the backup. */
  'COMMITMENT_MISMATCH',
  /** A shard does not match its digest in the epoch part. */
  'SHARD_DIGEST_MISMATCH',
  /** A receipt is for another backup version. */
  'RECEIPT_INVALID',
  /** A commit has receipts from too few guardians. */
  'RECEIPTS_TOO_FEW',
  // Reshare.
  /** A reshare proposal has wrong keys, an invalid deadline or an inconsistent successor. */
  'PROPOSAL_INVALID',
  /** A reshare's course omits, repeats, invents or needlessly leaves behind a backup. */
  'COURSE_INVALID',
  /** A dealing does not match its signed root, its batch or the dealer's old share. */
  'DEALING_INVALID',
  // Claims and release.
  /** A claim, or a statement or parcel that belongs to it, is inconsistent or unreadable. */
  'CLAIM_INVALID',
  /** The claim has expired. */
  'CLAIM_EXPIRED',
  /** A vote on a claim lacks required details, or a reshare vote or promise breaks the ballot rules. */
  'VOTE_INVALID',
  /** The guardian has rejected this claim and can no longer approve it. */
  'VOTE_AFTER_REJECT',
  /** Too few distinct guardians have signed. */
  'QUORUM_NOT_REACHED',
  /** The backup's delay or waiting period has not ended. */
  'DELAY_NOT_OVER',
  /** The backup's owner has vetoed the claim. */
  'CLAIM_VETOED',
  /** An evidence file exceeds the size limit. */
  'EVIDENCE_TOO_LARGE',
  /** A ticket is for another attempt. */
  'TICKET_INVALID',
  /** An attempt has tickets from fewer than q guardians. */
  'TICKETS_TOO_FEW',
  /** An OPRF evaluation or its proof is invalid, or fewer than t guardians evaluated. */
  'EVALUATION_INVALID',
  /** The memorable information is wrong. */
  'WRONG_MEMORABLE',
  /** Released shares are unreadable, belong to another request, or do not combine to the release secret. */
  'RELEASE_INVALID',
  /** A claim cannot change from its current status to the requested one. */
  'TRANSITION_INVALID',
  // Files and text that people write.
  /** A file is not plain text, or not the JSON that is expected. The message names the line or key. */
  'TEXT_INVALID',
  /** A new passphrase could not be typed again as it is. The message names the cause. */
  'PASSPHRASE_INVALID',
  // Share files.
  /** The share file is encrypted, and no passphrase was given. */
  'PASSPHRASE_MISSING',
  /** The passphrase does not decrypt the share file. */
  'PASSPHRASE_WRONG',
  /** The rescue sheet's key or check code is missing or mistyped. The message says which. */
  'RESCUE_SHEET_INVALID',
  /** The share file opens with a rescue sheet, and none was given. */
  'RESCUE_SHEET_MISSING',
  /** The rescue sheet has a newer format. Update the software. */
  'RESCUE_SHEET_NEWER',
  /** The share file was made for another rescue sheet. */
  'RESCUE_SHEET_WRONG',
  /** The share file is damaged or was modified. */
  'SHARE_FILE_ALTERED',
  /** The share file's root key lacks the check code on the rescue sheet, so that guardian's node did not write it. */
  'SHARE_FILE_FORGED',
  /** The share file has a newer format. Update the software. */
  'SHARE_FILE_NEWER',
  /** The end of the share file is missing. */
  'SHARE_FILE_TRUNCATED',
  /** The file is not a share file. */
  'SHARE_FILE_UNKNOWN',
  // The early format.
  /** The node or card uses the early format, which this version cannot work with. */
  'NODE_EARLY_FORMAT',
  /** The file is an early-format export, which can be opened but not restored. */
  'SHARE_FILE_EARLY_FORMAT',
  // Portal.
  /** A portal's file list is empty, malformed or has duplicates. */
  'PORTAL_INVALID',
  // Fedimint wallets.
  /** A Fedimint wallet's mnemonic, invite, app or wallet number is invalid, or its text is malformed. */
  'FEDIMINT_WALLET_INVALID',
  /** A Fedimint wallet's secret has a later version. Update the app, or read the secret as text. */
  'FEDIMINT_WALLET_TOO_NEW',
] as const;

export type ProtocolErrorCode = (typeof PROTOCOL_ERROR_CODES)[number];

/**
 * A value violates the protocol.
 *
 * Callers branch on {@link ProtocolError.code}, never on the message. The message contains no secret, so it may be
 * logged.
 */
export class ProtocolError extends Error {
  override readonly name = 'ProtocolError';

  readonly code: ProtocolErrorCode;

  /** @param message - lower case, without a full stop or any secret; states the field and the bound */
  constructor(code: ProtocolErrorCode, message: string, options?: ErrorOptions) {
    super(message, options);
    this.code = code;
  }
}

/** Whether a thrown value is a {@link ProtocolError}, with the given code if there is one. */
export function isProtocolError(error: unknown, code?: ProtocolErrorCode): error is ProtocolError {
  return error instanceof ProtocolError && (code === undefined || error.code === code);
}
