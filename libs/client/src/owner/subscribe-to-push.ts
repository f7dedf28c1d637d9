/** Subscribes a browser to push notifications about claims on its backups. */
import { acrossEpochs } from '../core/across-epochs.js';
import {
  withProgress,
  InputError,
  openFederation,
  readState,
  type ClientContext,
  type JoinedFederation,
} from '../core/index.js';
import { requestHealth } from './health/request.js';
import { getOwnerKey } from './owner-key.js';

/** Input to {@link subscribeToPush}. */
export interface PushInput {
  /** The push subscription's endpoint. It is bound to the key of the guardian whose portal requested it. */
  readonly endpoint: string;
  /** URL of the portal that this device uses. */
  readonly page: string;
}

/**
 * Registers a push endpoint with the guardian that serves the portal, once per owner key. Idempotent.
 *
 * Call it again with each `checkUp`: the browser can replace the endpoint, a recovery changes the owner key, and a
 * guardian that was restored, or left and joined again, may have lost the subscription.
 *
 * @example
 * ```ts
 * const { endpoint } = await registration.pushManager.subscribe({ userVisibleOnly: true, applicationServerKey });
 * await subscribeToPush(context, { endpoint, page: location.origin });
 * ```
 * @returns the number of backups that the subscription covers
 * @throws InputError NOT_ENROLLED if the device has no backup with that guardian; RefusedError, UnreachableError
 */
export async function subscribeToPush(context: ClientContext, input: PushInput): Promise<number> {
  const { backups } = await readState(context);
  let watched = 0;
  for (const federationId of new Set(backups.map((backup) => backup.federationId))) {
    // The portal's guardian may have joined since the last refresh.
    watched += await acrossEpochs(
      context,
      await openFederation(context, federationId),
      (federation) => subscribe(context, federation, input),
      (covered) => covered === 0,
    );
  }
  if (watched === 0) throw new InputError('NOT_ENROLLED', 'this device has no backup with the guardian of this page');
  return watched;
}

/** @returns the number of backups that the page's guardian holds. It stores no subscription for a key without any. */
async function subscribe(
  context: ClientContext,
  federation: JoinedFederation,
  { endpoint, page }: PushInput,
): Promise<number> {
  const guardian = federation.guardians.find(({ urls }) => urls.some((url) => `${page}/`.startsWith(`${url}/`)));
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
