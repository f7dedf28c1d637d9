/** Decides when a wallet must ask its user before guardians hold her seed without a sentence (docs/adr/wallets.md). */
import { canonicalWallet, type FederationId, type FedimintWallet } from '@wardkeep/protocol/internal';
import { InputError, readState, type ClientContext, type DeviceState, type StoredBackup } from '../core/index.js';
import { beginOperation } from '../core/spare-time.js';
import { consentTo } from '../owner/changes/consent.js';
import { hasMemorable, hasNameLock } from '../owner/version-locks.js';
import { factsOf, mayAddFederation } from '../secrets/fedimint/invite-summary.js';
import { fetchGuardians, joinedGuardians, type FederationGuardians } from './guardians.js';
import { findHeld, findWalletBackup, holdsSeed, type HeldWallet } from './held-wallet.js';
import type { ProtectWalletRequest } from './protection.js';

/** Name these guardians to the user, and ask whether she trusts them: “They could take all the money in this wallet.” */
export interface GuardianWarning extends FederationGuardians {
  /** Why she must be asked. */
  readonly reason: 'has-sentence' | 'other-federation' | 'unknown-seed';
  /** Pass it to `protectWallet` if she agrees. It covers these guardians, this wallet and its federations, in this process. */
  readonly consent: string;
}

type Reason = GuardianWarning['reason'];

const federationsOf = ({ invites }: FedimintWallet): string[] =>
  [...new Set(invites.map((invite) => factsOf(invite).federation))].sort();

/**
 * A federation's own guardians can take its money anyway, and they chose the Wardkeep guardians in its meta. So only a seed
 * that holds no other money needs no question.
 */
export function findReasonToAsk({ backups, enrolments }: DeviceState, request: ProtectWalletRequest): Reason | null {
  const { wallet, invite, isNewSeed, otherSecrets = [] } = request;
  const isEarlierAttempt = (each: (typeof enrolments)[number]) =>
    hasNameLock(each) && findHeld([each], wallet) !== null;
  const earlier = [...backups, ...enrolments.filter((each) => !isEarlierAttempt(each))].filter((each) =>
    holdsSeed(each, wallet),
  );
  if (earlier.some(hasMemorable)) return 'has-sentence';
  if (isNewSeed !== true || earlier.length > 0 || otherSecrets.length > 0) return 'unknown-seed';
  return typeof invite === 'object' && federationsOf(wallet).length === 1 ? null : 'other-federation';
}

/** Whether the wallet may have a federation that its backup lacks. */
export const hasFurtherFederation = ({ secret, version }: HeldWallet, wallet: FedimintWallet): boolean =>
  secret.inviteSummary === undefined || mayAddFederation(secret.inviteSummary, version.backupId, wallet);

function consentOf(context: ClientContext, guardians: FederationId, wallet: FedimintWallet): string {
  const { mnemonic, app, walletNumber } = wallet;
  return consentTo(context, { guardians, mnemonic, app, walletNumber, federations: federationsOf(wallet) });
}

/** Whether the user has just agreed to the warning about these guardians. */
export const hasAgreed = (context: ClientContext, guardians: FederationId, request: ProtectWalletRequest): boolean =>
  request.consent !== undefined && request.consent === consentOf(context, guardians, request.wallet);

export const guardiansUnconfirmed = (): InputError =>
  new InputError(
    'GUARDIANS_UNCONFIRMED',
    'these guardians could take all the money in this wallet: show fetchGuardianWarning, and pass its consent',
  );

/**
 * Says whether the user must be asked before `protectWallet` takes this request. That concerns only backups that are locked by
 * her name. Call it before the first backup, and **before the wallet joins another federation**, with that federation's invites
 * added: the guardians already hold the seed, so they can take any money that it receives there. It stores nothing, and makes
 * no request for a wallet that has a backup.
 *
 * If she declines a first backup, offer one with a sentence. If she declines a federation, do not join it with this seed.
 *
 * @example
 * ```ts
 * const request = { wallet: { ...wallet, invites: [...wallet.invites, ...further] } };
 * const warning = await fetchGuardianWarning(context, request);
 * if (warning === null || (await ownerTrusts(warning.guardians))) {
 *   if (warning !== null) await protectWallet(context, { ...request, consent: warning.consent });
 *   await joinFedimint(further);
 * }
 * ```
 * @returns null if there is nothing to ask
 * @throws InputError INPUT_INVALID if a first backup has no invite; ProtocolError FEDIMINT_WALLET_INVALID; as `fetchGuardians`
 */
export async function fetchGuardianWarning(
  context: ClientContext,
  request: ProtectWalletRequest,
): Promise<GuardianWarning | null> {
  context = await beginOperation(context);
  const wallet = canonicalWallet(request.wallet);
  const { lock, insteadOf, mayMakeNewKey } = request;
  const state = await readState(context);
  const held = findWalletBackup(state, wallet);
  const warn = (guardians: FederationGuardians, reason: Reason): GuardianWarning => ({
    ...guardians,
    reason,
    consent: consentOf(context, guardians.federationId, wallet),
  });
  if (held !== null && insteadOf !== held.version.backupId && mayMakeNewKey !== true) {
    if (!hasNameLock(held.version) || !hasFurtherFederation(held, wallet)) return null;
    return warn(await joinedGuardians(context, held.version.federationId), 'other-federation');
  }
  const reason = lock === 'name' ? findReasonToAsk(state, { ...request, wallet }) : null;
  return reason && warn(await guardiansOfNew(context, request, held?.version), reason);
}

function guardiansOfNew(context: ClientContext, { invite }: ProtectWalletRequest, former: StoredBackup | undefined) {
  if (invite !== undefined) return fetchGuardians(context, invite);
  if (former === undefined) throw new InputError('INPUT_INVALID', 'this wallet has no backup yet: give an invite');
  return joinedGuardians(context, former.federationId);
}
