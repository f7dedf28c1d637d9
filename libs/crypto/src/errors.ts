/** All error codes of this package. */
export const cryptoErrorCodes = Object.freeze([
  /** The ciphertext does not authenticate under this key and associated data. */
  'AEAD_FAILED',
  /** The identity does not decrypt the age file, or its header is altered. */
  'AGE_IDENTITY_WRONG',
  /** A bech32m code was mistyped or truncated. */
  'BECH32_CHECKSUM',
  /** The text is not bech32m, or is too long. */
  'BECH32_MALFORMED',
  /** A bech32m code mixes upper and lower case. */
  'BECH32_MIXED_CASE',
  /** A bech32m code has an unexpected prefix. */
  'BECH32_PREFIX',
  /** A byte string has the wrong length or encoding. */
  'BYTES_MALFORMED',
  /** A log checkpoint is not a well-formed signed note. */
  'CHECKPOINT_MALFORMED',
  /** An age file fails authentication. */
  'FILE_ALTERED',
  /** The file is not an age file, or its header is damaged. */
  'FILE_MALFORMED',
  /** An age file ends early, or its last chunk is damaged. */
  'FILE_TRUNCATED',
  /** A function given to `setHost` is missing or returns a wrong result, or the engine has no Unicode support. */
  'HOST_INVALID',
  /** An HPKE key is unusable, or the ciphertext does not authenticate. */
  'HPKE_FAILED',
  /** Share indexes are missing, repeated or outside 1 to 255. */
  'INDEX_INVALID',
  /** The text is not canonical JSON (RFC 8785). */
  'JSON_NOT_CANONICAL',
  /** A value cannot be represented in the supported subset of JSON. */
  'JSON_UNSUPPORTED',
  /** Curve arithmetic was used before `cryptoReady` resolved, or the portable build before `setHost`. */
  'NOT_READY',
  /** Padding is missing or not canonical. */
  'PADDING_INVALID',
  /** An argument is out of range. */
  'PARAMETER_INVALID',
  /** The passphrase does not decrypt the age file, or its header is altered. */
  'PASSPHRASE_WRONG',
  /** A group element is the identity. */
  'POINT_IDENTITY',
  /** A point is not canonically encoded, or a key has small order. */
  'POINT_INVALID',
  /** A scalar is malformed, unreduced or zero. */
  'SCALAR_INVALID',
  /** Shamir parameters or shards are invalid. */
  'SHARDS_INVALID',
  /** A checkpoint has no valid signature by the expected key. */
  'SIGNATURE_INVALID',
] as const);

export type CryptoErrorCode = (typeof cryptoErrorCodes)[number];

/** The only error that this package throws deliberately. Its message never contains a secret. */
export class CryptoError extends Error {
  readonly code: CryptoErrorCode;

  /** @param message - lower case; names the field and the bound, never a secret */
  constructor(code: CryptoErrorCode, message: string, options?: ErrorOptions) {
    super(message, options);
    this.name = 'CryptoError';
    this.code = code;
  }
}
