/** Sends a call to a running trial: HTTP over a Unix socket, which only the folder's owner can open. */
import { once } from 'node:events';
import { request, type IncomingMessage } from 'node:http';
import { join } from 'node:path';
import { json } from 'node:stream/consumers';
import type { TrialCalls, TrialStatus } from './api.js';

/** A failed call. Its `code` is one of the `wardkeep` command's, or a node's. */
export class TrialError extends Error {
  override readonly name = 'TrialError';

  constructor(
    readonly code: string,
    message: string,
    options?: ErrorOptions,
  ) {
    super(message, options);
  }
}

export type CallName = keyof TrialCalls | 'close';

/** What the trial's socket and its `--json` output say. */
export type Answer = ({ ok: true } & TrialStatus) | { ok: false; code: string; message: string };

export const socketOf = (dir: string): string => join(dir, 'trial.sock');

/** @throws TrialError */
export function statusIn(answer: Answer): TrialStatus {
  if (!answer.ok) throw new TrialError(answer.code, answer.message);
  const { ok: _ok, ...status } = answer;
  return status;
}

/** @throws TrialError */
export async function sendCall(dir: string, name: CallName, input?: unknown): Promise<TrialStatus> {
  const sent = request({ socketPath: socketOf(dir), method: 'POST', path: `/${name}`, agent: false });
  const responded = once(sent.end(JSON.stringify({ input })), 'response').catch((cause: unknown) => {
    throw new TrialError('NODE_NOT_RUNNING', `no trial is running in ${dir}`, { cause });
  });
  const [response] = (await responded) as [IncomingMessage];
  return statusIn((await json(response)) as Answer);
}
