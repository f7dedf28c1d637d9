/** Answers the calls of `wardkeep trial` and of `wardkeep/trial` on the trial's socket. */
import { timestampField } from '@wardkeep/protocol/internal';
import { once } from 'node:events';
import { createServer, type Server } from 'node:http';
import { json } from 'node:stream/consumers';
import * as z from 'zod';
import { CliError } from '../command/cli-error.js';
import { failureOf } from '../command/failure.js';
import { restoreCopies, saveCopies } from './fire.js';
import type { TrialFederation } from './trial-federation.js';
import { MAX_SKIP_MS } from './shifted-clock.js';
import { socketOf, type Answer, type CallName } from './unbundled/send-call.js';

const guardian = z.int();
const choice = z.strictObject({ claimId: z.string().optional(), guardians: z.array(guardian).min(1).optional() });
const identity = z.object({ surname: z.string(), givenNames: z.string(), dateOfBirth: z.string() });
const time = timestampField.optional();

type Handler = (input: unknown) => Promise<void> | void;

function taking<T>(schema: z.ZodType<T>, run: (input: T) => Promise<void>): Handler {
  return (input) => {
    const { success, data, error } = schema.safeParse(input);
    if (success) return run(data);
    const faults = error.issues.map(({ path, message }) => `${path.join('.') || 'its argument'}: ${message}`);
    throw new CliError('USAGE', `the call cannot take ${faults.join('; ')}`);
  };
}

const handlersOf = (trial: TrialFederation, close: () => Promise<void>): Readonly<Record<CallName, Handler>> => ({
  status: () => undefined,
  approve: taking(choice.default({}), (input) => trial.approve(input)),
  reject: taking(choice.default({}), (input) => trial.reject(input)),
  match: taking(choice.extend({ contact: z.string().optional(), lostAt: time }).default({}), (input) =>
    trial.match(input),
  ),
  skip: taking(z.number().min(0).max(MAX_SKIP_MS), (ms) => trial.clock.skip(ms)),
  skipWait: () => trial.skipWait(),
  stopGuardian: taking(guardian, (number) => trial.guardian(number).stop()),
  startGuardian: taking(guardian, (number) => trial.startGuardian(number)),
  reportDeath: taking(identity, (input) => trial.reportDeath(input)),
  reportStolen: taking(choice.extend({ since: time }).default({}), (input) => trial.reportStolen(input)),
  windDown: () => trial.windDown(),
  saveCopies: () => saveCopies(trial.federation),
  restoreCopies: () => restoreCopies(trial.federation),
  restartWaits: () => trial.restartWaits(),
  close,
});

/**
 * Calls run one at a time, or two could start a node twice.
 *
 * @param close - ends the trial
 * @returns the server, and a function that resolves once the calls so far have ended
 */
export async function serveTrial(
  trial: TrialFederation,
  close: () => Promise<void>,
): Promise<{ server: Server; untilIdle: () => Promise<unknown> }> {
  const handlers = new Map<string, Handler>(Object.entries(handlersOf(trial, close)));
  async function answer(name: string, body: Promise<unknown>): Promise<Answer> {
    try {
      const { input } = z.object({ input: z.unknown().optional() }).parse(await body);
      const handler = handlers.get(name);
      if (handler === undefined) throw new CliError('USAGE', `this trial has no call ${name}`);
      await handler(input);
      return { ok: true, ...trial.status };
    } catch (error) {
      const { code, message } = failureOf(error);
      return { ok: false, code, message };
    }
  }
  let previous: Promise<unknown> = Promise.resolve();
  const server = createServer((request, response) => {
    const name = request.url?.slice(1) ?? '';
    previous = previous.then(async () => response.end(JSON.stringify(await answer(name, json(request)))));
  });
  await once(server.listen(socketOf(trial.federation.plan.folder)), 'listening');
  return { server, untilIdle: () => previous };
}
