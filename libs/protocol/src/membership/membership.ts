/** The config chain, acknowledged instances and terms as one immutable value (docs/protocol/membership.md). */
import { ProtocolError } from '../errors.js';
import type { FederationId, StatementId } from '../statements/fields.js';
import { enforcedPolicies, type FederationPolicies } from '../statements/membership.js';
import type { Guardian, SealedConfig } from './config.js';
import type { FederationSize, GuardianIndex } from './federation-size.js';
import type { Memory } from './memory.js';
import type { CommitCertificate, Instance, Terms } from './verified-facts.js';

/** A config of the chain with its commit certificate, which is null for the founding config. */
export interface ChainedConfig {
  readonly config: SealedConfig;
  readonly certificate: CommitCertificate | null;
}

/** A statement's signer: its config, guardian index and key generation. */
export interface SignedBy {
  readonly configId: StatementId;
  readonly epoch: number;
  readonly index: GuardianIndex;
  readonly generation: number;
}

/** A guardian's role in the pending or latest epoch transition. */
type MemberRole = 'joining' | 'staying' | 'leaving';

/** A peer, as listed in the current config, or else the agreed one, or else the previous one. */
interface Member {
  readonly role: MemberRole;
  readonly guardian: Guardian;
  readonly epoch: number;
  /** Ed25519 key of its newest acknowledged generation, base64url. */
  readonly signingKey: string;
}

/** Configs by ascending epoch, starting with the founding config. */
export type ConfigChain = readonly [ChainedConfig, ...ChainedConfig[]];

/** The verified inputs of a {@link Membership}. */
export interface MembershipFacts {
  readonly chain: ConfigChain;
  /** In order of acknowledgement, because an earlier instance's key may acknowledge a later one. */
  readonly instances?: readonly Instance[];
  /** The terms in force in the newest config, if any. */
  readonly terms?: Terms | null;
  /** An agreed successor that is not yet current. */
  readonly agreed?: SealedConfig | null;
  /** State of one node, which is never shared. */
  readonly own?: LocalInstanceState;
}

/** One node's local facts, beyond those that a quorum has signed. */
export interface LocalInstanceState {
  /** Instances that this node acknowledged. It accepts nothing new from lower generations, even without a quorum. */
  readonly acknowledged: readonly Omit<SignedBy, 'configId'>[];
  /** This node's index while it is refetching the statements that it signed before a restore; otherwise null. */
  readonly recalls: number | null;
  /** The policies of earlier configs and terms, as far as this node knows them. */
  readonly formerPolicies?: readonly FormerPolicies[];
  /** The app's home in force, without its proof. */
  readonly home?: { readonly url: string; readonly holder: string };
  /** What restores have made this node forget. Read it with `memoryOf`. */
  readonly memory?: Memory;
}

/** A federation's policies, and the time at which they were replaced, in milliseconds since 1970. */
export interface FormerPolicies {
  readonly policies: FederationPolicies;
  readonly until: number;
}

/**
 * Determines who signed a statement, in which config, and whether the signature counts now. Immutable: a new config,
 * instance or terms produce a new value.
 */
export class Membership {
  readonly federationId: FederationId;
  /** The config in force. */
  readonly current: SealedConfig;
  readonly chain: ConfigChain;
  /** Acknowledged instances of generation 2 and above, in order of acknowledgement. */
  readonly instances: readonly Instance[];
  readonly agreed: SealedConfig | null;
  readonly terms: Terms | null;
  readonly own: LocalInstanceState;
  /** Keyed by epoch and index; each list ascends by generation. */
  readonly #byGuardian = new Map<string, Instance[]>();

  /** @param facts - must be verified; prefer `verifyMembership` or `membershipOf` */
  constructor(facts: MembershipFacts) {
    const newest = facts.chain.at(-1) ?? facts.chain[0];
    this.chain = facts.chain;
    this.current = newest.config;
    this.federationId = newest.config.federationId;
    this.agreed = facts.agreed ?? null;
    this.terms = facts.terms?.configId === newest.config.id ? facts.terms : null;
    this.instances = facts.instances ?? [];
    this.own = facts.own ?? { acknowledged: [], recalls: null };
    for (const instance of this.instances.toSorted((a, b) => a.generation - b.generation)) {
      const key = guardianKey(instance.epoch, instance.index);
      this.#byGuardian.set(key, [...(this.#byGuardian.get(key) ?? []), instance]);
    }
  }

  /** Returns a copy with some facts replaced. */
  with(facts: Partial<Omit<MembershipFacts, 'chain'>>): Membership {
    const { chain, terms, agreed, instances, own } = this;
    return new Membership({ chain, terms, agreed, instances, own, ...facts });
  }

  /**
   * Returns the membership as it was while an earlier config was in force.
   *
   * @throws ProtocolError WRONG_CONFIG if the config is not in the chain
   */
  asOf(configId: string): Membership {
    const until = this.chain.indexOf(this.getConfig(configId));
    const chain = this.chain.slice(0, until + 1) as unknown as ConfigChain;
    return new Membership({ chain, instances: this.instances, own: this.own });
  }

  /** The current config's size and thresholds. */
  get size(): FederationSize {
    return this.current.size;
  }

  get name(): string {
    return this.terms?.name ?? this.current.name;
  }

  /** The policies that guardians enforce, and that apps show. */
  get policies(): FederationPolicies {
    return enforcedPolicies(this.signedPolicies);
  }

  /** The policies as guardians signed them, which a reshare carries over. Terms change all but `trial`. */
  get signedPolicies(): FederationPolicies {
    return { ...this.current.policies, ...this.terms?.policies };
  }

  findEpoch(epoch: number): SealedConfig | null {
    return this.chain.find(({ config }) => config.epoch === epoch)?.config ?? null;
  }

  /** @returns null if the config is not in the chain: it is foreign, or its epoch was rolled back */
  findConfig(configId: string): ChainedConfig | null {
    return this.chain.find(({ config }) => config.id === configId) ?? null;
  }

  /** @throws ProtocolError WRONG_CONFIG if the config is not in the chain */
  getConfig(configId: string): ChainedConfig {
    const found = this.findConfig(configId);
    if (found === null) throw new ProtocolError('WRONG_CONFIG', 'config is not in the chain of this federation');
    return found;
  }

  /** @throws ProtocolError WRONG_CONFIG if the config is not in the chain; EPOCH_OVER if it is no longer current */
  requireCurrent(configId: string): void {
    this.requireCurrentEpoch(this.getConfig(configId).config.epoch);
  }

  /** @throws ProtocolError EPOCH_OVER */
  requireCurrentEpoch(epoch: number): void {
    if (epoch === this.current.epoch) return;
    const detail = `epoch ${epoch} is over, ${this.current.epoch} is current`;
    throw new ProtocolError('EPOCH_OVER', detail);
  }

  /**
   * Current guardians with an attended restore in this epoch. Each counts as possibly corrupt until the next reshare,
   * even if it was restored again since.
   */
  get attended(): readonly number[] {
    const { epoch, guardians } = this.current;
    const isAttended = (index: number): boolean =>
      this.instances.some((instance) => instance.isAttended && instance.epoch === epoch && instance.index === index);
    return guardians.map(({ index }) => index).filter(isAttended);
  }

  /** A guardian's highest acknowledged generation, initially 1. */
  generationOf(epoch: number, index: number): number {
    return this.#byGuardian.get(guardianKey(epoch, index))?.at(-1)?.generation ?? 1;
  }

  /**
   * Finds a guardian's signing key in a config of the chain, or in the agreed one.
   *
   * @param generation - defaults to the newest acknowledged one
   * @returns base64url; null if that generation was not acknowledged
   */
  findKey(config: SealedConfig, guardian: Guardian, generation?: number): string | null {
    return this.findKeyInEpoch(config.epoch, guardian, generation);
  }

  /** Like {@link findKey}, for a guardian of a config that may be only proposed. */
  findKeyInEpoch(epoch: number, guardian: Guardian, generation?: number): string | null {
    const wanted = generation ?? this.generationOf(epoch, guardian.index);
    if (wanted === 1) return guardian.signingKey;
    const known = this.#byGuardian.get(guardianKey(epoch, guardian.index));
    return known?.find((instance) => instance.generation === wanted)?.key ?? null;
  }

  /** Every signing key that a guardian has had in a config, the newest first. */
  keysOf(config: SealedConfig, guardian: Guardian): readonly string[] {
    const later = this.#byGuardian.get(guardianKey(config.epoch, guardian.index)) ?? [];
    return [guardian.signingKey, ...later.map(({ key }) => key)].toReversed();
  }

  /** Whether any guardian had this key in any epoch or generation. Keys are never reused, in case one was stolen. */
  hasKey(key: string): boolean {
    return (
      this.instances.some((instance) => instance.key === key) ||
      this.chain.some(({ config }) =>
        config.guardians.some(({ signingKey, sealingKey }) => signingKey === key || sealingKey === key),
      )
    );
  }

  /** Whether a quorum, or this node, has acknowledged a later generation of the same guardian in the same epoch. */
  isSuperseded({ epoch, index, generation }: Omit<SignedBy, 'configId'>): boolean {
    if (index === this.own.recalls) return false;
    const isLater = (instance: Omit<SignedBy, 'configId'>): boolean =>
      instance.epoch === epoch && instance.index === index && generation < instance.generation;
    return generation < this.generationOf(epoch, index) || this.own.acknowledged.some(isLater);
  }

  /** Whether the signer is the newest generation of a guardian in the current config. */
  countsNow(by: SignedBy): boolean {
    return by.configId === this.current.id && !this.isSuperseded(by);
  }

  /** Groups verified statements by config, oldest first and without empty groups: a quorum never spans configs. */
  byConfig<T extends { readonly by: SignedBy }>(
    signed: readonly T[],
  ): { readonly config: SealedConfig; readonly signed: T[] }[] {
    return this.chain
      .map(({ config }) => ({ config, signed: signed.filter(({ by }) => by.configId === config.id) }))
      .filter((group) => group.signed.length > 0);
  }

  /** The current, agreed and previous configs. Guardians change epoch at different times, so peers may be in any. */
  get configsInUse(): readonly SealedConfig[] {
    const { current, agreed, chain } = this;
    return [current, agreed, chain.at(-2)?.config].flatMap((config) => config ?? []);
  }

  /** A guardian's signing keys in {@link configsInUse}, the current key first. */
  keysOfMember(index: number): readonly string[] {
    return this.configsInUse.flatMap((config) =>
      config.guardians.filter((each) => each.index === index).flatMap((guardian) => this.keysOf(config, guardian)),
    );
  }

  /** All guardians of {@link configsInUse}, by ascending index. */
  get members(): readonly Member[] {
    const indexes = new Set(this.configsInUse.flatMap(({ guardians }) => guardians.map(({ index }) => index)));
    return [...indexes].sort((a, b) => a - b).flatMap((index) => this.#memberAt(index));
  }

  /** @throws ProtocolError GUARDIAN_UNKNOWN if the index is not among {@link members} */
  getMember(index: number): Member {
    const [found] = this.#memberAt(index);
    if (found === undefined) throw new ProtocolError('GUARDIAN_UNKNOWN', `federation has no guardian ${index}`);
    return found;
  }

  #memberAt(index: number): Member[] {
    const stays = this.agreed === null || hasGuardian(this.agreed, index);
    for (const config of this.configsInUse) {
      const guardian = config.guardians.find((each) => each.index === index);
      if (guardian === undefined) continue;
      const role =
        config === this.current ? (stays ? 'staying' : 'leaving') : config === this.agreed ? 'joining' : 'leaving';
      const signingKey = this.findKey(config, guardian) ?? guardian.signingKey;
      return [{ role, guardian, epoch: config.epoch, signingKey }];
    }
    return [];
  }
}

/** Creates the membership of a federation that has only its founding config. */
export function membershipOf(config: SealedConfig): Membership {
  return new Membership({ chain: [{ config, certificate: null }] });
}

/** Whether a config lists a guardian with this index. */
export function hasGuardian(config: SealedConfig, index: number): boolean {
  return config.guardians.some((guardian) => guardian.index === index);
}

const guardianKey = (epoch: number, index: number): string => `${epoch}/${index}`;
