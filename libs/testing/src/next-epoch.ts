/** Builds a federation's next epoch with real signatures: the agreed config and its commit certificate. */
import { encodeBase64url, merkleRoot, type SigningKey } from '@wardkeep/crypto/internal';
import {
  signStatement,
  verifyCommitCertificate,
  verifySuccessorConfig,
  statementIdField,
  suiteOf,
  withKemKeys,
  type Body,
  type MembershipFacts,
  type SealedConfig,
  type Suite,
  Membership,
} from '@wardkeep/protocol/internal';
import { majorityOf, type TestFederation } from './federation.js';
import { buildGuardian, type TestGuardian } from './guardian.js';
import { seededRng } from './rng.js';
import { signAsGuardian } from './statements.js';

/** Options for {@link nextEpoch}. */
export interface EpochChoices {
  /** Indexes of the guardians that leave. */
  readonly leaving?: readonly number[];
  /** Number of guardians that join. They get the indexes after the highest. */
  readonly joining?: number;
  readonly recoverThreshold?: number;
  readonly approvalThreshold?: number;
  /** Defaults to the current epoch plus one. */
  readonly epoch?: number;
  readonly name?: string;
  /** Defaults to the current suite. */
  readonly suite?: Suite;
  /** Whether keys may have been stolen before. */
  readonly afterTheft?: true;
  readonly now?: number;
  /** Equal seeds give equal keys. */
  readonly seed?: string;
}

/** A config that is agreed and not yet current, with the keys of its guardians. */
export interface AgreedConfig {
  readonly config: SealedConfig;
  readonly guardians: readonly TestGuardian[];
  readonly now: number;
  readonly seed: string;
}

/**
 * Moves a federation without backups into its next epoch. For one with backups, see `reshare`.
 *
 * @param choices - by default the same guardians, with new keys
 */
export function nextEpoch(federation: TestFederation, choices: EpochChoices = {}): TestFederation {
  return commitTo(federation, agreeConfig(federation, choices), merkleRoot([]));
}

/** Builds the successor config, signed by q current guardians and all new ones. */
export function agreeConfig(federation: TestFederation, choices: EpochChoices = {}): AgreedConfig {
  const { config: before, membership } = federation;
  const epoch = choices.epoch ?? before.epoch + 1;
  const now = choices.now ?? federation.now + 86_400_000;
  const seed = `${before.id}/${String(epoch)}/${choices.seed ?? ''}`;
  const guardians = membersOf(federation, choices, { epoch, now, seed });
  const recoverThreshold = choices.recoverThreshold ?? majorityOf(guardians.length);
  const old = quorumOf(federation);
  const [proposer] = old;
  if (proposer === undefined) throw new RangeError('a federation needs guardians');
  const body = {
    type: 'federation-config',
    version: 1,
    federationId: federation.config.federationId,
    epoch,
    signer: { role: 'guardian', index: proposer.index, key: encodeBase64url(proposer.signing.publicKey) },
    generation: proposer.generation,
    issuedAt: now,
    name: choices.name ?? membership.name,
    previous: before.id,
    recoverThreshold,
    approvalThreshold: choices.approvalThreshold ?? recoverThreshold,
    policies: membership.signedPolicies,
    guardians: guardians.map(({ index, card }) => ({ index, card: card.text })),
    ...(choices.afterTheft && { afterTheft: true }),
  };
  const keys: SigningKey[] = [...old, ...guardians].map(({ signing }) => signing);
  const { text } = signStatement(body as unknown as Body<'federation-config'>, ...keys);
  return { config: verifySuccessorConfig(text, membership), guardians, now, seed };
}

/**
 * Makes an agreed config current, with the votes of q old guardians.
 *
 * @param root - Merkle root over the epoch parts of the new epoch
 */
export function commitTo(federation: TestFederation, agreed: AgreedConfig, root: Uint8Array): TestFederation {
  const { membership } = federation;
  const { config, guardians, now, seed } = agreed;
  const rng = seededRng(`${seed}/commit`);
  const decided = {
    reshareId: statementIdField.parse(encodeBase64url(rng.bytes(32))),
    successorId: config.id,
    courseId: statementIdField.parse(encodeBase64url(rng.bytes(32))),
    root: encodeBase64url(root),
    ballot: 0,
    decision: 'commit',
  } as const;
  const votes = quorumOf(federation).map(
    ({ index }) => signAsGuardian(federation, index, 'reshare-vote', { ...decided, issuedAt: now }).text,
  );
  const step = { config, certificate: verifyCommitCertificate(votes, membership, config) };
  const chain = [...membership.chain, step] as unknown as MembershipFacts['chain'];
  const after = withKemKeys(
    new Membership({ chain, instances: membership.instances }),
    guardians.map(({ kemKeys }) => kemKeys),
  );
  return { membership: after, config: after.current, guardians, rng, now, former: federation };
}

/** The first q guardians of the config in force. */
export function quorumOf({ guardians, membership }: TestFederation): readonly TestGuardian[] {
  return guardians.slice(0, membership.size.approvalThreshold);
}

/** A guardian that stays keeps its index and URL. All keys are new. */
function membersOf(
  { guardians, config }: TestFederation,
  { leaving = [], joining = 0, suite = suiteOf(config) }: EpochChoices,
  { epoch, now, seed }: { readonly epoch: number; readonly now: number; readonly seed: string },
): readonly TestGuardian[] {
  const rng = seededRng(`${seed}/keys`);
  const staying = guardians.filter(({ index }) => !leaving.includes(index));
  const highest = Math.max(...guardians.map(({ index }) => index));
  return [
    ...staying.map(({ index, url }) => buildGuardian(index, rng, now, { url, epoch, suite })),
    ...Array.from({ length: joining }, (_, at) => buildGuardian(highest + at + 1, rng, now, { epoch, suite })),
  ];
}
