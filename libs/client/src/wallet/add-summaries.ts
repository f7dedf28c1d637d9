/** Adds the summary of its invites to a wallet that was stored without a valid one. That works while the app still names the same guardians. */
import type { FedimintWallet } from '@wardkeep/protocol/internal';
import { changeState, type ClientContext, type DeviceState, type StoredBackup } from '../core/index.js';
import type { StoredSecret } from '../core/state/contents-state.js';
import { summariseInvites } from '../secrets/fedimint/invite-summary.js';
import { findStoredInvites, isCheckOf } from '../secrets/fedimint/wallet-check.js';

/** @returns the same object if there is nothing to add */
function summarised(secret: StoredSecret, backupId: string, wallets: readonly FedimintWallet[]): StoredSecret {
  const { check } = secret;
  if (check === undefined) return secret;
  const wallet = wallets.find((each) => isCheckOf(check, backupId, each));
  const invites = wallet && findStoredInvites(check, backupId, wallet);
  if (!invites) return secret;
  const inviteSummary = summariseInvites(backupId, { ...wallet, invites });
  return inviteSummary === secret.inviteSummary ? secret : { ...secret, inviteSummary };
}

/** Writes only if `state` lacks a summary. */
export async function addSummaries(
  context: ClientContext,
  state: DeviceState,
  wallets: readonly FedimintWallet[],
): Promise<void> {
  const update = (backup: StoredBackup): StoredBackup => {
    const { backupId, contents } = backup;
    if (contents?.secrets === undefined) return backup;
    const secrets = contents.secrets.map((secret) => summarised(secret, backupId, wallets));
    const isSame = contents.secrets.every((secret, at) => secret === secrets[at]);
    return isSame ? backup : { ...backup, contents: { ...contents, secrets } };
  };
  if (state.backups.some((each) => update(each) !== each))
    await changeState(context, (now) => ({ ...now, backups: now.backups.map(update) }));
}
