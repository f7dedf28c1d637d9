/** Changes within an epoch: new generations of a guardian, and terms. */
import { encodeBase64url, generateSigningKeyPair } from '@wardkeep/crypto/internal';
import {
  assembleInstance,
  findTerms,
  verifyTermsVote,
  signingKeyField,
  type FederationPolicies,
  type ParsedStatement,
} from '@wardkeep/protocol/internal';
import { guardianAt, type TestFederation } from './federation.js';
import { announceUrls } from './guardian.js';
import { quorumOf } from './next-epoch.js';
import { seededRng } from './rng.js';
import { signAsGuardian } from './statements.js';

/** Options for a restored guardian. */
interface GenerationChoices {
  /** Defaults to the next generation. */
  readonly generation?: number;
  /** The acknowledging guardians; by default as many as are needed. */
  readonly acknowledgedBy?: readonly number[];
  readonly seed?: string;
}

/** An instance claim and its acknowledgements, which may be too few. */
interface InstanceTexts {
  readonly federation: TestFederation;
  readonly claim: ParsedStatement<'instance-claim'>;
  readonly acknowledgements: readonly ParsedStatement<'instance-acknowledgement'>[];
}

/** Signs an instance claim with a fresh key, and other guardians' acknowledgements. */
export function claimGeneration(
  federation: TestFederation,
  index: number,
  choices: GenerationChoices = {},
): InstanceTexts {
  const { config } = federation;
  const former = guardianAt(federation, index);
  const next = choices.generation ?? former.generation + 1;
  const signing = generateSigningKeyPair(
    seededRng(`${config.id}/${String(index)}/${String(next)}/${choices.seed ?? ''}`),
  );
  const nextKey = signingKeyField.parse(encodeBase64url(signing.publicKey));
  const claim = signAsGuardian(federation, index, 'instance-claim', { next, nextKey });
  const others = config.guardians.filter((guardian) => guardian.index !== index).map((guardian) => guardian.index);
  const by = choices.acknowledgedBy ?? others.slice(0, config.size.instanceAcknowledgements);
  const fields = { claimId: claim.id, guardianIndex: index, next, nextKey };
  const acknowledgements = by.map((other) => signAsGuardian(federation, other, 'instance-acknowledgement', fields));
  const announcement = announceUrls(signing, [former.url], federation.now, config.epoch);
  const restored = { ...former, signing, generation: next, announcement };
  const guardians = federation.guardians.map((guardian) => (guardian.index === index ? restored : guardian));
  return { federation: { ...federation, guardians }, claim, acknowledgements };
}

/** Returns the federation with one guardian's next generation acknowledged. */
export function nextGeneration(
  federation: TestFederation,
  index: number,
  choices: GenerationChoices = {},
): TestFederation {
  const { membership } = federation;
  const { federation: after, claim, acknowledgements } = claimGeneration(federation, index, choices);
  const instance = assembleInstance([claim.text, ...acknowledgements.map(({ text }) => text)], membership);
  return { ...after, membership: membership.with({ instances: [...membership.instances, instance] }) };
}

/** Returns the federation with a new name or policies, signed by the first q guardians. */
export function withTerms(
  federation: TestFederation,
  terms: { readonly name?: string; readonly policies?: Partial<FederationPolicies>; readonly number?: number },
): TestFederation {
  const { membership, config } = federation;
  const { name = membership.name, number = 1 } = terms;
  const { trial: _trial, ...policies } = { ...membership.signedPolicies, ...terms.policies };
  const votes = quorumOf(federation).map(({ index }) =>
    signAsGuardian(federation, index, 'federation-terms', { configId: config.id, number, name, policies }),
  );
  const verified = votes.map(({ text }) => verifyTermsVote(text, membership));
  return { ...federation, membership: membership.with({ terms: findTerms(verified, membership) }) };
}
