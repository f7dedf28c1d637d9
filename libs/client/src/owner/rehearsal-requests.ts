/** The requests of a rehearsal: the counter, q tickets and t evaluations. */
import { encodeBase64url, type PointBytes, inSteps } from '@wardkeep/crypto/internal';
import {
  alphaDigestOf,
  nextRehearsal,
  parseGuardianIndex,
  signStatement,
  verifyEpochPart,
  verifyRehearsalEvaluation,
  verifyRehearsalTicket,
  type VerifiedManifest,
} from '@wardkeep/protocol/internal';
import { federationTime } from '../core/clock-correction.js';
import { collect, groupByAgreement, quorumError, type ClientContext, type JoinedFederation } from '../core/index.js';
import type { DeviceOwnerKey } from './owner-key.js';
import { ownerStatementFields } from './owner-statement.js';

export interface RehearsalTarget {
  readonly federation: JoinedFederation;
  readonly key: DeviceOwnerKey['key'];
  readonly manifest: VerifiedManifest;
}

interface NextRehearsal {
  readonly attempt: number;
  readonly limit: number;
  readonly commitments: readonly PointBytes[];
}

const versionOf = ({ federation, manifest }: RehearsalTarget) => ({
  configId: federation.config.id,
  backupId: manifest.body.header.backupId,
  manifestId: manifest.id,
});

/**
 * Requires q guardians, so that no number is spent while too few are available.
 */
export async function queryRehearsal(
  context: ClientContext,
  target: RehearsalTarget,
): Promise<NextRehearsal | 'used-up'> {
  const { guardians, membership, config } = target.federation;
  const body = { ...ownerStatementFields(target, federationTime(context, target.federation)), ...versionOf(target) };
  const request = signStatement<'rehearsal-query'>({ type: 'rehearsal-query', ...body }, target.key).text;
  const need = config.size.approvalThreshold;
  const { ok, outcomes, enough } = await collect(
    context,
    guardians,
    async (guardian, options) => {
      const { last, limit, epochPart } = await guardian.queryRehearsal({ request }, options);
      return {
        last,
        limit,
        commitments: verifyEpochPart(epochPart, target.manifest, membership).paths.get('recovery')?.oprf ?? [],
      };
    },
    { step: 'check-up', need, hearsOthers: true },
  );
  const [agreed] = groupByAgreement(ok, ({ commitments }) => commitments.map((point) => encodeBase64url(point)).join());
  if (!enough || agreed === undefined || !config.size.hasRecoverQuorum(agreed.indexes.map(parseGuardianIndex)))
    throw quorumError('check-up', need, outcomes);
  const next = nextRehearsal(new Map(ok.map(({ index, value }) => [parseGuardianIndex(index), value])), config.size);
  if (next === 'undecided') throw quorumError('check-up', Math.min(ok.length + 1, guardians.length), outcomes);
  return next === 'used-up' ? next : { ...next, commitments: agreed.value.commitments };
}

/** Has α counted by q guardians, and evaluated by t. */
export async function evaluateRehearsal(
  context: ClientContext,
  target: RehearsalTarget,
  { attempt, commitments }: NextRehearsal,
  alpha: PointBytes,
) {
  const { guardians, membership, config } = target.federation;
  const { approvalThreshold, recoverThreshold } = config.size;
  const fields = { ...versionOf(target), attempt, alphaDigest: alphaDigestOf(alpha) };
  const common = ownerStatementFields(target, federationTime(context, target.federation));
  const request = signStatement<'rehearsal-request'>(
    { type: 'rehearsal-request', ...common, ...fields },
    target.key,
  ).text;
  const counted = await collect(
    context,
    guardians,
    async (guardian, options) => {
      const { ticket } = await guardian.ticketRehearsal({ request }, options);
      return verifyRehearsalTicket(ticket, membership, fields, guardian.index).text;
    },
    { step: 'ticket', need: approvalThreshold, hearsOthers: true },
  );
  if (!counted.enough) throw quorumError('ticket', approvalThreshold, counted.outcomes);
  const body = { request, alpha: encodeBase64url(alpha), tickets: counted.ok.map(({ value }) => value) };
  const evaluated = await collect(
    context,
    guardians,
    async (guardian, options) => {
      const { evaluation } = await guardian.evaluateRehearsal(body, options);
      return inSteps(() =>
        verifyRehearsalEvaluation(evaluation, {
          membership,
          index: guardian.index,
          attempt: fields,
          alpha,
          commitments,
        }),
      );
    },
    { step: 'evaluate', need: recoverThreshold },
  );
  if (!evaluated.enough) throw quorumError('evaluate', recoverThreshold, evaluated.outcomes);
  return { fields, evaluations: evaluated.ok.map(({ value }) => value) };
}
