/** Keeps a waiting version from being committed unasked once events have overtaken it (docs/adr/devices.md). */
import { parseEnvelopeOf, type CheckUpResponse } from '@wardkeep/protocol/internal';
import {
  collect,
  InputError,
  quorumError,
  readState,
  type ClientContext,
  type DeviceState,
  type JoinedFederation,
  type StoredEnrolment,
} from '../../core/index.js';
import { requestHealth } from '../health/request.js';
import { getOwnerKey } from '../owner-key.js';
import { stopWaiting } from './stored-enrolment.js';

function isOvertaken(pending: StoredEnrolment, { enrolments }: DeviceState, response: CheckUpResponse): boolean {
  const { issuedAt: begunAt, paths } = parseEnvelopeOf(pending.policy, 'policy').body;
  // Someone else may hold the device by now, and a commit would count as her sign of life.
  if (response.deaths.some(({ isAnswered }) => !isAnswered)) return true;
  if (response.takeOvers.some(({ at }) => at > begunAt)) return true;
  if (paths.inheritance === undefined) return false;
  // She may have taken another item away from an heir whom this one still names.
  if (response.deleted?.some(({ from }) => from > begunAt) === true) return true;
  // After a reshare, the epoch parts among the statements are not envelopes.
  return response.statements
    .filter((text) => text.includes('"type":"policy"') && enrolments.every(({ policy }) => policy !== text))
    .map((text) => parseEnvelopeOf(text, 'policy').body)
    .some((body) => body.number > 1 && body.issuedAt > begunAt);
}

/**
 * One guardian's word is enough, because the owner can still finish the version herself. A commit that she signed
 * earlier is held back too, since it may have reached nobody.
 *
 * @throws InputError CHANGE_NOT_CONFIRMED; TooFewGuardiansError if fewer than q respond
 */
export async function requireStillWanted(
  context: ClientContext,
  federation: JoinedFederation,
  pending: StoredEnrolment,
): Promise<void> {
  const state = await readState(context);
  if (state.backups.every(({ ownerKey }) => ownerKey !== pending.ownerKey)) return;
  const owner = getOwnerKey(state, pending);
  // Her other items bear only on a version that has heirs.
  const hasHeirs = parseEnvelopeOf(pending.policy, 'policy').body.paths.inheritance !== undefined;
  const asked = hasHeirs ? {} : ({ only: 'claims' } as const);
  const need = federation.config.size.approvalThreshold;
  const { ok, outcomes, enough } = await collect(
    context,
    federation.guardians,
    async (guardian, options) =>
      isOvertaken(pending, state, (await requestHealth(context, federation, owner, guardian, options, asked)).response),
    { step: 'check-up', need },
  );
  if (!enough) throw quorumError('check-up', need, outcomes);
  if (ok.every(({ value }) => !value)) return;
  await stopWaiting(context, pending);
  throw new InputError(
    'CHANGE_NOT_CONFIRMED',
    'things have changed since this backup began: check its heirs, then resume or drop it',
  );
}
