import { type ConditionId, CONDITIONS } from '@wardkeep/operator';
import { StartError } from '../../platform/start-error.js';
import { codeOf, toStartError } from '../../platform/system-fault.js';
import { DeadlineError } from '../../platform/tasks/deadline.js';

/** One result of a check. Its texts are sentences, and never contain a secret. */
export interface Finding {
  /** `skipped` means that something could not be checked. Only `warning` and `failed` count as trouble. */
  readonly status: 'ok' | 'skipped' | 'warning' | 'failed';
  readonly message: string;
  readonly remedy?: string;
  /** The error code with which the node would fail. */
  readonly code?: string;
  readonly condition?: ConditionId;
}

export const ok = (message: string): Finding => ({ status: 'ok', message });
export const skipped = (message: string, remedy: string): Finding => ({ status: 'skipped', message, remedy });
export const warning = (message: string, remedy: string): Finding => ({ status: 'warning', message, remedy });
export const failed = (message: string, remedy: string): Finding => ({ status: 'failed', message, remedy });

export const NEEDS_CONFIGURATION = skipped(
  'Not checked, because the settings that it needs could not be read.',
  'Correct the configuration, and run doctor again.',
);

/** Reports an error. The message of an unknown error is left out, because it could quote a connection string. */
export function failedWith(cause: unknown, remedy: string): Finding {
  if (cause instanceof DeadlineError) return failed(`No result within ${cause.limitMs / 1000} seconds.`, remedy);
  const error = toStartError(cause, 'the check failed');
  if (error instanceof StartError) return { ...failed(toSentence(error.message), remedy), code: error.code };
  const kind = codeOf(error) || (error instanceof Error ? error.name : 'unknown');
  return failed(`The check failed unexpectedly (${kind}).`, remedy);
}

/** Capitalises only a plain word, never a file or setting name. */
export function toSentence(message: string): string {
  const text = message.replace(/^[a-z](?=[a-z]*[ :])/, (letter) => letter.toUpperCase());
  return /[.!?]$/.test(text) ? text : `${text}.`;
}

export function conditionFinding(id: ConditionId, detail: string): Finding {
  const { severity, summary, remedy } = CONDITIONS[id];
  const status = severity === 'critical' ? 'failed' : 'warning';
  return { status, message: `${summary}. ${detail}`, remedy, condition: id };
}

export const formatTime = (time: number): string =>
  `${new Date(time).toISOString().slice(0, 16).replace('T', ' ')} UTC`;
