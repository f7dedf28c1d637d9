import { Injectable } from '@nestjs/common';
import { CryptoError, type SecretBytes } from '@wardkeep/crypto/internal';
import {
  copyPlanKey,
  openPlanKey,
  openPlanKeyCopy,
  parseEnvelopeOf,
  type Body,
  type ParsedStatement,
  type OpeningKeys,
} from '@wardkeep/protocol/internal';
import { Database, type Tx } from '../../../platform/database/index.js';
import { Keystore } from '../../../platform/keystore/keystore.js';
import { SettingsRepository } from '../../../platform/settings/settings.repository.js';
import { type EpochContents, HoldsEpochContents, reseal } from '../../membership/epoch-contents.js';
import { FederationService } from '../../membership/federation.service.js';
import { sealedParcel } from '../../statements/accepted-statements.js';
import { StatementRepository } from '../../statements/statement.repository.js';
import { PlanKeyRepository, type PlanKeyRow } from './plan-key.repository.js';

/** Policies processed per transaction. */
const PAGE = 100;

/** A policy with the key that decrypts its plan. */
interface Opened {
  readonly policy: ParsedStatement<'policy'>;
  /** The caller wipes it. */
  readonly key: SecretBytes;
}

/**
 * The only access to plan keys. An owner seals the key to the guardians of one epoch, but the plan is needed in all
 * later ones. The key therefore comes from local storage if it was carried over, and otherwise from the owner's sealed
 * parcel.
 */
@Injectable()
@HoldsEpochContents()
export class PlanKeyService implements EpochContents {
  constructor(
    private readonly db: Database,
    private readonly keystore: Keystore,
    private readonly settings: SettingsRepository,
    private readonly federation: FederationService,
    private readonly statements: StatementRepository,
    private readonly rows: PlanKeyRepository,
  ) {}

  /** @returns Null if the policy is unknown, has no plan, or this node cannot obtain its key. */
  async find(policyId: string): Promise<Opened | null> {
    const stored = await this.statements.findWithAttachments(this.db, policyId, 'policy');
    if (stored === null) return null;
    const row = await this.rows.find(this.db, policyId);
    if (row === null && stored.attachments === null) return null;
    const policy = parseEnvelopeOf(stored.text, 'policy');
    const key = row === null ? await this.open(policy.body, stored.attachments) : this.decrypt(row);
    return key && { policy, key };
  }

  /**
   * Seals a plan key to a guardian that joined after the owner signed the policy.
   *
   * @param recipient - Any sealing key of that guardian, base64url.
   * @returns Null in the same cases as {@link find}.
   */
  async sealFor(policyId: string, recipient: string): Promise<string | null> {
    const found = await this.find(policyId);
    if (found === null) return null;
    try {
      return await copyPlanKey(found.policy, recipient, found.key);
    } finally {
      found.key.wipe();
    }
  }

  /**
   * Opens keys that peers sealed with {@link sealFor}. Peers are not trusted: only a key that decrypts the plan is
   * accepted.
   *
   * @param keys - The key pairs that they may be sealed to.
   * @param epoch - The epoch whose storage key encrypts the result.
   * @returns The row for {@link store}; null if no offered key decrypts the plan.
   */
  async openCopy(
    policy: ParsedStatement<'policy'>,
    offered: readonly string[],
    keys: OpeningKeys,
    epoch: number,
  ): Promise<PlanKeyRow | null> {
    for (const sealed of offered) {
      const key = await openPlanKeyCopy(policy, keys, sealed);
      if (key !== null) return this.encrypt(policy.id, epoch, key);
    }
    return null;
  }

  async store(tx: Tx, row: PlanKeyRow): Promise<void> {
    await this.rows.insert(tx, row);
  }

  async reencrypt(tx: Tx, toEpoch: number, limit: number): Promise<number> {
    const rows = await this.rows.listSealedBefore(tx, toEpoch, limit);
    for (const row of rows) {
      const sealed = reseal(this.keystore, contextOf(row.policy_id), row.sealed, row.epoch, toEpoch);
      await this.rows.reseal(tx, { ...row, epoch: toEpoch, sealed });
    }
    return rows.length;
  }

  /** Visits each policy once, even if its plan does not open. Replaced ones count, because they apply for a while. */
  async rescue(toEpoch: number): Promise<void> {
    for (;;) {
      const after = Number((await this.settings.find('plan-keys-cursor')) ?? 0);
      const page = await this.rows.pagePolicies(this.db, after, PAGE);
      const last = page.at(-1);
      if (last === undefined) return;
      const opened: PlanKeyRow[] = [];
      for (const { id, text, attachments } of page) {
        const key = await this.open(parseEnvelopeOf(text, 'policy').body, attachments);
        if (key !== null) opened.push(this.encrypt(id, toEpoch, key));
      }
      await this.db.write(async (tx) => {
        // Do not restore the key of a plan that was erased meanwhile.
        const erased = await this.rows.listWithoutAttachments(
          tx,
          opened.map((row) => row.policy_id),
        );
        for (const row of opened) if (!erased.has(row.policy_id)) await this.rows.insert(tx, row);
        await this.settings.save(tx, 'plan-keys-cursor', String(last.seq));
      });
    }
  }

  /** Only a departed guardian still has keys under an old epoch; the others have re-encrypted theirs. */
  async drop(tx: Tx, epoch: number): Promise<void> {
    await this.rows.dropOfEpoch(tx, epoch);
  }

  /** Opens the key attached to a policy, with this guardian's sealing key of the policy's epoch. */
  private async open(policy: Body<'policy'>, attachments: string | null): Promise<SecretBytes | null> {
    const { epoch } = policy;
    const config = (await this.federation.current()).findEpoch(epoch);
    const self = config === null ? null : this.federation.findSelf(config);
    if (policy.plan === null || self === null || !this.keystore.opensEpoch(epoch)) return null;
    const sealed = sealedParcel(attachments, self.index);
    return openPlanKey(policy, self.sealingKey, this.keystore.openingKeys(epoch), sealed);
  }

  private encrypt(policyId: string, epoch: number, key: SecretBytes): PlanKeyRow {
    const sealed = this.keystore.encryptAtRest(epoch, contextOf(policyId), key.reveal());
    key.wipe();
    return { policy_id: policyId, epoch, sealed };
  }

  /** @returns The key, which the caller wipes; null if the row is damaged. The scrub reports and repairs that. */
  decrypt({ policy_id: policyId, epoch, sealed }: PlanKeyRow): SecretBytes | null {
    if (!this.keystore.opensEpoch(epoch)) return null;
    try {
      return this.keystore.decryptAtRest(epoch, contextOf(policyId), sealed);
    } catch (error) {
      if (error instanceof CryptoError) return null;
      throw error;
    }
  }
}

const contextOf = (policyId: string): string => `plan_keys/sealed/${policyId}`;
