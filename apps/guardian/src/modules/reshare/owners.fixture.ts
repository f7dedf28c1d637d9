// Owners of a federation of in-process nodes, and the people who claim their backups.
import type { ErasuresResponse } from '@wardkeep/operator';
import {
  combineParts,
  decodeBase64url,
  evaluateWhole,
  SecretBytes,
  type SigningKey,
  systemRng,
  utf8,
  generateKemKeyPair,
} from '@wardkeep/crypto/internal';
import { overrideRequest } from '@wardkeep/operator';
import {
  type BackupId,
  buildClaim,
  buildKemOffer,
  buildOwnerKey,
  buildPolicy,
  buildReleaseRequest,
  type BuiltClaim,
  DEFAULT_INHERITANCE,
  derivePathKeys,
  digestField,
  EMPTY_PLAN,
  type InheritancePolicy,
  lookupId,
  normalizeIdentity,
  normalizeMemorable,
  type Path,
  type PeerStatement,
  type PolicyToSign,
  sealBackup,
  type SealedBackup,
  signCommit,
  signingKeyField,
  signStatement,
  stretchMemorable,
  verifyReceipt,
  withKemKeys,
} from '@wardkeep/protocol/internal';
import { originOf } from '@wardkeep/testing';
import { Database } from '../../platform/database/index.js';
import { codeOf, keyOf, OPERATOR, textOf } from '../../testing/claimants.fixture.js';
import { APPROVE, DEATH, HEIR } from '../../testing/heirs.fixture.js';
import { heldPayload } from '../../testing/held-payload.js';
import { eventually, type FederationNode } from '../../testing/test-federation.js';
import { CommitService } from '../backups/enrolment/commit.service.js';
import { OwnerClaimsRegistry } from '../backups/enrolment/owner-claims.registry.js';
import { StagingService } from '../backups/enrolment/staging.service.js';
import { PlanService } from '../backups/policies/plan.service.js';
import { BackupRepository } from '../backups/storage/backup.repository.js';
import { ClaimExpiryWorker } from '../claims/retention/claim-expiry.worker.js';
import { VersionErasureService } from '../claims/retention/version-erasure.service.js';
import { ClaimIntakeService } from '../claims/intake/claim-intake.service.js';
import { ClaimStatusService } from '../claims/status/claim-status.service.js';
import { OverrideService } from '../claims/voting/override.service.js';
import { VoteService } from '../claims/voting/vote.service.js';
import { inheritanceFactsOf } from '../inheritance/inheritance-facts.js';
import { MatchService } from '../inheritance/match.service.js';
import { OwnerNotificationRepository } from '../inheritance/owner-notification.repository.js';
import { FederationService } from '../membership/federation.service.js';
import { KemKeyService } from '../peers/kem-key.service.js';
import { HeldPartsService } from '../release/held-parts.service.js';
import { ReleaseService } from '../release/shares/release.service.js';
import { StatementService } from '../statements/statement.service.js';
import { indexOf, type Lifetime } from './lifetime.fixture.js';

const memorableOf = (path: Path) => normalizeMemorable(`words for ${path}`);
const executorDigest = (name: string) => digestField.parse(textOf(keyOf(name)));

/** A will for one executor. */
export const willFor = (executor: string, waitingDays: number): InheritancePolicy => ({
  ...DEFAULT_INHERITANCE,
  waitingSeconds: waitingDays * 86_400,
  executors: [{ digest: executorDigest(executor) }],
});

/** A claim that q guardians have approved. */
export interface Claim {
  readonly built: BuiltClaim;
  /** The last two guardians override the owner key for an executor, as from a time. */
  override(since: number): Promise<void>;
  /** Each guardian's current response to a release request: `ok`, or the error code. */
  release(): Promise<string[]>;
  /** Installs another owner key, as a claimant does after a release. */
  takeOver(): Promise<void>;
}

/** An owner with one backup. Each statement is submitted to every guardian in office. */
export class Owner {
  key: SigningKey;
  /** The newest version. */
  sealed!: SealedBackup;
  #version = 0;
  #policy = 0;

  /**
   * @param name - Given name; each owner needs another.
   * @param item - Tells the backups of one owner apart: `A`, `Q`, `g` or `w`.
   */
  constructor(
    private readonly life: Lifetime,
    public name: string,
    private readonly item?: string,
  ) {
    this.key = keyOf(name);
  }

  get backupId(): BackupId {
    return this.sealed.manifest.body.header.backupId;
  }

  get #identity() {
    return { surname: 'Löwe', givenNames: this.name, dateOfBirth: '1950-02-28' };
  }

  get #origin() {
    if (this.#version > 0 && this.item !== undefined) return this.sealed.manifest.body.header.origin;
    return this.item === undefined
      ? originOf(keyOf(this.name))
      : { ...originOf(this.key), nonce: this.item.repeat(22) as never };
  }

  async #membership() {
    const membership = await this.life.first.get(FederationService).current();
    const keys = await this.life.first.get(KemKeyService).get(membership.current);
    return withKemKeys(membership, [...keys.values()]);
  }

  /** Enrols the first version or renews the backup. The plan's instruction names the policy's number. */
  async enrol(will?: InheritancePolicy): Promise<this> {
    const membership = await this.#membership();
    const { current: config } = membership;
    const issuedAt = this.life.clock.now();
    const { canonical } = normalizeIdentity(this.#identity, issuedAt);
    const sealed = await sealBackup(
      {
        membership,
        ownerKey: this.key,
        origin: this.#origin,
        backupVersion: ++this.#version,
        lookupId: await lookupId(canonical, decodeBase64url(config.federationId)),
        paths: {
          recovery: { unlock: 'memorable', memorable: memorableOf('recovery') },
          ...(will === undefined ? {} : { inheritance: { unlock: 'phrase', memorable: memorableOf('inheritance') } }),
        },
        secrets: [{ label: 'wallet', kind: 'bip39', bytes: SecretBytes.from(utf8('legal winner')) }],
        policy: this.#nextPolicy(will),
        issuedAt,
      },
      systemRng,
    );
    const { manifest, epochPart, policy, policyParcels, parcels, payload } = sealed;
    const { backupId, backupVersion } = manifest.body.header;
    const version = { backupId, backupVersion, manifestId: manifest.id, epochPartId: epochPart.id };
    const head = { manifest: manifest.text, epochPart: epochPart.text, policy: policy.text };
    const receipts = await this.#onEach(async (node) => {
      const own = { policyParcels: [...policyParcels], parcel: parcels.get(await indexOf(node))! };
      const receipt = await node.get(StagingService).stage({ ...head, ...own }, heldPayload(payload));
      return verifyReceipt(receipt, membership, version);
    });
    const signer = { config, ownerKey: this.key, issuedAt: this.life.clock.now() };
    const { text: commit } = signCommit(version, receipts, parcels, signer);
    await this.#onEach((node) => node.get(CommitService).commit({ commit, absentParcels: [] }));
    this.sealed = sealed;
    return this;
  }

  /** Changes policy and plan without a new version. */
  async change(will?: InheritancePolicy, issuedAt = this.life.clock.now()): Promise<this> {
    const about = { membership: await this.#membership(), ownerKey: this.key, backupId: this.backupId };
    const input = { ...about, suite: this.sealed.manifest.body.header.suite, policy: this.#nextPolicy(will), issuedAt };
    const { policy, parcels } = await buildPolicy(input, systemRng);
    await this.#submit({ text: policy.text, parcels: [...parcels] });
    return this;
  }

  delete(): Promise<this> {
    return this.#sign('deletion', { nonce: textOf(this.key) });
  }

  /** Every guardian signs for her closed versions, and erases them, `version` included. */
  async erase(version = this.sealed): Promise<void> {
    const { backupId, life } = this;
    // Nothing is erased during a claim, and only a sweep ends those that have run out.
    for (const node of life.guardians) await node.get(ClaimExpiryWorker).sweep();
    for (const node of life.guardians) {
      const [item] = (await node.admin<ErasuresResponse>('GET', `/erasures?backupId=${backupId}`)).items;
      // The others may have been a quorum.
      if (item === undefined || item.versions.every(({ isAgreed }) => isAgreed)) break;
      await node.admin('POST', '/erasures', { backupId, closedBy: item.closedBy.id, identities: [this.#identity] });
    }
    for (const node of life.guardians)
      await eventually(async () => {
        await node.get(VersionErasureService).sweep(life.clock.now());
        return (await this.rowOn(node, version))?.status === (version === this.sealed ? 'deleted' : 'superseded');
      });
  }

  checkIn(): Promise<this> {
    return this.#sign('check-in', { nonce: textOf(this.key) });
  }

  veto({ built }: Claim): Promise<this> {
    return this.#sign('veto', { claimId: built.claim.id });
  }

  async #sign(type: 'check-in' | 'deletion' | 'veto', fields: object): Promise<this> {
    const { federationId, epoch } = (await this.#membership()).current;
    const signer = { role: 'owner', key: signingKeyField.parse(textOf(this.key)) } as const;
    const common = { version: 1, federationId, epoch, signer, issuedAt: this.life.clock.now() } as const;
    const body = { ...common, type, backupId: this.backupId, ...fields };
    await this.#submit({ text: signStatement(body as never, this.key).text });
    return this;
  }

  /** Status of the newest version on each guardian. */
  statuses(): Promise<(string | undefined)[]> {
    return this.#onEach(async (node) => (await this.rowOn(node))?.status);
  }

  /** The running claims that each guardian lists in a check-up by a device that holds only this backup. */
  listedClaims() {
    return this.#onEach(async (node) => {
      const { claims } = await node.get(OwnerClaimsRegistry).find([(await this.rowOn(node))!]);
      return claims.filter(({ status }) => status !== 'released' && status !== 'vetoed');
    });
  }

  /** Instruction of the plan in force, as each guardian reads it. */
  plans(): Promise<(string | undefined)[]> {
    return this.#onEach(
      async (node) => (await node.get(PlanService).find((await this.rowOn(node))!.policy_id))?.instruction,
    );
  }

  rowOn(node: FederationNode, { manifest } = this.sealed) {
    return node.get(BackupRepository).find(node.get(Database), manifest.id);
  }

  /**
   * Opens a claim, which the last two guardians approve.
   *
   * @param executor - The claimant's identity; when left out, the owner recovers.
   */
  async claim(executor?: string, diedAt = this.life.clock.now()): Promise<Claim> {
    const { life, sealed, backupId } = this;
    const { current: config } = await this.#membership();
    const identity = this.#identity;
    const heir = executor === undefined ? {} : { heir: { identity: HEIR } };
    const built = await buildClaim({ config, identity, contact: '+41 44', ...heir, now: life.clock.now() }, systemRng);
    const { id: claimId, text } = built.claim;
    await this.#onEach((node) => node.get(ClaimIntakeService).open({ claim: text, parcels: [...built.parcels] }));
    const approvers = life.guardians.slice(1);
    const { death: _death, ...approval } = APPROVE;
    const death = { ...DEATH, names: [identity], date: new Date(diedAt).toISOString().slice(0, 10) };
    const vote = executor === undefined ? { ...approval, identity } : { ...approval, death };
    for (const node of approvers) await node.get(VoteService).vote(claimId, vote, OPERATOR);
    const standingOn = (node: FederationNode) => node.get(ClaimStatusService).get(node.get(Database), claimId);
    await this.#onEach((node) =>
      eventually(async () => {
        const { claim, state } = await standingOn(node);
        return claim.identity_status === 'matches' && state.approvedAt !== null;
      }),
    );
    if (executor !== undefined) {
      const seen = (['death', 'identity'] as const).map((kind) => ({ kind, digest: null }));
      const backups = [{ backupId, persons: [{ personId: claimId, executorDigest: executorDigest(executor) }] }];
      for (const node of approvers) await node.get(MatchService).match(claimId, { seen, backups }, OPERATOR);
      await this.#onEach(async (node) => {
        await eventually(
          async () => inheritanceFactsOf((await standingOn(node)).facts).matches.length === approvers.length,
        );
        // Heirs wait twice as long on a node that has not reached the owner.
        const notices = node.get(OwnerNotificationRepository);
        await node.get(Database).write((tx) => notices.insert(tx, claimId, backupId, life.clock.now()));
      });
    }
    const path = executor === undefined ? 'recovery' : 'inheritance';
    const keys = { session: built.session.signing, claimKey: await this.#claimKey(path, config.epoch) };
    const wanted = { claimId, manifestId: sealed.manifest.id, path } as const;
    return {
      built,
      override: async (since) => {
        const request = { backupId, identity: HEIR, method: 'in-person', documents: ['passport'], since };
        for (const node of life.guardians.slice(1))
          await node.get(OverrideService).override(claimId, overrideRequest.parse(request), OPERATOR);
        await this.#onEach((node) => eventually(async () => (await standingOn(node)).facts.overrides.length === 2));
      },
      release: () =>
        this.#onEach(async (node) => {
          const kem = buildKemOffer(generateKemKeyPair(systemRng), systemRng);
          const fields = { ...wanted, kem, attempt: 1, guardianIndex: await indexOf(node) };
          const { current } = await this.#membership();
          const request = buildReleaseRequest(fields, current, keys, life.clock.now(), systemRng);
          return codeOf(() => node.get(ReleaseService).release(request.text, false, kem));
        }),
      takeOver: async () => {
        this.key = keyOf(`${this.name} after ${claimId}`);
        const fields = { ...wanted, backupId, newOwnerKey: signingKeyField.parse(textOf(this.key)) };
        await this.#submit({ text: buildOwnerKey(fields, config, keys, life.clock.now()).text });
      },
    };
  }

  /** From the shares of the last two guardians: a release request verifies only if the reshare gave them the right ones. */
  async #claimKey(path: Path, epoch: number): Promise<SigningKey> {
    const { id, body } = this.sealed.manifest;
    const parts = await Promise.all(
      this.life.guardians.slice(1).map(async (node) => {
        const { oprfPart } = await node.get(HeldPartsService).get(id, path, epoch);
        return { index: await indexOf(node), part: oprfPart };
      }),
    );
    const salt = decodeBase64url(body.header.paths[path]!.salt);
    const stretched = await stretchMemorable(memorableOf(path), salt);
    const rwd = evaluateWhole(combineParts(parts), stretched.input.reveal());
    return derivePathKeys(stretched, rwd, salt, path).claimKey;
  }

  #nextPolicy(will: InheritancePolicy | undefined): PolicyToSign {
    const number = ++this.#policy;
    const paths = { recovery: { delaySeconds: 3600 }, ...(will === undefined ? {} : { inheritance: will }) };
    return { number, paths, plan: { ...EMPTY_PLAN, instruction: `plan ${String(number)}` } };
  }

  async #submit(carried: PeerStatement): Promise<void> {
    const { first } = this.life;
    const relayed = `peer/${await indexOf(first)}` as const;
    await this.#onEach((node) => node.get(StatementService).accept(carried, node === first ? 'client' : relayed));
  }

  async #onEach<T>(work: (node: FederationNode) => Promise<T>): Promise<T[]> {
    const results: T[] = [];
    for (const node of this.life.guardians) results.push(await work(node));
    return results;
  }
}
