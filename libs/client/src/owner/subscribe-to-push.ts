/** Subscribes a browser to push notifications about claims on its backups. */
import { type FederationId, PUSH_KEY_PATH, pushKeyResponse } from '@wardkeep/protocol/internal';
import { acrossEpochs } from '../core/across-epochs.js';
import {
  collect,
  withProgress,
  InputError,
  openFederation,
  readState,
  UnreachableError,
  type ClientContext,
  type GuardianApi,
  type JoinedFederation,
  type RequestOptions,
} from '../core/index.js';
import { joinUrl } from '../core/transport.js';
import { requestHealth } from './health/request.js';
import { getOwnerKey } from './owner-key.js';

/** Result of {@link fetchPushKeys}. */
export interface PushKeys {
  /** How many guardians to subscribe to: n − q + 1, so that any q who approve a claim include one of them. */
  readonly wanted: number;
  /** Every current guardian, with its VAPID key in base64url; null if it did not give one. */
  readonly guardians: readonly { readonly index: number; readonly key: string | null }[];
}

/**
 * Asks each guardian for the key that a push subscription needs. It uses the stored guardians, so call it after `checkUp`.
 *
 * @param federationId - optional if the device has joined only one federation
 */
export async function fetchPushKeys(context: ClientContext, federationId?: FederationId): Promise<PushKeys> {
  const { guardians, config } = await openFederation(context, federationId);
  const waiting = { step: 'check-up', retries: 0, need: config.size.rejectionsToClose, hearsOthers: true } as const;
  const { outcomes } = await collect(context, guardians, requestPushKey, waiting);
  return {
    wanted: config.size.rejectionsToClose,
    guardians: outcomes.map((outcome) => ({ index: outcome.index, key: outcome.kind === 'ok' ? outcome.value : null })),
  };
}

/** The response is not signed. A false key only spoils the subscription to that guardian, which can stay silent anyway. */
async function requestPushKey(
  { index, urls, transport }: GuardianApi,
  { timeoutMs, signal }: RequestOptions & { readonly timeoutMs: number },
): Promise<string> {
  const request = {
    method: 'GET',
    path: PUSH_KEY_PATH,
    timeoutMs: Math.ceil(timeoutMs / urls.length),
    signal,
  } as const;
  let cause: unknown;
  for (const url of urls) {
    try {
      return pushKeyResponse.parse((await transport.send({ ...request, url: joinUrl(url, PUSH_KEY_PATH) })).body).key;
    } catch (error) {
      cause = error;
    }
  }
  throw new UnreachableError(index, 'GUARDIAN_UNREACHABLE', { cause });
}

/** Input to {@link subscribeToPush}. */
export interface PushInput {
  /** The endpoint of a push subscription that was made with this guardian's key. */
  readonly endpoint: string;
  /** The guardian's index. */
  readonly guardian: number;
  /** Optional if the device has joined only one federation. */
  readonly federationId?: FederationId;
}

/**
 * Registers a push endpoint with one guardian, once per owner key. Idempotent. A service worker has one subscription, which is
 * bound to one key, so each guardian needs a worker scope of its own.
 *
 * Call it again with each `checkUp`: the browser can replace the endpoint, a recovery changes the owner key, and a
 * guardian that was restored may have lost the subscription.
 *
 * @example
 * ```ts
 * const { wanted, guardians } = await fetchPushKeys(context);
 * for (const { index, key } of guardians.filter((each) => each.key !== null).slice(0, wanted)) {
 *   const { pushManager } = await activeWorkerAt(`./push/${index}/`);
 *   const { endpoint } = await pushManager.subscribe({ userVisibleOnly: true, applicationServerKey: key });
 *   await subscribeToPush(context, { endpoint, guardian: index });
 * }
 * ```
 * @returns the number of backups that the subscription covers
 * @throws InputError NOT_ENROLLED if the device has no backup with that guardian; RefusedError, UnreachableError
 */
export async function subscribeToPush(context: ClientContext, input: PushInput): Promise<number> {
  // The guardian may have joined since the last refresh.
  const watched = await acrossEpochs(
    context,
    await openFederation(context, input.federationId),
    (federation) => subscribe(context, federation, input),
    (covered) => covered === 0,
  );
  if (watched === 0) throw new InputError('NOT_ENROLLED', 'this device has no backup with this guardian');
  return watched;
}

/** @returns the number of backups that the guardian holds. It stores no subscription for a key without any. */
async function subscribe(
  context: ClientContext,
  federation: JoinedFederation,
  { endpoint, guardian: wanted }: PushInput,
): Promise<number> {
  const guardian = federation.guardians.find(({ index }) => index === wanted);
  if (guardian === undefined) return 0;
  const held = new Set<string>();
  const owners = await ownerKeysOf(context, federation);
  for (const owner of owners) {
    const { body } = await withProgress(context, 'check-up', () =>
      requestHealth(context, federation, owner, guardian, {}, { push: endpoint }),
    );
    for (const { backupId } of body.backups) held.add(backupId);
  }
  const { backups } = await readState(context);
  return backups.filter(({ federationId, backupId }) => federationId === federation.federationId && held.has(backupId))
    .length;
}

async function ownerKeysOf(context: ClientContext, { federationId }: JoinedFederation) {
  const state = await readState(context);
  const own = state.backups.filter((backup) => backup.federationId === federationId);
  const keys = new Set(own.map(({ ownerKey }) => ownerKey));
  return [...keys].map((ownerKey) => getOwnerKey(state, { federationId, ownerKey }));
}
