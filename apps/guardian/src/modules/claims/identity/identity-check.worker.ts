import { Inject, Injectable, type OnApplicationBootstrap } from '@nestjs/common';
import type { ClaimantDetails } from '@wardkeep/protocol/internal';
import { Database } from '../../../platform/database/index.js';
import { Keystore } from '../../../platform/keystore/keystore.js';
import { LOG, type Log } from '../../../platform/logging/logger.js';
import type { RepeatingTask } from '../../../platform/tasks/repeating-task.js';
import { TaskRegistry } from '../../../platform/tasks/task-registry.js';
import { FederationService } from '../../membership/federation.service.js';
import { StatementStoreService } from '../../statements/statement-store.service.js';
import { ClaimKindRegistry } from '../claim-kind.registry.js';
import { ClaimNameRepository } from '../claim-name.repository.js';
import { ClaimRepository, type ClaimRow } from '../claim.repository.js';
import { ClaimSettlementService } from '../status/claim-settlement.service.js';
import { ClaimIdentityService } from './claim-identity.service.js';

/** Polling interval in milliseconds, for claims that another process accepted but did not live to check. */
const LOOK_EVERY_MS = 5000;

/** Checks in the background that a claim's sealed details match its signed digests. The database is the queue. */
@Injectable()
export class IdentityCheckWorker implements OnApplicationBootstrap {
  readonly #task: RepeatingTask;

  constructor(
    private readonly db: Database,
    private readonly keystore: Keystore,
    @Inject(LOG) log: Log,
    private readonly federation: FederationService,
    private readonly claims: ClaimRepository,
    private readonly identities: ClaimIdentityService,
    private readonly settlement: ClaimSettlementService,
    private readonly names: ClaimNameRepository,
    private readonly store: StatementStoreService,
    private readonly kinds: ClaimKindRegistry,
    taskRegistry: TaskRegistry,
  ) {
    taskRegistry.onShutdown('drain', () => this.stop());
    this.#task = taskRegistry.create({
      work: (signal) => this.checkPending(signal),
      everyMs: LOOK_EVERY_MS,
      onFailure: (error) => log.error({ err: error }, 'claim identity check failed'),
    });
  }

  onApplicationBootstrap(): void {
    this.federation.onChanged(() => this.wake());
    // A claim that needs admission is checked only once it has one.
    this.store.onNew(({ body: { type } }) => {
      if (type === 'admission' || type === 'vote') this.wake();
    });
    this.#task.poke(LOOK_EVERY_MS);
  }

  /** Stops checking, and waits for the checks that have begun. */
  async stop(): Promise<void> {
    await this.#task.stop();
    await this.identities.idle();
  }

  /** Signals that a claim is waiting to be checked. */
  wake(): void {
    this.#task.poke();
  }

  private async checkPending(signal: AbortSignal): Promise<void> {
    const membership = await this.federation.find();
    // Only a current guardian may open personal details.
    if (membership === null || this.federation.findSelf(membership.current) === null) return;
    // A claim that is matched before its backups have arrived would expire without their waiting periods.
    if (this.federation.lacksParts) return;
    const kindsWithoutAdmission = this.kinds
      .list()
      .flatMap(({ kind, needsAdmission }) => (needsAdmission ? [] : [kind]));
    for (let last = ''; !signal.aborted;) {
      const claim = await this.claims.findPending(this.db, last, kindsWithoutAdmission);
      if (claim === null) return;
      last = claim.origin;
      await this.check(claim);
    }
  }

  /** Checks one pending claim now. If two checks overlap, the first result is stored. */
  async check(claim: ClaimRow): Promise<void> {
    const { epoch } = (await this.federation.current()).current;
    const details = await this.identities.open(claim);
    const found = details === null ? null : await this.findNames(details, claim);
    const sealed = details === null ? null : this.identities.encrypt(details, claim, epoch);
    // A practice identity may coincide with a real one. Without a tag, no backup is found under it.
    const [first] = found ?? [];
    const lookupTag = first === undefined || claim.practice === 1 ? null : first.lookup_tag;
    const status = found === null ? 'differs' : 'matches';
    const checked = { sealed, epoch: sealed === null ? null : epoch, status, lookupTag } as const;
    await this.db.write(async (tx) => {
      await this.federation.requireEpoch(tx, epoch);
      if (!(await this.claims.settleIdentity(tx, claim.claim_id, checked))) return;
      if (this.kinds.get(claim.kind).indexesNames && lookupTag !== null)
        await this.names.insert(tx, claim.claim_id, found ?? []);
      await this.settlement.settle(tx, claim.claim_id);
    });
  }

  /** @returns The lookup tag of each claimed name, or null if any sealed name differs from its signed digest. */
  async findNames(details: ClaimantDetails, claim: ClaimRow) {
    const { identityDigest, otherDigests = [], claimantDigest } = await this.identities.bodyOf(claim);
    const { identity, otherNames = [], claimant } = details;
    if (otherNames.length !== otherDigests.length || (claimant === undefined) !== (claimantDigest === null))
      return null;
    const names = [identity, ...otherNames];
    const found = [];
    for (const [at, digest] of [identityDigest, ...otherDigests].entries()) {
      const name = names[at];
      const lookupId = name === undefined ? null : await this.identities.tryCompare(name, digest, details.nonce);
      if (lookupId === null) return null;
      found.push({ digest, lookup_tag: this.keystore.lookupHmac(lookupId) });
      lookupId.fill(0);
    }
    if (claimant === undefined || claimantDigest === null) return found;
    const claimantId = await this.identities.tryCompare(claimant, claimantDigest, details.nonce);
    claimantId?.fill(0);
    return claimantId === null ? null : found;
  }
}
