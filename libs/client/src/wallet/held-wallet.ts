/** Finds the backup or pending enrolment that holds a wallet. Makes no request. */
import { memoize } from '@wardkeep/crypto/internal';
import { FEDIMINT_WALLET_KIND, parseEnvelopeOf, type FedimintWallet } from '@wardkeep/protocol/internal';
import { isRenewed } from '../claimant/recovery/is-renewed.js';
import type { DeviceState, StoredBackup } from '../core/index.js';
import type { StoredSecret } from '../core/state/contents-state.js';
import { plainCheckOf } from '../owner/changes/contents.js';
import type { InviteDifference } from '../secrets/fedimint/invite-summary.js';
import { compareInvites, isCheckOf } from '../secrets/fedimint/wallet-check.js';

/** A wallet within one version. */
export interface HeldWallet<Version = StoredBackup> extends InviteDifference {
  readonly version: Version;
  /** The wallet's secret, or the seed of a backup that has its invites as notes. */
  readonly secret: StoredSecret;
  readonly others: readonly StoredSecret[];
}

/** Wallets stored a `bip39` seed and such notes before they had a kind of their own. */
export const isInviteNote = ({ kind, label }: Pick<StoredSecret, 'kind' | 'label'>): boolean =>
  kind === 'note' && label.startsWith('Fedimint invite');

/** Prefers a version that names the app, and then the latest. */
export function findHeld<Version extends Pick<StoredBackup, 'backupId' | 'contents'>>(
  versions: readonly Version[],
  wallet: FedimintWallet,
): HeldWallet<Version> | null {
  const found = versions.flatMap((version) => {
    const { backupId, contents } = version;
    return (contents?.secrets ?? []).flatMap((secret, _, all): HeldWallet<Version>[] => {
      const { kind, check } = secret;
      const held = { version, secret, others: all.filter((each) => each !== secret) };
      if (kind === FEDIMINT_WALLET_KIND && check !== undefined && isCheckOf(check, backupId, wallet))
        return [{ ...held, ...compareInvites(secret, backupId, wallet) }];
      const isSeed = kind === 'bip39' && all.some(isInviteNote) && check === plainCheckOf(backupId, wallet.mnemonic);
      return isSeed ? [{ ...held, added: null, loses: 'federation' }] : [];
    });
  });
  return found.findLast(({ secret }) => secret.kind === FEDIMINT_WALLET_KIND) ?? found.at(-1) ?? null;
}

/** Each wallet is compared with each backup. */
const pathsOf = memoize((manifest) => parseEnvelopeOf(manifest, 'manifest').body.header.paths, 64);

/** False for a will, which does not protect its owner. */
export const hasRecoveryPath = ({ manifest }: Pick<StoredBackup, 'manifest'>): boolean =>
  pathsOf(manifest).recovery !== undefined;

/** A check value can only be tested for one wallet number at a time, and apps count from 0. */
const TESTED_WALLET_NUMBERS = 16;

/** Whether a version has the wallet's mnemonic, as a seed or as one of this app's wallets. */
export function holdsSeed(
  { backupId, contents }: Pick<StoredBackup, 'backupId' | 'contents'>,
  wallet: FedimintWallet,
): boolean {
  const numbers = [wallet.walletNumber, ...Array.from({ length: TESTED_WALLET_NUMBERS }, (_, at) => at)];
  return (contents?.secrets ?? []).some(({ kind, check }) =>
    kind === FEDIMINT_WALLET_KIND && check !== undefined
      ? numbers.some((walletNumber) => isCheckOf(check, backupId, { ...wallet, walletNumber }))
      : check === plainCheckOf(backupId, wallet.mnemonic),
  );
}

/** Leaves out wills, the backups that this device has deleted, and the ids in `except`. */
export const findWalletBackup = (
  { backups }: DeviceState,
  wallet: FedimintWallet,
  except: readonly string[] = [],
): HeldWallet | null =>
  findHeld(
    backups.filter((each) => each.endsAt === undefined && hasRecoveryPath(each) && !except.includes(each.backupId)),
    wallet,
  );

/** Whether the backup has all that the wallet's invites say, and was renewed after any recovery. */
export const isUpToDate = ({ added, version }: HeldWallet): boolean => added?.length === 0 && isRenewed(version);
