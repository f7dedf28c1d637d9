import { Injectable } from '@nestjs/common';
import { encodeBase64url } from '@wardkeep/crypto/internal';
import {
  type BackupCopy,
  type PeerStatement,
  parseEnvelopeOf,
  readCommit,
  type DeliveryBody,
  type BackupVersion,
} from '@wardkeep/protocol/internal';
import { Database } from '../../../platform/database/index.js';
import { PlanKeyService } from '../policies/plan-key.service.js';
import { BackupRepository, type BackupRow } from '../storage/backup.repository.js';
import { stagedPolicyOf, versionOf } from '../storage/commit-facts.js';
import { EpochPartRepository } from '../storage/epoch-part.repository.js';
import { OwnerRepository } from '../storage/owner.repository.js';
import { PayloadRepository } from '../storage/payload.repository.js';
import { FederationService } from '../../membership/federation.service.js';
import { toWireStatement, parseParcels } from '../../replication/shared-statement.service.js';
import { StatementRegistryService } from '../../statements/statement-registry.service.js';
import { StatementRepository } from '../../statements/statement.repository.js';

/** Limit per copy. Further statements arrive through replication. */
const MAX_STATEMENTS = 256;
const MAX_STATEMENT_CHARACTERS = 1_000_000;
/** Payload bytes per response. */
export const PAYLOAD_PIECE = 2_000_000;

/** Exports stored backups to guardians that missed the enrolment or joined after it. */
@Injectable()
export class BackupCopyService {
  constructor(
    private readonly db: Database,
    private readonly federation: FederationService,
    private readonly registry: StatementRegistryService,
    private readonly statements: StatementRepository,
    private readonly backups: BackupRepository,
    private readonly epochParts: EpochPartRepository,
    private readonly owners: OwnerRepository,
    private readonly payloads: PayloadRepository,
    private readonly planKeys: PlanKeyService,
  ) {}

  /** A committed version without shares and payload, or null. `recipient` is the peer's sealing key, base64url. */
  async copyOf(manifestId: string, recipient: string): Promise<BackupCopy | null> {
    const row = await this.backups.findCommitted(this.db, manifestId);
    const [commit] = await this.statements.list(this.db, { manifest_id: manifestId }, 'commit', { limit: 1 });
    if (row === null || commit === undefined) return null;
    const policy = await this.#policyOf(row, commit.text);
    if (policy === null) return null;
    const membership = await this.federation.current();
    // Parts of a pending or aborted epoch prove nothing.
    const parts = (await this.epochParts.listAll(this.db, manifestId)).filter(({ config_id: configId }) =>
      membership.chain.some(({ config }) => config.id === configId),
    );
    const stored = await this.statementsOf(row);
    return {
      manifest: row.manifest,
      epochParts: parts.map(({ text }) => text),
      policy: policy.text,
      policyParcels: parseParcels(policy.attachments),
      planKey: await this.planKeys.sealFor(row.policy_id, recipient),
      commit: commit.text,
      // The recipient charges a version to the key that made it, which a recovery may have replaced since.
      quotaBytes: (await this.owners.find(this.db, commit.signer_key))?.quota_bytes ?? null,
      said: fitting(stored.slice(0, MAX_STATEMENTS).map(toWireStatement)),
    };
  }

  /** The policy that the receipts name. If it is missing, another lets shares transfer; the receiver notices. */
  async #policyOf({ backup_id: backupId, manifest, policy }: BackupRow, commit: string) {
    const { policyId } = readCommit(parseEnvelopeOf(commit, 'commit').body);
    const named = await this.statements.findWithAttachments(this.db, policyId, 'policy');
    if (named !== null) return named;
    const about = { backup_id: backupId, signer_key: parseEnvelopeOf(manifest, 'manifest').body.header.ownerKey };
    const [first] = await this.statements.list(this.db, about, 'policy', { limit: 1 });
    return first === undefined
      ? { text: policy, attachments: null }
      : this.statements.findWithAttachments(this.db, first.id);
  }

  /** @returns The request that delivers a parcel; null if the version is erased or its commit is from an earlier epoch. */
  async deliveryOf(
    row: BackupRow,
    parcel: string,
  ): Promise<{ readonly content: DeliveryBody; readonly version: BackupVersion } | null> {
    const payload = await this.payloads.find(this.db, row.manifest_id);
    const [commit] = await this.statements.list(this.db, { manifest_id: row.manifest_id }, 'commit', { limit: 1 });
    if (payload === null || commit === undefined) return null;
    const { epoch } = parseEnvelopeOf(commit.text, 'commit').body;
    if (epoch !== (await this.federation.current()).current.epoch) return null;
    const part = await this.epochParts.find(this.db, row.manifest_id, epoch);
    if (part === null) return null;
    const owner = await this.owners.find(this.db, commit.signer_key);
    const content = {
      ...(owner === null ? {} : { quotaBytes: owner.quota_bytes }),
      manifest: row.manifest,
      epochPart: part.text,
      ...(await this.#stagedPolicyOf(row)),
      commit: commit.text,
      parcel,
      payload,
    };
    return { content, version: versionOf(row, part) };
  }

  /** The policy that the owner signed with the manifest. Newer policies travel with the backup's other statements. */
  async #stagedPolicyOf({ receipt, policy_id: newest }: BackupRow) {
    const id = receipt === null ? newest : stagedPolicyOf(receipt);
    const found = await this.statements.findWithAttachments(this.db, id);
    if (found === null) throw new Error('the policy that the backup was staged with is missing');
    return { policy: found.text, policyParcels: parseParcels(found.attachments) };
  }

  /** The statements about a version and its backup, in local arrival order. */
  statementsOf({ backup_id: backupId, manifest_id: manifestId }: BackupRow) {
    const types = this.registry.typesWhere(({ backupScope }) => backupScope !== undefined);
    return this.statements.listOnBackup(this.db, backupId, manifestId, types);
  }

  /** @returns One piece of the payload and its total length; null if this node does not have it. */
  async pieceOf(manifestId: string, from: number): Promise<{ bytes: string; length: number } | null> {
    const payload = await this.payloads.find(this.db, manifestId);
    if (payload === null) return null;
    return { bytes: encodeBase64url(payload.subarray(from, from + PAYLOAD_PIECE)), length: payload.length };
  }
}

/** Truncates the list, so that a backup with a long history cannot make a response too large. */
function fitting(statements: readonly PeerStatement[]): PeerStatement[] {
  let size = 0;
  return statements.filter((each) => (size += JSON.stringify(each).length) <= MAX_STATEMENT_CHARACTERS);
}
