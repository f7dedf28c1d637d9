/** Notices for a wallet to show, and their derivation from a check-up. */
import {
  type BackupId,
  type FederationId,
  type FederationSize,
  backupIdField,
  type AwaitedGuardians,
  type SeedDoubt,
} from '@wardkeep/protocol/internal';
import { claimOverview } from '../device/views.js';
import type { DeviceState, StoredBackup } from '../core/index.js';
import { findActs, type ActType, type PendingAct } from '../owner/acts/pending-acts.js';
import { lacksMailSender, type BackupHealth, type CheckUpResult } from '../owner/health/result.js';
import { liveClaims } from '../check-up/seen-claims.js';
import type { PutOffReason } from './update-by-name.js';

/** If a taken-over, deleted or lost backup has a `wallet`, then `wallets[wallet]` needs `protectWallet` with `insteadOf`. */
type BackupNotice =
  /** Another device claims the backup. Unless the user made the claim, pass this notice to `veto`. */
  | {
      type: 'claim';
      claimId: string;
      kind: 'recovery' | 'inheritance';
      words: readonly string[];
      approvals: number;
      releasableAt: number | null;
      /** Present if no date is known. Show none, and urge a veto now: the release may follow at any time. */
      awaitedGuardians?: AwaitedGuardians;
      /** Set if `releasableAt` moves on until a warning reaches the user. Show the least time that is left, and no date. */
      isDateMoving?: true;
    }
  /** Another device now owns the backup, or has opened it. Unless that was the user, she should move her funds. `released` stands until `answerRelease`. */
  | { type: 'taken-over' | 'released'; at?: number; wallet?: number }
  /**
   * Guardians believe that this device is stolen, and refuse its changes. If it never was, she must ask them to revoke that, and
   * can pause a claim from its warning mail. Otherwise she imports her new device's state, or backs up with `mayMakeNewKey`.
   */
  | { type: 'overridden'; from: number }
  /**
   * Someone else may know the seeds of this restored backup. Move their funds, and call `answerDoubt`. If the app has not kept
   * them, call `restoreWallet` with this id as `backup`, and `startsAgain`. If it has a `wallet`, the app uses such a seed as its
   * own, and must stop.
   */
  | {
      type: 'sweep-unfinished';
      doubt: SeedDoubt;
      /** Until when her claim returns the seeds again. Later she needs a new claim, with its meetings and its wait. Absent after `dropClaim`. */
      opensUntil?: number;
      wallet?: number;
    }
  /** Her veto was sent, but too few guardians have confirmed it. The claim may go on, so she should call them. */
  | { type: 'veto-pending'; claimId: string }
  /** Someone has reported her death. `checkIn` refutes it. */
  | { type: 'death-notice'; answerBy: number }
  /** Another device with the same owner key has deleted or renewed the backup. */
  | { type: 'deleted' | 'replaced'; wallet?: number }
  /** A restore made the guardians forget her deletion, or her last change of conditions. She must repeat it. */
  | { type: 'forgotten' }
  /** A thief may have changed the conditions of a restored item. Show `fetchConditions`, then call `chooseConditions`. */
  | { type: 'choose-conditions' }
  /** What the lost device did can keep her heirs from a restored item until she renews it. */
  | { type: 'heirs-blocked' }
  /** Only `healthy` of the `guardians` proved that they hold their parts. */
  | {
      type: 'unhealthy';
      healthy: number;
      guardians: number;
      /** How many of the others were only slow, and may well hold theirs. `checkWalletsFully` waits for them. */
      slow?: number;
      isRecoverable: boolean;
      isLost?: true;
      /** With `isLost`: this earlier version opens instead, with the secrets, words and heirs of its time. */
      olderVersion?: number;
      /** A restore made the guardians forget that this device recovered it. Do not call it lost: she must restore it again. */
      isRecoveryForgotten?: true;
      wallet?: number;
    }
  /** It lacks her new memorable information, phrase or address, or it names a removed heir, or he may know its phrase. If she wants it so, call `keepUnchanged`. */
  | { type: 'change-unfinished'; subject: 'heir' | 'memorable' | 'phrase' | 'known-phrase' | 'mail' }
  /** The backup was made `withoutSpare`, and still has none. She must keep her own copy. */
  | { type: 'no-spare' }
  /** Neither a mail nor a guardian's message would warn her of a claim. */
  | { type: 'no-warning'; reason: 'no-address' | 'no-sender' }
  /** An interrupted backup or update. Unless it `isWaiting` for guardians, it needs `protectWallet`. */
  | { type: 'pending'; isWaiting: boolean; code: string | null; isLockedByName?: true }
  /** The backup of `wallets[wallet]` needs `protectWallet`. It lacks `invites`; null if the device cannot tell which. */
  | {
      type: 'outdated';
      wallet: number;
      invites: readonly string[] | null;
      needsPhrase: boolean;
      /** Set if it needs no memorable information. Show any `fetchGuardianWarning`, and pass its `consent`. */
      isLockedByName?: true;
    }
  /** The backup of `wallets[wallet]` is out of date, and a later `checkWallets` updates it. The earlier version still opens. */
  | { type: 'put-off'; wallet: number; cause: PutOffReason };

type FederationNotice =
  /** Claims and health are unknown, usually because the device is offline. Earlier notices may still hold. */
  | { type: 'unchecked'; code: string }
  /** Some guardians say that a claim has opened a backup, and too few responded to confirm it. She should call them now. */
  | { type: 'may-be-opened' }
  /** The client corrects for it while t guardians agree on the time. Times in notices are the guardians'. */
  | { type: 'clock-wrong'; aheadMs: number }
  /** The guardians are closing their federation, so she needs a backup elsewhere. */
  | { type: 'winding-down' }
  /** She has sent another signed act, which too few guardians have confirmed. It may take effect. When she asks, call `resendAct`. */
  | {
      type: 'act-pending';
      /** Identifies the act. */
      actId: string;
      /** What it does. */
      act: Exclude<ActType, 'veto'>;
      /** Null if a claimant or an heir has signed it. */
      backupId: BackupId | null;
      /** When it was signed. */
      signedAt: number;
    }
  /** Continue with `restoreWallet`, or end it with `withdrawClaim` or `dropClaim`. */
  | { type: 'restore-unfinished'; claimId: string };

/** Something that the user must be shown. Times are in milliseconds since 1970. Later releases may add types. */
export type WalletNotice = Readonly<
  | (BackupNotice & { federationId: FederationId; backupId: BackupId })
  | (FederationNotice & { federationId: FederationId })
  /** `wallets[wallet]` has no backup. */
  | { type: 'unprotected'; wallet: number }
  /** `wallets[wallet]` is malformed, so its backup cannot be found or updated. The `message` names the field. */
  | { type: 'invalid'; wallet: number; message: string }
>;

const URGENCY: Readonly<Record<WalletNotice['type'], number>> = {
  ...{
    claim: 0,
    overridden: 1,
    'taken-over': 1,
    released: 2,
    'sweep-unfinished': 2,
    'may-be-opened': 2,
    'veto-pending': 2,
    'death-notice': 3,
    deleted: 4,
    replaced: 5,
    forgotten: 5,
    'act-pending': 5,
    'choose-conditions': 5,
    'heirs-blocked': 5,
    'restore-unfinished': 6,
  },
  ...{ invalid: 7, unprotected: 7, outdated: 8, pending: 9, unhealthy: 10, 'winding-down': 11, 'clock-wrong': 12 },
  ...{ 'change-unfinished': 8, 'no-spare': 9, 'put-off': 9, unchecked: 13, 'no-warning': 14 },
};

export const byUrgency = (a: WalletNotice, b: WalletNotice): number => URGENCY[a.type] - URGENCY[b.type];

export function pendingNotice({
  type: act,
  actId,
  federationId,
  backupId,
  claimId,
  signedAt,
}: PendingAct): WalletNotice {
  if (act !== 'veto') return { type: 'act-pending', federationId, actId, act, backupId, signedAt };
  return { type: 'veto-pending', federationId, backupId: backupIdField.parse(backupId), claimId: claimId ?? '' };
}

/** The notices that follow from one federation's check-up. */
export function checkUpNotices(
  result: CheckUpResult,
  state: DeviceState,
  { federationId, size }: { readonly federationId: FederationId; readonly size: FederationSize },
): WalletNotice[] {
  const own = state.claims.map(claimOverview);
  const backups = state.backups.filter((each) => each.federationId === federationId);
  const about = (backupId: string) => ({ federationId, backupId: backupIdField.parse(backupId) });
  return [
    ...liveClaims(result.claims, own, size)
      .filter(({ isOwn }) => !isOwn)
      .flatMap(({ backupIds, claimId, kind, words, approvals, releasableAt, awaitedGuardians, isDateMoving }) => {
        const when = {
          releasableAt,
          ...(awaitedGuardians && { awaitedGuardians }),
          ...(isDateMoving && { isDateMoving }),
        };
        return backupIds.map(
          (id) => ({ type: 'claim', ...about(id), claimId, kind, words, approvals, ...when }) as const,
        );
      }),
    ...result.backups.flatMap(({ backupId, overriddenFrom: from }) =>
      from === undefined ? [] : [{ type: 'overridden', ...about(backupId), from } as const],
    ),
    ...result.deaths
      .filter(({ isAnswered }) => !isAnswered)
      .map(({ backupId, answerBy }) => ({ type: 'death-notice', ...about(backupId), answerBy }) as const),
    ...backups.flatMap((stored) =>
      result.backups
        .filter(({ backupId }) => backupId === stored.backupId)
        .flatMap((health) => healthNotices(health, stored, result.isHeard))
        // Her own deletion may be spreading.
        .filter(
          ({ type }) =>
            type !== 'deleted' || findActs(state, { type: 'deletion', backupId: stored.backupId }).length === 0,
        )
        .map((notice) => ({ ...notice, ...about(stored.backupId) })),
    ),
  ];
}

function healthNotices(health: BackupHealth, { endsAt }: StoredBackup, isHeard: boolean): BackupNotice[] {
  const { healthy, guardians, isRecoverable, isLost, olderVersion, isRecoveryForgotten } = health;
  const loss = {
    ...(isLost && { isLost }),
    ...(olderVersion !== undefined && { olderVersion }),
    ...(isRecoveryForgotten && { isRecoveryForgotten }),
  };
  if (health.takenOver !== null) return [{ type: 'taken-over', at: health.takenOver.at }];
  if (endsAt === undefined && health.deletedFrom !== undefined) return [{ type: 'deleted' }];
  if (health.replacedBy !== undefined) return [{ type: 'replaced' }];
  const notices: BackupNotice[] = health.hasForgottenChange ? [{ type: 'forgotten' }] : [];
  if (endsAt !== undefined) return notices;
  if (health.hasConditionsToChoose) notices.push({ type: 'choose-conditions' });
  if (health.areHeirsBlocked) notices.push({ type: 'heirs-blocked' });
  if (health.hasNoSpare) notices.push({ type: 'no-spare' });
  const slow = [...guardians.values()].filter((holding) => holding === 'slow').length;
  const counts = { healthy, guardians: guardians.size, ...(slow > 0 && { slow }) };
  if (isLost ?? (isHeard && health.isUnderHeld)) notices.push({ type: 'unhealthy', ...counts, isRecoverable, ...loss });
  if (isHeard && lacksMailSender(health.mail)) notices.push({ type: 'no-warning', reason: 'no-sender' });
  return notices;
}
