/** Serialises errors from the worker to the page. */
import { CryptoError } from '@wardkeep/crypto/internal';
import { ProtocolError } from '@wardkeep/protocol/internal';
import {
  ClaimClosedError,
  ClaimOpenError,
  FederationSplitError,
  InputError,
  InvalidAnswerError,
  MovedError,
  NotApprovedError,
  PathLockedError,
  RefusedError,
  SeveralVersionsError,
  TooFewGuardiansError,
  UnreachableError,
  WrongMemorableError,
  type Outcome,
} from '../../core/index.js';
import { BrowserError } from '../errors.js';

/** Error classes that survive the channel. Keyed explicitly, because bundlers rename classes. */
const CLASSES = {
  BrowserError,
  ClaimClosedError,
  ClaimOpenError,
  CryptoError,
  FederationSplitError,
  InputError,
  InvalidAnswerError,
  MovedError,
  NotApprovedError,
  PathLockedError,
  ProtocolError,
  RefusedError,
  SeveralVersionsError,
  TooFewGuardiansError,
  UnreachableError,
  WrongMemorableError,
} as const;

/** Structured cloning keeps only the message of a custom error class, so the rest is sent explicitly. */
export interface SerializedError {
  readonly name: keyof typeof CLASSES;
  readonly message: string;
  /** The error's own properties, except `cause`. */
  readonly fields: Readonly<Record<string, unknown>>;
}

const NOT_FIELDS = new Set(['name', 'message', 'stack', 'cause']);

/** Serialises a thrown value. Anything but a known class becomes BrowserError WORKER_FAILED. */
export function serializeError(error: unknown): SerializedError {
  const [name] = (Object.keys(CLASSES) as SerializedError['name'][]).filter((each) => error instanceof CLASSES[each]);
  if (name === undefined) return serializeError(new BrowserError('WORKER_FAILED', describe(error)));
  const known = error as Error;
  const fields: Record<string, unknown> = Object.fromEntries(
    Object.entries(known).filter(([field]) => !NOT_FIELDS.has(field)),
  );
  if (known instanceof TooFewGuardiansError) fields.outcomes = known.outcomes.map(withoutValue);
  return { name, message: known.message, fields };
}

/** Rebuilds an instance of the original class. */
export function deserializeError({ name, message, fields }: SerializedError): Error {
  const error = Object.setPrototypeOf(new Error(message), CLASSES[name].prototype) as Error;
  return Object.assign(error, fields, { name });
}

/** Successful responses may be large and do not explain the failure. */
function withoutValue(outcome: Outcome<unknown>): Outcome<unknown> {
  return outcome.kind === 'ok' ? { ...outcome, value: undefined } : outcome;
}

/** A SyntaxError quotes the text that failed to parse, which may contain secrets. */
function describe(error: unknown): string {
  if (!(error instanceof Error)) return 'a non-error value was thrown';
  return error instanceof SyntaxError ? 'text could not be parsed' : `${error.name}: ${error.message}`;
}
