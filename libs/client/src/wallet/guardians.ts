/** Names a federation's guardians, so that a wallet can show its user whom she trusts and whom to call. */
import { cryptoReady } from '@wardkeep/crypto/internal';
import type { FederationId } from '@wardkeep/protocol/internal';
import { confirmCurrent } from '../core/confirm-current.js';
import { openFederation, type ClientContext, type JoinedFederation } from '../core/index.js';
import { beginOperation } from '../core/spare-time.js';
import { membershipView } from '../device/federation-view.js';
import { inviteCodeOf, type FedimintMeta } from '../federation/fedimint-invite.js';
import { discover } from '../federation/join.js';

/** A guardian as he presents himself. */
export interface GuardianContact {
  /** His number in the federation, from 1. */
  readonly index: number;
  /** The name that he chose. */
  readonly name: string;
  /** How to reach him, such as a telephone number. It may be empty. */
  readonly contact: string;
}

/** A Wardkeep federation and its guardians. Any federation can choose these names, so only `fingerprint` identifies it. */
export interface FederationGuardians {
  /** The Wardkeep federation, not a Fedimint one. */
  readonly federationId: FederationId;
  /** The federation's name. */
  readonly name: string;
  /** In the order of their indexes. */
  readonly guardians: readonly GuardianContact[];
  /** Twelve public words that the user can compare with any guardian. They are no seed, and change with a reshare. */
  readonly fingerprint: readonly string[];
}

function guardiansIn(federation: JoinedFederation): FederationGuardians {
  const view = membershipView(federation.membership, federation);
  const guardians = view.guardians.map(({ index, name, contact }) => ({ index, name, contact }));
  return { federationId: view.federationId, name: view.name, guardians, fingerprint: view.fingerprint };
}

/**
 * Asks who the guardians of an invite are. Show them before a first backup. It makes the checks of `join`, but does not
 * join or use up the invite, so the user can still decline.
 *
 * @example
 * ```ts
 * const { name, guardians } = await fetchGuardians(context, consensusMeta);
 * console.log(`${name}: ${guardians.map((guardian) => guardian.name).join(', ')}`);
 * ```
 * @param invite - a Wardkeep invite, or Fedimint consensus meta that contains one
 * @throws InputError INPUT_INVALID if the meta has no invite; as `join`
 */
export async function fetchGuardians(
  context: ClientContext,
  invite: string | FedimintMeta,
): Promise<FederationGuardians> {
  context = await beginOperation(context);
  const { membership, announcements, nodes } = await discover(context, inviteCodeOf(invite));
  return guardiansIn(await confirmCurrent(context, membership, announcements, nodes));
}

/**
 * Names the guardians of a joined federation as the device last saw them, for example when a notice says to call them.
 * Makes no request.
 *
 * @param federationId - optional if the device has joined only one
 * @throws InputError NOT_JOINED; FederationSplitError
 */
export async function joinedGuardians(
  context: ClientContext,
  federationId?: FederationId,
): Promise<FederationGuardians> {
  await cryptoReady();
  return guardiansIn(await openFederation(context, federationId));
}
