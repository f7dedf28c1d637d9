/** Error codes of the `wardkeep-guardian` commands. */
export type StartErrorCode =
  /** The operating system denied access to a file, folder or port. */
  | 'ACCESS_DENIED'
  /** A listener's host is not an address of this machine. */
  | 'ADDRESS_UNAVAILABLE'
  /** The folder already contains a node. */
  | 'ALREADY_INITIALISED'
  /** Another process is using the folder. */
  | 'ALREADY_RUNNING'
  /** `node.json`, another settings file or an option is invalid. */
  | 'CONFIG_INVALID'
  /** `DATABASE_URL` selects another database engine than the node was created with. */
  | 'DATABASE_DIFFERS'
  /** The database is in the early format, which cannot be migrated. */
  | 'DATABASE_EARLY_FORMAT'
  /** The database has a migration that this version does not know, or that has changed. */
  | 'DATABASE_NEWER'
  /** The database cannot be opened or migrated. */
  | 'DATABASE_UNAVAILABLE'
  /** `DATABASE_URL` is not a valid PostgreSQL URL. */
  | 'DATABASE_URL_INVALID'
  /** The disk is full. */
  | 'DISK_FULL'
  /** The output file already exists. */
  | 'FILE_EXISTS'
  /** The root key is missing or malformed, or does not decrypt the keys in the database. */
  | 'KEY_FILE_INVALID'
  /** The root key file's mode is not 0600. */
  | 'KEY_FILE_PERMISSIONS'
  /** The database contains no node keys. */
  | 'KEYS_MISSING'
  /** A restore would discard keys for a pending reshare. */
  | 'KEYS_WOULD_BE_LOST'
  /** The folder has no `node.json`. */
  | 'NOT_INITIALISED'
  /** The command needs a node that is running and in service. */
  | 'NOT_RUNNING'
  /** A path is unusable, for example too long for the console socket. */
  | 'PATH_INVALID'
  /** Another program uses a listener's port. */
  | 'PORT_IN_USE'
  /** The file system is read-only. */
  | 'READ_ONLY'
  /** A route lacks a valid access rule. This is a programming error. */
  | 'ROUTES_UNSAFE'
  /** The operation needs the root key, but the node is sealed. */
  | 'SEALED'
  /** The share file has damaged parts. */
  | 'SHARE_DAMAGED'
  /** The folder holds a guardian of another federation than the share file. */
  | 'SHARE_OF_OTHER_FEDERATION'
  /** The folder holds another guardian than the share file. */
  | 'SHARE_OF_OTHER_GUARDIAN'
  /** The share file is from an earlier epoch than the node. */
  | 'SHARE_STALE'
  /** The node was restored after the share file was written. */
  | 'SHARE_SUPERSEDED'
  /** A restore would discard shares that the share file lacks. */
  | 'SHARES_WOULD_BE_LOST'
  /** The snapshot before a migration could not be written. */
  | 'SNAPSHOT_FAILED'
  /** The TLS certificate or key is unusable. */
  | 'TLS_INVALID'
  /** A listener or URL outside loopback is configured without TLS. */
  | 'TLS_REQUIRED'
  /** A command-line argument is missing or invalid. */
  | 'USAGE';

/** A failure of a `wardkeep-guardian` command. The operator sees its code and message on standard error. */
export class StartError extends Error {
  override readonly name = 'StartError';

  /** @param message - Lower case, no full stop, no secret; says what to do. */
  constructor(
    readonly code: StartErrorCode,
    message: string,
    options?: ErrorOptions,
  ) {
    super(message, options);
  }
}
