/** A joined federation: its guardians, their addresses and an API client for each. */
import { inSteps } from '@wardkeep/crypto/internal';
import {
  hasGuardian,
  type FederationId,
  type Membership,
  type SealedConfig,
  type UrlAnnouncement,
} from '@wardkeep/protocol/internal';
import { guardianUrlsOf, contactsOf, learnAnnouncements } from './announcements.js';
import type { ClientContext } from './context.js';
import { InputError } from './errors.js';
import type { GuardianApi } from './guardian-api.js';
import { PeerLocator } from './guardian-locator.js';
import { splitError, verifiedMembership, verifiedMembershipInSteps } from './merge-memberships.js';
import { provingSender, type SenderContext } from './prove-sender.js';
import type { DeviceState, FederationState } from './state/device-state.js';
import { readState } from './state/store.js';

/** A federation with a verified membership, and an API client for each guardian. */
export interface JoinedFederation {
  readonly federationId: FederationId;
  readonly membership: Membership;
  /** The current config: `membership.current`. */
  readonly config: SealedConfig;
  /** URLs by guardian index. Guardians without a known URL are omitted. */
  readonly urls: ReadonlyMap<number, readonly string[]>;
  /** The latest contact text of each current guardian, by index. */
  readonly contacts: ReadonlyMap<number, string>;
  /** One client per current guardian, in index order. */
  readonly guardians: readonly GuardianApi[];
  /** Guardians that left in the last epoch transition and have a known URL. Used only to locate the federation. */
  readonly former: readonly GuardianApi[];
  /** The guardians' wind-down declarations. */
  readonly windingDown: readonly string[];
  /** Unverified votes for the app's home. */
  readonly homeVotes: readonly string[];
}

/** The API clients for the given indexes, in that order. Unknown indexes are skipped. */
export function guardiansOf(federation: JoinedFederation, indexes: Iterable<number>): readonly GuardianApi[] {
  return [...indexes].flatMap((index) => federation.guardians.filter((guardian) => guardian.index === index));
}

/**
 * Builds the API clients for a verified membership.
 *
 * @param announcements - verified announcements by signing key; later requests add newer ones in place
 */
export function federationOf(
  context: SenderContext,
  membership: Membership,
  announcements: Map<string, UrlAnnouncement>,
  { windingDown = [], homeVotes = [] }: Partial<Pick<JoinedFederation, 'windingDown' | 'homeVotes'>> = {},
): JoinedFederation {
  const config = membership.current;
  const known = guardianUrlsOf(membership, announcements);
  const locator = new PeerLocator(membership, announcements, context.rng);
  const transportTo = (index: number) =>
    hasGuardian(config, index) ? provingSender(context, config.federationId, index) : context.transport;
  const call = (indexes: readonly number[]): readonly GuardianApi[] => locator.callsTo(indexes, transportTo);
  return {
    federationId: config.federationId,
    membership,
    config,
    urls: new Map([...known].filter(([index]) => hasGuardian(config, index))),
    contacts: contactsOf(membership, announcements),
    guardians: call(config.guardians.map(({ index }) => index)),
    former: call([...known.keys()].filter((index) => !hasGuardian(config, index))),
    windingDown,
    homeVotes,
  };
}

/** @throws InputError NOT_JOINED */
export function getFederationState(state: DeviceState, federationId: FederationId): FederationState {
  const found = state.federations.find((federation) => federation.federationId === federationId);
  if (found === undefined) throw new InputError('NOT_JOINED', 'this device has not joined that federation');
  return found;
}

/**
 * Loads a joined federation from the device state. Makes no request, so the config may be stale; `refreshFederation`
 * updates it.
 *
 * @example
 * ```ts
 * const { config, urls } = await openFederation(context);
 * for (const { index, name } of config.guardians) console.log(name, urls.get(index));
 * ```
 * @param federationId - optional if the device has joined only one
 * @throws InputError NOT_JOINED, STATE_MALFORMED; FederationSplitError
 * @throws ProtocolError if the stored membership fails verification
 */
export async function openFederation(context: ClientContext, federationId?: FederationId): Promise<JoinedFederation> {
  const state = await readState(context);
  const stored = federationId === undefined ? onlyFederation(state) : getFederationState(state, federationId);
  requireNotSplit(stored);
  const membership = await verifiedMembershipInSteps(stored.membership, stored.federationId);
  const known = new Map<string, UrlAnnouncement>();
  await inSteps(() => learnAnnouncements(known, stored.announcements, membership));
  return federationOf(context, membership, known, {
    windingDown: stored.windingDown ?? [],
    homeVotes: stored.home ?? [],
  });
}

/** @throws FederationSplitError if the device has recorded two conflicting memberships */
export function requireNotSplit({ federationId, membership, split }: FederationState): void {
  if (split === undefined) return;
  throw splitError(verifiedMembership(membership, federationId), verifiedMembership(split, federationId));
}

function onlyFederation(state: DeviceState): FederationState {
  const [only, ...others] = state.federations;
  if (only === undefined || others.length > 0) {
    throw new InputError(
      'NOT_JOINED',
      `specify the federation: this device has joined ${String(state.federations.length)}`,
    );
  }
  return only;
}
