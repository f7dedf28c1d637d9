/** What a claim shows while the node may have forgotten a veto. Times are milliseconds since 1970. */
import { LIMITS } from '../limits.js';
import { addSeconds, isReached } from '../times.js';
import { rejection } from '../verdict.js';
import type { BackupState } from './status/backup-state.js';
import { hasExpiredFor, type ClaimState } from './status/claim-state.js';

/**
 * A wait that is over opens nothing on a paused node, so it still shows as running (promises 10 and 11). Its date is the
 * earliest that restarting all waits now would allow.
 */
export function duringRecordGap<Item extends { readonly state: BackupState; readonly readyAt?: number | null }>(
  item: Item,
  claim: ClaimState,
  now: number,
): Item {
  const { status, heirs, releasableAt: heldSince } = item.state;
  if (status !== 'releasable' || heldSince === null || hasExpiredFor(claim, item.state, now)) return item;
  const at = addSeconds(now, LIMITS.restartNoticeSeconds);
  const refusal = rejection('DELAY_NOT_OVER', 'the guardians were restored, and the wait has to start again', { at });
  const state: BackupState = {
    ...item.state,
    status: 'waiting',
    releasableAt: at,
    heldSince,
    ...(heirs !== undefined && { heirs: { ...heirs, refusal } }),
  };
  return { ...item, state, ...(isReached(item.readyAt ?? null, at) && { readyAt: at }) };
}
