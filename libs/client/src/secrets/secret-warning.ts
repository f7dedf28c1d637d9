/** The warnings of `checkSecret`. Later releases may add values. */
export type SecretWarning =
  /** A seed or share has a wrong, missing or misplaced word. */
  | 'wrong-word'
  /** A key or descriptor fails its checksum. */
  | 'wrong-character'
  /** Other text, perhaps a passphrase, stands beside a seed. */
  | 'extra-text'
  /** The words are valid in two formats, which open different wallets. Ask for the wallet app. */
  | 'two-formats'
  /** The words are valid only for Electrum, as one in 200 mistyped BIP-39 seeds is. The kind `electrum` settles it. */
  | 'maybe-electrum'
  /** The secret is valid, but not in the format that its kind names. */
  | 'other-format'
  /** Its kind names a seed or key, but none was found. Or it has 25 seed words, which cannot be checked. */
  | 'unrecognised'
  /** A Monero seed that is not in English has the right check word. Its spelling is unchecked. */
  | 'weak-checksum'
  /** A descriptor has no checksum. */
  | 'no-checksum'
  /** There are only public keys. */
  | 'public-key'
  /** There are only addresses, which cannot restore a wallet. */
  | 'address-only'
  /** The seed or key is encrypted. Files get no such warning, because any of them may have a password: say so for all. */
  | 'needs-password'
  /** Only the account that exported this file from a password manager can open it. */
  | 'needs-account'
  /** A share needs others, or a descriptor has too few private keys to spend. */
  | 'one-of-several'
  /** A key of a multisig wallet, which also needs its descriptor. */
  | 'multisig'
  /** A Fedimint invite is altered or cut short. */
  | 'broken-invite'
  /** The file has nothing but zeros, erased bytes or white space. */
  | 'blank-file'
  /** A PDF or a zip archive lacks its end. */
  | 'cut-short'
  /** The file only points to a document. */
  | 'link-file'
  /** A journal beside the file holds part of its data. */
  | 'database-in-use'
  /** A SQLite database uses a write-ahead log, and `hasJournal` was omitted. */
  | 'database-may-be-in-use';
