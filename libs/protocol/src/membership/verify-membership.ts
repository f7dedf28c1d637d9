/** The serialised membership, and its verification from the founding config on (docs/protocol/membership.md). */
import { inSteps } from '@wardkeep/crypto/internal';
import * as z from 'zod';
import { isProtocolError, ProtocolError } from '../errors.js';
import { parseEnvelope, parseEnvelopeOf } from '../statements/envelope.js';
import { envelopeTextField, type FederationId } from '../statements/fields.js';
import { verifyCommitCertificate } from './commit-certificate.js';
import { verifyFoundingConfig } from './config.js';
import { assembleInstance } from './instances.js';
import { Membership, membershipOf, type ConfigChain } from './membership.js';
import { verifySuccessorConfig } from './successor-config.js';
import { findTerms, verifyTermsVote } from './terms.js';
import type { InstanceTexts } from './verified-facts.js';

const proof = z.array(envelopeTextField).min(1).max(51);

/** The config chain with the proof of each step. All of it is public. */
export const membershipRecord = z.object({
  founding: envelopeTextField,
  /** Successor configs with their commit certificates, by ascending epoch. */
  successors: z.array(z.object({ config: envelopeTextField, certificate: proof })).max(1000),
  /** Each instance's claim followed by its acknowledgements, in order of acknowledgement. */
  instances: z.array(proof).max(5000),
  /** The q votes for the terms in force; empty if there are none. */
  terms: z.array(envelopeTextField).max(50),
});
export type MembershipRecord = z.infer<typeof membershipRecord>;

/**
 * Verifies an untrusted membership record. The federation id is the only trust anchor: it identifies the founding
 * config, and each successor needs signatures by q old and all new guardians, plus a commit certificate.
 *
 * @param federationId - the expected id; only a node that loads its own record omits it
 * @param options - `partial` accepts instances in any order and skips those with too few acknowledgements
 * @throws ProtocolError as `verifyFoundingConfig`, `verifySuccessorConfig`, `verifyCommitCertificate`,
 *   `assembleInstance`, `verifyTermsVote`; WRONG_EPOCH for an instance of an epoch that the chain does not have
 */
export function verifyMembership(
  record: MembershipRecord,
  federationId?: FederationId,
  options: { readonly partial?: boolean } = {},
): Membership {
  const [found, ...steps] = verificationSteps(record, federationId, options);
  return steps.reduce((membership, step) => step(membership), found());
}

/** As {@link verifyMembership}, without blocking the portable build however long the chain is. */
export async function verifyMembershipInSteps(
  record: MembershipRecord,
  federationId?: FederationId,
): Promise<Membership> {
  const [found, ...steps] = verificationSteps(record, federationId, {});
  let membership = await inSteps(found);
  for (const step of steps) membership = await inSteps(() => step(membership));
  return membership;
}

/** One pure step for each epoch, and one for the terms. */
function verificationSteps(
  record: MembershipRecord,
  federationId: FederationId | undefined,
  options: { readonly partial?: boolean },
): readonly [() => Membership, ...((before: Membership) => Membership)[]] {
  const instances = instancesByEpoch(record.instances);
  // Add an epoch's instances before verifying its successor, whose votes may be signed with their keys.
  const grown = (membership: Membership): Membership =>
    withInstances(membership, instances.get(membership.current.epoch) ?? [], options);
  return [
    () => grown(membershipOf(verifyFoundingConfig(record.founding, federationId))),
    ...record.successors.map(({ config: text, certificate }) => (membership: Membership) => {
      const config = verifySuccessorConfig(text, membership, { superseded: true });
      const step = { config, certificate: verifyCommitCertificate(certificate, membership, config) };
      const chain: ConfigChain = [...membership.chain, step];
      return grown(new Membership({ chain, instances: membership.instances }));
    }),
    (membership) => {
      if (![...instances.keys()].every((epoch) => membership.chain.some(({ config }) => config.epoch === epoch)))
        throw new ProtocolError('WRONG_EPOCH', 'an instance is from an epoch that is not in the chain');
      const votes = record.terms.map((text) => verifyTermsVote(text, membership, { superseded: true }));
      return membership.with({ terms: findTerms(votes, membership) });
    },
  ];
}

function instancesByEpoch(instances: MembershipRecord['instances']): Map<number, InstanceTexts[]> {
  const byEpoch = new Map<number, InstanceTexts[]>();
  for (const [claim, ...acknowledgements] of instances) {
    if (claim === undefined) continue;
    const { epoch } = parseEnvelopeOf(claim, 'instance-claim').body;
    const known = byEpoch.get(epoch) ?? [];
    known.push([claim, ...acknowledgements]);
    byEpoch.set(epoch, known);
  }
  return byEpoch;
}

/**
 * Groups instance claims with their acknowledgements, as in a {@link MembershipRecord}. Claims without any are omitted.
 *
 * @param claims - in order of arrival
 * @throws ProtocolError as `parseEnvelopeOf`
 */
export function groupInstances(
  claims: readonly string[],
  acknowledgements: readonly string[],
): MembershipRecord['instances'] {
  const known = new Map<string, string[]>(claims.map((text) => [parseEnvelope(text).id, [text]]));
  for (const text of acknowledgements)
    known.get(parseEnvelopeOf(text, 'instance-acknowledgement').body.claimId)?.push(text);
  return [...known.values()].filter(({ length }) => length > 1);
}

/**
 * Verifies instances and adds them to a membership that does not have them yet.
 *
 * @param instances - an instance must precede those that its key acknowledges
 * @param options - `partial` accepts any order and skips invalid instances
 * @throws ProtocolError as `assembleInstance`
 */
export function withInstances(
  membership: Membership,
  instances: readonly InstanceTexts[],
  { partial = false }: { readonly partial?: boolean } = {},
): Membership {
  let grown = membership;
  let left = instances;
  let tried: number;
  // Repeat until nothing changes: an added instance's key may acknowledge another one.
  do {
    tried = left.length;
    left = left.filter((texts) => {
      try {
        grown = grown.with({ instances: [...grown.instances, assembleInstance(texts, grown, { partial })] });
        return false;
      } catch (error) {
        if (!partial || !isProtocolError(error)) throw error;
        return true;
      }
    });
  } while (left.length < tried);
  return grown;
}

/** Serialises a membership for {@link verifyMembership}. An agreed config that is not yet current is omitted. */
export function toMembershipRecord(membership: Membership): MembershipRecord {
  const [founding, ...later] = membership.chain;
  return {
    founding: founding.config.statement.text,
    successors: later.map(({ config, certificate }) => ({
      config: config.statement.text,
      certificate: [...(certificate?.proof ?? [])],
    })),
    instances: membership.instances.map((instance) => [...instance.proof]),
    terms: [...(membership.terms?.proof ?? [])],
  };
}
