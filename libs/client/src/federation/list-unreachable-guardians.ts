/** Finds the guardians that are down, so that an app can say so before the owner types a secret. */
import { cryptoReady } from '@wardkeep/crypto/internal';
import type { FederationId } from '@wardkeep/protocol/internal';
import { acrossEpochs } from '../core/across-epochs.js';
import {
  type ClientContext,
  isBusyCode,
  type JoinedFederation,
  openFederation,
  UnreachableError,
} from '../core/index.js';

const TIMEOUT_MS = 8000;

/**
 * Asks each current guardian. The result is advice only: a guardian that responds may still refuse an enrolment.
 *
 * @example
 * ```ts
 * if ((await listUnreachableGuardians(context)).length > 0) console.warn('the backup may have to wait');
 * ```
 * @param federationId - optional if the device has joined only one
 * @returns the indexes of the guardians that gave no valid response in time, other than a request to wait
 * @throws InputError NOT_JOINED
 */
export async function listUnreachableGuardians(
  context: ClientContext,
  federationId?: FederationId,
): Promise<readonly number[]> {
  await cryptoReady();
  const known = await openFederation(context, federationId);
  // A silent guardian may have left since the device last looked.
  return acrossEpochs(
    context,
    known,
    (current) => listSilent(context, current),
    (silent) => silent.length > 0,
  );
}

async function listSilent(context: ClientContext, { guardians }: JoinedFederation): Promise<readonly number[]> {
  const timeout = new AbortController();
  const timer = setTimeout(() => timeout.abort(), TIMEOUT_MS);
  const signal = context.signal === undefined ? timeout.signal : AbortSignal.any([timeout.signal, context.signal]);
  const responses = await Promise.allSettled(guardians.map((guardian) => guardian.federation({ signal })));
  clearTimeout(timer);
  context.signal?.throwIfAborted();
  return guardians.filter((_, at) => isDown(responses[at])).map(({ index }) => index);
}

const isDown = (response: PromiseSettledResult<unknown> | undefined): boolean =>
  response?.status === 'rejected' &&
  !(response.reason instanceof UnreachableError && isBusyCode(response.reason.problemCode));
