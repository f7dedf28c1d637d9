/** Federations of the specs: guardians whose keys follow from their names, in a first epoch and in those made from it. */
import {
  cryptoReady,
  encodeBase64url,
  kemKeyPairFromSeed,
  memoize,
  sealingKeyPairFromSeed,
  sha256,
  signingKeyPairFromSeed,
  utf8,
  type SealingKeyPair,
  type SigningKey,
} from '@wardkeep/crypto/internal';
import { verifyCommitCertificate } from './commit-certificate.js';
import { assembleInstance } from './instances.js';
import { kemDigestOf, withKemKeys, type KemKeys } from './kem-keys.js';
import { Membership, membershipOf } from './membership.js';
import { parseEnvelope, signStatement } from '../statements/envelope.js';
import type { Body } from '../statements/registry.js';
import { verifyCard, type GuardianCard } from './card.js';
import { cosignConfig } from './config-signatures.js';
import { verifyFoundingConfig, type ProposedConfig, type SealedConfig } from './config.js';
import { proposeConfig, requireSignatureCapacity, type FederationProposal } from './propose-config.js';
import { verifySuccessorConfig } from './successor-config.js';
import { suiteOf } from './suite.js';

await cryptoReady();

/** A guardian of the specs: everything about it follows from its name and the epoch. */
export interface TestMember {
  readonly name: string;
  readonly key: SigningKey;
  readonly publicKey: string;
  readonly sealing: SealingKeyPair;
  readonly kemKey: SealingKeyPair;
  readonly keys: KemKeys;
  readonly card: GuardianCard;
}

export const ISSUED_AT = 1_760_000_000_000;
/** The longest version that fits a card beside the digest of its X-Wing keys. */
export const CARD_VERSION = '0.21.10';

const seedOf = (name: string, epoch: number): string => (epoch === 1 ? name : `${name} in epoch ${String(epoch)}`);
/** Made once: properties sign hundreds of statements with the same few keys. */
const signingKeyFrom = memoize((text) => signingKeyPairFromSeed(sha256(utf8(text))), 1000);
const kemKeyFrom = memoize((text) => kemKeyPairFromSeed(sha256(utf8(text))), 1000);
const signingKeyOf = (name: string, epoch: number): SigningKey => signingKeyFrom(`signing ${seedOf(name, epoch)}`);

/** A member whose keys follow from its name, so that every run sees the same bytes. */
export function memberOf(name: string, contact = `${name.toLowerCase()}@example.org`, epoch = 1): TestMember {
  const key = signingKeyOf(name, epoch);
  const sealing = sealingKeyPairFromSeed(sha256(utf8(`sealing ${seedOf(name, epoch)}`)));
  const publicKey = encodeBase64url(key.publicKey);
  const kemKey = kemKeyFrom(`sealing ${publicKey}`);
  const reshare = encodeBase64url(kemKeyFrom(`reshare ${publicKey}`).publicKey);
  const keys = { sealing: encodeBase64url(kemKey.publicKey), reshare };
  const body = {
    type: 'guardian-card',
    version: 1,
    federationId: null,
    epoch,
    signer: { role: 'node', key: publicKey },
    issuedAt: ISSUED_AT,
    name,
    sealingKey: encodeBase64url(sealing.publicKey),
    ...(epoch === 1 ? {} : { reshareKey: encodeBase64url(sealing.publicKey) }),
    contact,
    softwareVersion: `${CARD_VERSION}+${kemDigestOf(keys)}`,
    protocolVersion: 1,
  };
  const { text } = signStatement(body as unknown as Body<'guardian-card'>, key);
  return { name, key, publicKey, sealing, kemKey, keys, card: verifyCard(text) };
}

/** The same member with a card that names other X-Wing keys, or with null none, so that it offers only suite 1. */
export function offering(member: TestMember, keys: KemKeys | null): TestMember {
  const softwareVersion = keys === null ? CARD_VERSION : `${CARD_VERSION}+${kemDigestOf(keys)}`;
  const { text } = signStatement<'guardian-card'>({ ...member.card.body, softwareVersion }, member.key);
  return { ...member, keys: keys ?? member.keys, card: verifyCard(text) };
}

export const MEMBERS = ['Ada', 'Bo', 'Cy', 'Di', 'Eve'].map((name) => memberOf(name));
/** For federations and backups that were stored with suite 1. */
export const SUITE_1_MEMBERS = MEMBERS.map((member) => offering(member, null));

/** A proposal of the first `n` members with default thresholds. */
export function proposalOf(n = 3, changes: Partial<FederationProposal> = {}): FederationProposal {
  const majority = Math.floor(n / 2) + 1;
  return {
    name: 'Lighthouse',
    cards: MEMBERS.slice(0, n).map((member) => member.card),
    recoverThreshold: majority,
    approvalThreshold: majority,
    policies: {
      openEnrolment: false,
      recoveryDelaySeconds: 86_400,
      inheritanceWaitingSeconds: 2_592_000,
      payloadBytes: 65_536,
    },
    issuedAt: ISSUED_AT,
    ...changes,
  };
}

/** A config that the first of its members proposes and nobody else has signed. */
export function proposedConfig(n = 3, changes: Partial<FederationProposal> = {}, members = MEMBERS): ProposedConfig {
  const cards = members.slice(0, n).map(({ card }) => card);
  return proposeConfig(proposalOf(n, { cards, ...changes }), members[0]!.key);
}

/** A config that all its members have signed. */
export function sealedConfig(n = 3, changes: Partial<FederationProposal> = {}, members = MEMBERS): SealedConfig {
  const proposed = proposedConfig(n, changes, members);
  const all = members.slice(0, n).reduce((config, { key }) => cosignConfig(config, key), proposed);
  return verifyFoundingConfig(all.statement.text);
}

/** Members by index. */
export type Seats = ReadonlyMap<number, TestMember>;

/** A federation of the specs in one epoch, with the keys of all its guardians. */
export interface Federation {
  readonly epoch: number;
  /** With the guardians' X-Wing keys, so that whatever is sealed with it has the config's suite. */
  readonly membership: Membership;
  readonly config: SealedConfig;
  readonly seats: Seats;
  /** Indexes of its guardians. */
  readonly indexes: readonly number[];
}

const toFederation = (verified: Membership, seats: Seats): Federation => {
  const membership = withKemKeys(
    verified,
    [...seats.values()].map(({ keys }) => keys),
  );
  const { current: config } = membership;
  return { epoch: config.epoch, membership, config, seats, indexes: [...seats.keys()] };
};

/** A federation in its first epoch. */
export function foundedFederation(n = 5, changes: Partial<FederationProposal> = {}, members = MEMBERS): Federation {
  const seats = new Map(members.slice(0, n).map((member, at) => [at + 1, member]));
  return toFederation(membershipOf(sealedConfig(n, changes, members)), seats);
}

const NEWCOMERS = ['Fay', 'Gus', 'Hal', 'Ida', 'Jo', 'Kit'];

/** The members by index after a reshare, with new keys of the same suite. By default one leaves and two join; no index is reused. */
export function successorMembers(
  { seats, indexes, membership, epoch: before }: Federation,
  epoch = before + 1,
  leaving: readonly number[] = indexes.slice(1, 2),
  joining: readonly string[] = NEWCOMERS.filter((name) =>
    [...seats.values()].every((each) => each.name !== name),
  ).slice(0, 2),
): Seats {
  const stay = [...seats].filter(([index]) => !leaving.includes(index));
  const free = Math.max(...membership.chain.flatMap(({ config }) => config.guardians.map(({ index }) => index))) + 1;
  const isSuite1 = suiteOf(membership.current) === 'wardkeep-1';
  const nextOf = (name: string, contact?: string): TestMember =>
    isSuite1 ? offering(memberOf(name, contact, epoch), null) : memberOf(name, contact, epoch);
  const come = joining.map((name, at) => [free + at, nextOf(name)] as const);
  return new Map([
    ...stay.map(([index, { name, card }]) => [index, nextOf(name, card.body.contact)] as const),
    ...come,
  ]);
}

/** What a spec changes in a successor config: fields, and who signs. */
export interface SuccessorChange {
  readonly body?: object;
  /** Default: q of the guardians before, and all of its own. */
  readonly keys?: readonly SigningKey[];
}

/** The text of a config that follows; t and q are two thirds of n unless the body is changed. */
export function successorText(before: Federation, seats: Seats, epoch: number, change: SuccessorChange = {}): string {
  const { config } = before;
  const old = before.indexes.map((index) => newestKey(before, index));
  const threshold = Math.ceil((seats.size * 2) / 3);
  const body = {
    ...config.statement.body,
    federationId: config.federationId,
    epoch,
    previous: config.id,
    signer: { role: 'guardian', index: before.indexes[0], key: encodeBase64url(old[0]!.publicKey) },
    recoverThreshold: threshold,
    approvalThreshold: threshold,
    guardians: [...seats].sort(([a], [b]) => a - b).map(([index, { card }]) => ({ index, card: card.text })),
    ...change.body,
  };
  const some = old.slice(0, config.size.approvalThreshold);
  const keys = change.keys ?? [...some, ...[...seats.values()].map(({ key }) => key)];
  requireSignatureCapacity(signStatement(body as never, keys[0]!).text, keys.length - 1);
  return signStatement(body as never, ...keys).text;
}

/** Votes that make a config current, of the first q guardians before it unless named. */
export function commitVotes(before: Federation, successorId: string, change: object = {}, by?: readonly number[]) {
  const name = (text: string): string => encodeBase64url(sha256(utf8(text)));
  const indexes = by ?? before.indexes.slice(0, before.config.size.approvalThreshold);
  const fields = { reshareId: name('reshare'), courseId: name('course'), root: name('root'), successorId };
  return indexes.map((index) => {
    const generation = before.membership.generationOf(before.epoch, index);
    const vote = { ballot: 0, decision: 'commit', ...fields, ...change };
    return guardianStatement(before.config, index, 'reshare-vote', vote, { generation });
  });
}

/** The same federation in a later epoch: agreed and committed for real. By default 3-of-5 becomes 4-of-6. */
export function reshared(
  before: Federation,
  epoch = before.epoch + 1,
  seats = successorMembers(before, epoch),
  root?: string,
  body: object = {},
) {
  const config = verifySuccessorConfig(successorText(before, seats, epoch, { body }), before.membership);
  const votes = commitVotes(before, config.id, root === undefined ? {} : { root });
  const certificate = verifyCommitCertificate(votes, before.membership, config);
  const { chain, instances } = before.membership;
  return toFederation(new Membership({ chain: [...chain, { config, certificate }], instances }), seats);
}

/** The key with which a guardian signs as a generation. */
export function generationKey(config: ProposedConfig, index: number, generation = 1): SigningKey {
  const found = config.guardians.find((guardian) => guardian.index === index);
  const key = signingKeyOf(found?.name ?? `Stranger ${String(index)}`, config.epoch);
  if (generation === 1) return key;
  return signingKeyFrom(`generation ${String(generation)} of ${encodeBase64url(key.publicKey)}`);
}

const newestKey = ({ config, membership }: Federation, index: number): SigningKey =>
  generationKey(config, index, membership.generationOf(config.epoch, index));

/** A guardian's statement in the epoch of a config; as the generation that `common` names. */
export function guardianStatement(
  config: ProposedConfig,
  index: number,
  type: string,
  fields: object,
  common: { readonly generation?: number } & object = {},
): string {
  const key = generationKey(config, index, common.generation);
  const body = {
    type,
    version: 1,
    federationId: config.federationId,
    epoch: config.epoch,
    signer: { role: 'guardian', index, key: encodeBase64url(key.publicKey) },
    generation: 1,
    issuedAt: ISSUED_AT,
    ...common,
    ...fields,
  };
  return signStatement(body as never, key).text;
}

/** A guardian's claim of a generation, signed as generation `from`, and acknowledgements of others signed as theirs. */
export function instanceTexts(
  { config, membership, indexes }: Federation,
  index: number,
  { next = 2, from = 1, by = indexes.filter((other) => other !== index) } = {},
): [string, ...string[]] {
  const nextKey = encodeBase64url(generationKey(config, index, next).publicKey);
  const claim = guardianStatement(config, index, 'instance-claim', { next, nextKey }, { generation: from });
  const claimId = parseEnvelope(claim).id;
  const others = by.map((other) => {
    const fields = { claimId, guardianIndex: index, next, nextKey };
    const generation = membership.generationOf(config.epoch, other);
    return guardianStatement(config, other, 'instance-acknowledgement', fields, { generation });
  });
  return [claim, ...others];
}

/** The same federation after a guardian was restored and acknowledged. */
export function restored(federation: Federation, index: number, next = 2): Federation {
  const instance = assembleInstance(instanceTexts(federation, index, { next }), federation.membership);
  const instances = [...federation.membership.instances, instance];
  return { ...federation, membership: federation.membership.with({ instances }) };
}

/** The federation of most specs, 3-of-5, and the same one epoch later: 4-of-6, one guardian gone and two come. */
export const FIRST = foundedFederation();
export const SECOND = reshared(FIRST);
export const EPOCHS = [FIRST, SECOND];

/** The text with one bit of one character of a value flipped; the value must occur in it. */
export function flipBitOf(text: string, value: string): string {
  const at = text.indexOf(value);
  if (at < 0) throw new Error('value is not in the text');
  const flipped = value.startsWith('A') ? 'B' : 'A';
  return `${text.slice(0, at)}${flipped}${text.slice(at + 1)}`;
}
