import { isPassingCode } from '@wardkeep/client/internal';
import { toFileError } from '../input/file-error.js';
import { CLI_ERROR_CODES, CliError, NodeError } from './cli-error.js';
import { EXIT, type ExitCode } from './exit-codes.js';

/** An error as the CLI reports it. */
interface Failure {
  readonly exitCode: ExitCode;
  readonly code: string;
  /** Lower case, no secret. */
  readonly message: string;
  /** Additional `--json` fields, such as `guessesLeft`. */
  readonly extras: Readonly<Record<string, unknown>>;
}

/** Error codes with a dedicated exit code, whether a guardian or the client raised them. */
const EXIT_OF_CODE: Readonly<Record<string, ExitCode>> = Object.freeze({
  WRONG_MEMORABLE: EXIT.wrongMemorable,
  NOT_APPROVED: EXIT.notApproved,
  DELAY_NOT_OVER: EXIT.notApproved,
  NOT_MATCHED: EXIT.notApproved,
  EVIDENCE_MISSING: EXIT.notApproved,
  DEATH_UNCHECKED: EXIT.notApproved,
  JOINS_TOO_FEW: EXIT.notApproved,
  OWNER_NOT_SILENT: EXIT.notApproved,
  HELD: EXIT.notApproved,
  PATH_LOCKED: EXIT.locked,
  REHEARSALS_USED_UP: EXIT.locked,
  REHEARSALS_TOO_MANY: EXIT.locked,
  GUESS_LIMIT_REACHED: EXIT.locked,
  TOO_FEW_GUARDIANS: EXIT.tooFewGuardians,
  CLAIM_CLOSED: EXIT.refused,
});

/** The only error properties that are copied into the `--json` output. */
const SHOWN = [
  'guessesLeft',
  'limit',
  'standing',
  'status',
  'dispute',
  'needed',
  'got',
  'missing',
  'retryAfterMs',
  'acceptsAdmissionCode',
  'culprits',
  'releasableAt',
  'versions',
  'incomplete',
  'unavailable',
  'claims',
] as const;

/** Error classes that mean a guardian or the protocol rejected the request. */
const REJECTION_NAMES: ReadonlySet<string> = new Set(['RefusedError', 'ProtocolError', 'ClaimClosedError']);

/** Classifies any thrown value. Matches names and codes, not classes, so that it need not load the whole client. */
export function failureOf(error: unknown): Failure {
  if (error instanceof CliError) {
    return { exitCode: CLI_ERROR_CODES[error.code], code: error.code, message: error.message, extras: error.extras };
  }
  if (error instanceof NodeError) {
    const { code, message, extras } = error;
    return { exitCode: code === 'USAGE' ? EXIT.usage : (EXIT_OF_CODE[code] ?? EXIT.refused), code, message, extras };
  }
  if (!(error instanceof Error)) return unexpected(String(error));
  const rejection = findMajorityRejection(error) ?? error;
  const code = codeOf(rejection);
  if (code === null) return unexpected(error.message);
  const ofFile = toFileError(rejection);
  if (ofFile !== null) return failureOf(ofFile);
  const extras = { ...extrasOf(rejection), ...('isPending' in error && { isPending: error.isPending }) };
  const fallback = exitOfClass(rejection.name, code);
  return { exitCode: EXIT_OF_CODE[code] ?? fallback, code, message: rejection.message, extras };
}

/** Guardians that ask to wait are as temporary as absent ones, so scripts get the same exit code for both. */
function exitOfClass(name: string, code: string): ExitCode {
  if (name === 'TooFewGuardiansError') return isPassingCode(code) ? EXIT.tooFewGuardians : EXIT.refused;
  return REJECTION_NAMES.has(name) ? EXIT.refused : EXIT.failed;
}

const unexpected = (message: string): Failure => failureOf(new CliError('UNEXPECTED', message));

function codeOf(error: Error): string | null {
  return 'code' in error && typeof error.code === 'string' ? error.code : null;
}

function extrasOf(error: Error): Record<string, unknown> {
  const own = error as unknown as Record<string, unknown>;
  const shown = SHOWN.filter((name) => own[name] !== undefined).map((name) => [name, own[name]] as const);
  const guardians = 'outcomes' in error ? { guardians: guardiansOf(error.outcomes) } : {};
  const inherited = typeof own.extras === 'object' ? own.extras : {};
  return { ...inherited, ...Object.fromEntries(shown), ...guardians };
}

interface GuardianOutcome {
  readonly index: number;
  readonly kind: string;
  readonly error?: Error & { readonly code?: string; readonly reason?: string };
}

function guardiansOf(outcomes: unknown): readonly { index: number; outcome: string; code?: string | undefined }[] {
  if (!Array.isArray(outcomes)) return [];
  // The reason tells a guardian that is ahead of this device from one that has other keys.
  return (outcomes as GuardianOutcome[]).map(({ index, kind, error }) => ({
    index,
    outcome: kind,
    code: kind === 'moved' ? error?.reason : error?.code,
  }));
}

/** The most common rejection if enough guardians responded; it explains the failure better than the count. */
function findMajorityRejection(error: Error): Error | null {
  if (codeOf(error) !== 'TOO_FEW_GUARDIANS' || !('outcomes' in error) || !('needed' in error)) return null;
  const outcomes = error.outcomes as GuardianOutcome[];
  const refused = outcomes.filter(({ kind }) => kind === 'refused');
  const responded = outcomes.filter(({ kind }) => kind === 'refused' || kind === 'ok');
  if (refused.length === 0 || responded.length < Number(error.needed)) return null;
  const count = (code: string | undefined): number => refused.filter((other) => other.error?.code === code).length;
  const [commonest] = [...refused].sort((a, b) => count(b.error?.code) - count(a.error?.code));
  return commonest?.error ?? null;
}
