/** Merges the pending acts of two devices, without those that the other device has seen done or overtaken. */
import { isClosedStatus, parseEnvelope } from '@wardkeep/protocol/internal';
import type { DeviceState, StoredAct, StoredBackup } from '../../core/index.js';
import { describeAct } from '../../owner/acts/pending-acts.js';
import { policyNumberOf } from '../../owner/enrolment/staged-policies.js';
import { joinLists } from './join-lists.js';
import { findItem } from './merge-items.js';

type Merged = Pick<DeviceState, 'backups' | 'enrolments' | 'claims' | 'joins'>;

/** @returns the acts, oldest first */
export function mergeActs(own: DeviceState, imported: DeviceState, merged: Merged): StoredAct[] {
  const kept = (own.pendingActs ?? []).filter((act) => !isSettled(act, own, merged));
  const offered = (imported.pendingActs ?? []).filter(
    (act) => isOffered(act, own, imported, merged) && !isSettled(act, imported, merged),
  );
  const acts = joinLists(kept, offered, ({ statement }) => statement);
  if (kept.length === 0 || acts.length === kept.length) return acts;
  return acts.toSorted((a, b) => describeAct(a).signedAt - describeAct(b).signedAt);
}

const signerOf = (text: string): string => parseEnvelope(text).body.signer.key;

/**
 * An imported act counts only with the key that signed it. Her next change builds on a pending policy, so a stranger's would become
 * hers.
 */
function isOffered(act: StoredAct, own: DeviceState, imported: DeviceState, merged: Merged): boolean {
  const { type, backupId, claimId } = describeAct(act);
  const signer = signerOf(act.statement);
  if (backupId !== null) return [imported, merged].every((side) => findItem(side, backupId)?.ownerKey === signer);
  if (type === 'withdraw') {
    const known = own.claims.find((each) => each.claimId === claimId);
    if (known === undefined) return own.dropped?.some((id) => id === claimId) !== true;
    return signerOf(known.claim) === signer && !isClosedStatus(known.status ?? 'open');
  }
  // A device that has the claim or join also has its act, until that is done.
  const has = ({ claims, joins }: Merged): boolean =>
    claims.some(({ claim }) => claim === act.statement) || joins.some(({ join }) => join === act.statement);
  return has(merged) && !has(own);
}

/** Whether the merged item shows more than the device of the act knew, and that ends the act. */
function isSettled(act: StoredAct, side: DeviceState, merged: Merged): boolean {
  const { backupId, type, signedAt } = describeAct(act);
  const [before, after] = [side, merged].map(({ backups }) => backups.find((each) => each.backupId === backupId));
  if (before === undefined || after === undefined) return false;
  if (before.ownerKey !== after.ownerKey) return true;
  if (type === 'policy')
    return before.policy !== after.policy && policyNumberOf({ policy: act.statement }) <= policyNumberOf(after);
  if (type === 'deletion' && before.manifest !== after.manifest && signedAt <= after.committedAt) return true;
  return learned(before, after).some((text) => {
    const { body } = parseEnvelope(text);
    return text === act.statement || (type !== 'veto' && body.type === type && body.issuedAt >= signedAt);
  });
}

const learned = (before: StoredBackup, { recentStatements = [] }: StoredBackup): string[] =>
  recentStatements.filter((text) => before.recentStatements?.includes(text) !== true);
