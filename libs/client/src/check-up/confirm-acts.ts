/** Settles the owner's pending acts from what guardians report in a check-up. It sends and signs nothing. */
import { parseEnvelopeOf, type FederationSize } from '@wardkeep/protocol/internal';
import { changeState, readState, type ClientContext, type DeviceState, type StoredAct } from '../core/index.js';
import { federationTime } from '../core/clock-correction.js';
import { describeAct, findActs, withActDone, withoutActs } from '../owner/acts/pending-acts.js';
import { deletionIn } from '../owner/health/standing.js';
import { responsesIn, type OwnerKeyResponses, type VerifiedHealth } from './assess-backups.js';
import { takeOverOf } from './findings.js';
import { isPolicyFrom } from './forgotten-change.js';

/** A check-up shows no check-in, and a veto is confirmed by resending it. */
function holds(report: VerifiedHealth, act: StoredAct): boolean {
  const { type, backupId } = describeAct(act);
  const { statements, closed = [] } = report.response;
  if (type === 'policy') return statements.includes(act.statement);
  if (type === 'deletion') return backupId !== null && deletionIn(report, backupId) !== undefined;
  if (type !== 'erasure-request') return false;
  const { upToVersion } = parseEnvelopeOf(act.statement, 'erasure-request').body;
  return closed.some(
    (each) => each.backupId === backupId && each.requestedAt !== null && each.upToVersion >= upToVersion,
  );
}

/** Whether q guardians have a policy from another device that outranks this one. */
function isOutranked(act: StoredAct, reports: readonly VerifiedHealth[], size: FederationSize): boolean {
  if (describeAct(act).type !== 'policy') return false;
  const { backupId, number } = parseEnvelopeOf(act.statement, 'policy').body;
  const outranking = reports.filter(({ health, response }) => {
    // A staged renewal's policy is listed too, and counts for nothing yet.
    const isStaged = health.backups.some((each) => each.backupId === backupId && each.status === 'staged');
    return !isStaged && response.statements.some((text) => isPolicyFrom(text, backupId, number));
  });
  return outranking.filter((report) => !holds(report, act)).length >= size.approvalThreshold;
}

function settled(state: DeviceState, { federation, outcomes, backups }: OwnerKeyResponses, now: number): DeviceState {
  const { size } = federation.config;
  const reports = outcomes.flatMap((each) => (each.kind === 'ok' ? [each.value] : []));
  let next = state;
  for (const { backupId } of backups) {
    const isTakenOver = takeOverOf(backupId, responsesIn(outcomes), size) !== null;
    for (const act of findActs(state, { backupId })) {
      if (reports.filter((report) => holds(report, act)).length >= size.approvalThreshold)
        next = withActDone(next, act, now);
      else if (isTakenOver || isOutranked(act, reports, size)) next = withoutActs(next, [act]);
    }
  }
  return next;
}

/**
 * An act is done once q guardians report it. It is void once the backup has another owner key, or a later policy stands.
 *
 * @returns the responses with the backups as they are stored now
 */
export async function confirmActs(
  context: ClientContext,
  perKey: readonly OwnerKeyResponses[],
): Promise<readonly OwnerKeyResponses[]> {
  const settle = (state: DeviceState): DeviceState =>
    perKey.reduce((next, each) => settled(next, each, federationTime(context, each.federation)), state);
  const before = await readState(context);
  if (settle(before) === before) return perKey;
  const { backups } = await changeState(context, settle);
  return perKey.map((each) => ({
    ...each,
    backups: each.backups.map((old) => backups.find(({ manifest }) => manifest === old.manifest) ?? old),
  }));
}
