import { EXIT, type ExitCode } from './exit-codes.js';

/** Errors that the CLI detects itself, with their exit codes. */
export const CLI_ERROR_CODES = Object.freeze({
  /** An option or argument is missing or invalid. */
  USAGE: EXIT.usage,
  /** A file cannot be read or written. */
  FILE_UNREADABLE: EXIT.usage,
  /** A file has invalid content. */
  FILE_INVALID: EXIT.usage,
  /** The disk is full. */
  DISK_FULL: EXIT.failed,
  /** The output file already exists. Files are never overwritten. */
  FILE_EXISTS: EXIT.usage,
  /** No node is listening on the folder's console socket. */
  NODE_NOT_RUNNING: EXIT.failed,
  /** The node process exited unexpectedly. */
  NODE_EXITED: EXIT.failed,
  /** `guardian doctor` found a problem. */
  NODE_UNHEALTHY: EXIT.failed,
  /** Another program uses the port. */
  PORT_IN_USE: EXIT.failed,
  /** The node's response is late, too large, or does not match its schema. */
  ANSWER_INVALID: EXIT.failed,
  /** The user declined, or did not type the expected confirmation. */
  NOT_CONFIRMED: EXIT.failed,
  /** The given fingerprint does not match. */
  FINGERPRINT_DIFFERS: EXIT.refused,
  /** Several items match, and the user must select one. */
  AMBIGUOUS: EXIT.usage,
  /** Too few guardians responded to tell whether a backup has been claimed. */
  CLAIMS_UNKNOWN: EXIT.tooFewGuardians,
  /** `claim status --wait` has outlasted every wait, and the claim still needs guardians or heirs. */
  NOT_READY: EXIT.notApproved,
  /** Too few guardians could say whether a backup opens. */
  STATUS_UNKNOWN: EXIT.tooFewGuardians,
  /** `claim status --wait` found a backup whose guesses are used up. */
  NO_GUESSES_LEFT: EXIT.locked,
  /** `claim status --wait` found that the claim is stopped, or that its backup is lost or does not exist. `outlook` says which. */
  NOTHING_OPENS: EXIT.refused,
  /** `check-up` found that guardians have lost a backup, or its last change. */
  BACKUP_NOT_HELD: EXIT.failed,
  /** `rehearse` tested nothing, because the version's wrong guesses are used up. */
  REHEARSALS_USED_UP: EXIT.locked,
  /** The guardians reject this machine's signatures because its clock is wrong. */
  CLOCK_WRONG: EXIT.failed,
  /** `fedimint-cli` is not on the PATH, or is too old. */
  FEDIMINT_CLI_MISSING: EXIT.failed,
  /** `fedimint-cli` reported an error. */
  FEDIMINT_CLI_FAILED: EXIT.failed,
  /** A Fedimint federation could not be asked, so its balance is unknown. */
  FEDIMINT_UNANSWERED: EXIT.tooFewGuardians,
  /** The user interrupted the command. */ INTERRUPTED: EXIT.failed,
  /** An unexpected error occurred. */
  UNEXPECTED: EXIT.failed,
} as const satisfies Record<string, ExitCode>);
export type CliErrorCode = keyof typeof CLI_ERROR_CODES;

/** An error that the CLI detected itself. */
export class CliError extends Error {
  override readonly name = 'CliError';
  /** Additional `--json` fields. */
  readonly extras: Readonly<Record<string, unknown>>;

  /** @param message - lower case, no full stop, no secret; says what to do */
  constructor(
    readonly code: CliErrorCode,
    message: string,
    options?: ErrorOptions & { readonly extras?: CliError['extras'] },
  ) {
    super(message, options);
    this.extras = options?.extras ?? {};
  }
}

/** An error response from a node's console, with the node's own code. */
export class NodeError extends Error {
  override readonly name = 'NodeError';

  /** @param extras - extension members of the problem document */
  constructor(
    readonly code: string,
    message: string,
    readonly extras: Readonly<Record<string, unknown>> = {},
  ) {
    super(message);
  }
}

/** The node process failed. Its message already says what to do. */
export class NodeStartError extends NodeError {}
