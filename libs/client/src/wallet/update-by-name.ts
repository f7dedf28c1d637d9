/** Updates a backup that is locked by a name, which needs nothing from its owner (docs/adr/wallets.md). */
import { parseEnvelopeOf, type BackupSecret } from '@wardkeep/protocol/internal';
import { federationTime } from '../core/clock-correction.js';
import {
  InputError,
  openFederation,
  readState,
  type ClientContext,
  type DeviceState,
  type StoredBackup,
} from '../core/index.js';
import { pendingActsOf } from '../owner/acts/pending-acts.js';
import { exposuresOf } from '../owner/answers.js';
import { commitRenewal } from '../owner/changes/commit-renewal.js';
import { compareSecrets } from '../owner/changes/compare-secrets.js';
import { describeSecrets } from '../owner/changes/contents.js';
import type { EnrolmentResult } from '../owner/enrolment/stage-and-commit.js';
import { isUnattendedVersion } from '../owner/enrolment/stored-enrolment.js';
import { isSameBackup } from '../owner/same-backup.js';
import { guardiansUnconfirmed, hasAgreed, hasFurtherFederation } from './guardian-warning.js';
import { isUpToDate, type HeldWallet } from './held-wallet.js';
import type { ProtectWalletRequest } from './protection.js';
import { confirmIdentity, invitesDropped, wouldLose } from './update-wallet.js';

/** Guardians accept seven renewals a week. A wallet whose invites keep changing leaves six of them to its owner. */
const UNATTENDED_INTERVAL_MS = 7 * 86_400_000;

/** Why an update that the owner has not asked for must wait. */
export type PutOffReason = 'claim' | 'death-notice' | 'act-pending' | 'too-soon' | 'unreachable';

const PUT_OFF = {
  claim: 'someone has opened the backup',
  'act-pending': 'guardians have yet to confirm a request of the owner',
  'too-soon': 'the wallet has updated the backup within the last 7 days',
};

export class PutOffError extends InputError {
  constructor(readonly reason: keyof typeof PUT_OFF) {
    super('UPDATE_PUT_OFF', `the update is put off: ${PUT_OFF[reason]}`);
  }
}

/**
 * An update would repeat a change of conditions that only she may resend. After a release it would close the backup to her other
 * heirs (promise 4). The renewal itself asks guardians about claims and death notices.
 *
 * @throws PutOffError
 */
export function requireQuiet(state: DeviceState, { backupId }: StoredBackup): void {
  if (exposuresOf(state).some((each) => each.backupId === backupId)) throw new PutOffError('claim');
  if (pendingActsOf(state).some((each) => each.backupId === backupId)) throw new PutOffError('act-pending');
}

/** An attempt that was never committed counts too, because guardians keep what was staged. */
const isTooSoon = (versions: readonly Pick<StoredBackup, 'policy' | 'manifest'>[], now: number): boolean =>
  versions
    .filter(isUnattendedVersion)
    .some(({ manifest }) => now < parseEnvelopeOf(manifest, 'manifest').body.issuedAt + UNATTENDED_INTERVAL_MS);

/**
 * The update is unattended unless the owner has just agreed to a warning, so a wallet that calls by itself shows no sign of life.
 *
 * @returns null if the backup needs no new version
 */
export async function updateByName(
  context: ClientContext,
  held: HeldWallet,
  request: ProtectWalletRequest,
  secret: BackupSecret,
): Promise<EnrolmentResult | null> {
  const { version: stored } = held;
  const { federationId, backupId } = stored;
  const { wallet, minReceipts, otherSecrets = [] } = request;
  const federation = await openFederation(context, federationId);
  const identity = await confirmIdentity(context, federation, stored, request);
  const state = await readState(context);
  const pending = state.enrolments.filter((each) => isSameBackup(each, stored));
  if (isUpToDate(held) && pending.length === 0 && otherSecrets.length === 0) return null;
  if (held.loses !== 'nothing' && request.mayDropInvites !== true) throw invitesDropped(held.loses);
  const differences = compareSecrets(held.others, await describeSecrets(backupId, otherSecrets, null), 'not-recorded');
  if (differences.length > 0) throw wouldLose('its other secrets may differ from otherSecrets, so use renew');
  if (isUpToDate(held) && pending.length === 0) return null;
  const isAttended = hasAgreed(context, federationId, request);
  if (!isAttended) {
    if (hasFurtherFederation(held, wallet)) throw guardiansUnconfirmed();
    if (!pending.every(isUnattendedVersion)) throw wouldLose('the owner has begun a renewal: resume or drop it first');
    requireQuiet(state, stored);
    if (isTooSoon([stored, ...pending], federationTime(context, federation))) throw new PutOffError('too-soon');
  }
  const secrets = [{ ...secret, label: held.secret.label }, ...otherSecrets];
  const renewal = { federationId, backupId, identity, lock: 'name', secrets, minReceipts } as const;
  return commitRenewal(context, { ...renewal, isUnattended: !isAttended });
}
