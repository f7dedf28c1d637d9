import { Injectable } from '@nestjs/common';
import { decodeBase64url } from '@wardkeep/crypto/internal';
import {
  LIMITS,
  parseEnvelopeOf,
  ProtocolError,
  verifyKemOffer,
  verifyParsed,
  type Body,
  type CheckUpBody,
  type CheckUpResponse,
  type Membership,
  deletionTakesEffectAt,
  digestOfFederation,
  statementIdField,
  versionsOf,
  hasRecordGap,
  memoryOf,
} from '@wardkeep/protocol/internal';
import { Clock } from '../../../platform/clock/clock.js';
import { Database, together } from '../../../platform/database/index.js';
import { NonceRepository } from '../../../platform/nonces/nonce.repository.js';
import { fromInput } from '../../../platform/problem/index.js';
import { backupProblem } from '../storage/backup-problems.js';
import { BackupRepository, type BackupRow } from '../storage/backup.repository.js';
import { WindingDownService } from '../../federation/winding-down/winding-down.service.js';
import { AnnouncementRepository } from '../../membership/announcement.repository.js';
import { FederationService } from '../../membership/federation.service.js';
import { groupByBackup } from '../storage/stored-backup.js';
import { VersionColumnsService } from '../storage/version-columns.service.js';
import { HoldingProofService } from './holding-proof.service.js';
import { OwnerChannels } from './owner-channels.js';
import { OwnerClaimsRegistry } from './owner-claims.registry.js';

/** Maximum age of a request, in addition to the tolerated clock skew. */
const LIFETIME_MS = 5 * 60_000;
const SKEW_MS = LIMITS.clockSkewSeconds * 1000;

/** Reports and proves to an owner which backups this node holds (docs/protocol/backups.md). */
@Injectable()
export class CheckUpService {
  constructor(
    private readonly db: Database,
    private readonly clock: Clock,
    private readonly federation: FederationService,
    private readonly nonces: NonceRepository,
    private readonly backups: BackupRepository,
    private readonly proofs: HoldingProofService,
    private readonly claims: OwnerClaimsRegistry,
    private readonly channels: OwnerChannels,
    private readonly columns: VersionColumnsService,
    private readonly announcements: AnnouncementRepository,
    private readonly windingDown: WindingDownService,
  ) {}

  /**
   * Reports shares of the current epoch only, because earlier ones are useless.
   *
   * @param missing - Backups that the key may have lost without ever having committed a version here.
   * @returns The signed health report, the backups' statements, the claims on them, and the backups that the key lost
   *   to a claim. The lists are empty for an unknown owner key.
   * @throws ProblemError with a code of `verifyParsed`, WRONG_SUBJECT, CLOCK_SKEW, CHECK_UP_EXPIRED, NONCE_USED,
   *   NOT_SEALED, FEDERATION_MOVED.
   */
  async respond(
    text: string,
    { missing = [], policiesOf, pendingOf, withNames, only }: Omit<CheckUpBody, 'request'> = {},
  ): Promise<CheckUpResponse> {
    const membership = await this.federation.current();
    const request = await fromInput(() => this.verify(text, membership));
    const kemKey = await fromInput(() => verifyKemOffer(policiesOf?.kem, request.nonce));
    const owned = await this.backups.listOwned(this.db, request.signer.key);
    const rows = owned.filter((row) => only === undefined || row.backup_id === only);
    const claimed = only === undefined || only === 'claims' ? owned : [];
    if (owned.length > 0) {
      await this.useNonce(request);
      if (request.push !== undefined) await this.channels.subscribe(request.signer.key, request.push);
    }
    const versions = [];
    for (const row of rows) versions.push({ ...(await this.proofs.prove(row, request.nonce, membership)), row });
    const backups = versions.map(({ held }) => held);
    const health = await this.federation.sign('health', { nonce: request.nonce, backups });
    const standing = await this.claims.findPolicies(rows);
    const statements = versions.flatMap(({ statements: intact, row }) => [
      ...intact,
      standing.get(row.manifest_id) ?? row.policy,
    ]);
    const voidPolicies = rows
      .filter((row) => standing.has(row.manifest_id))
      .map((row) => ({ backupId: row.backup_id, number: row.policy_number }));
    const [takeOvers, claims, deaths, warnsByMail, overridden, closed] = await together([
      this.claims.findTakeOvers(request.signer.key, missing),
      this.claims.find(claimed),
      this.claims.findDeaths(claimed),
      this.channels.listReachable(rows),
      this.claims.findOverridden(rows),
      this.claims.findClosed(rows),
    ]);
    const deleted = await this.listDeleted(rows);
    const recovered = await this.claims.findRecovered(
      rows,
      policiesOf ? { backupId: policiesOf.backupId, kemKey } : null,
    );
    const receipts = rows.flatMap((row) => (row.backup_version === 1 ? (row.receipt ?? []) : []));
    const lost = { missing, takenOver: takeOvers.map(({ backupId }) => backupId) };
    const response = {
      health: health.text,
      statements,
      ...(receipts.length > 0 && { receipts }),
      ...claims,
      ...(claims.claims.length > 0 && hasRecordGap(memoryOf(membership)) && { hasRecordGap: true }),
      deaths,
      takeOvers,
      warnsByMail,
      ...(membership.own.home && { home: membership.own.home }),
      ...(only === undefined && { federationDigest: await this.digestOf(membership) }),
      ...(withNames && { names: await this.claims.findNames(rows, lost) }),
      ...(overridden.length > 0 && { overridden }),
      ...(deleted.length > 0 && { deleted }),
      ...(closed.length > 0 && { closed }),
      ...(recovered.length > 0 && { recovered }),
      ...(pendingOf !== undefined && (await this.findPending(rows, pendingOf, membership))),
      ...(standing.size > 0 && { voidPolicies }),
    };
    const { mailCode: code } = request;
    return code === undefined ? response : { ...response, mailCode: await this.channels.sendCode(code, rows) };
  }

  private async digestOf(membership: Membership): Promise<string> {
    const [addresses, declarations] = await together([
      this.announcements.listAddresses(membership),
      this.windingDown.listIn(membership),
    ]);
    return digestOfFederation(
      membership,
      addresses,
      declarations.map((row) => row.guardian_index),
    );
  }

  private async findPending(rows: readonly BackupRow[], backupId: string, membership: Membership) {
    const [newest] = rows
      .filter((row) => row.backup_id === backupId && row.status === 'committed')
      .sort((a, b) => b.backup_version - a.backup_version);
    const pendingForHeirs = newest && (await this.claims.findPending(newest, membership));
    return pendingForHeirs && { pendingForHeirs };
  }

  /** The device may not know of a deletion: its responses were lost, or someone has a copy of the key. */
  private async listDeleted(rows: readonly BackupRow[]): Promise<NonNullable<CheckUpResponse['deleted']>> {
    const found = [];
    for (const [backupId, versions] of groupByBackup(rows.filter(({ status }) => status !== 'staged'))) {
      if (backupId === null || versions.some((row) => row.delete_at === null)) continue;
      const { item } = await this.columns.read(this.db, backupId);
      const [newest] = versionsOf({ ...item, reports: [], permissions: [] }, this.clock.now());
      if (typeof newest?.deletedAt !== 'number') continue;
      found.push({
        manifestId: statementIdField.parse(newest.manifestId),
        from: deletionTakesEffectAt(newest.deletedAt, newest),
      });
    }
    return found;
  }

  /** Any key may ask about its own backups, so the expected signer is the key in the request. */
  private verify(text: string, membership: Membership): Body<'check-up-request'> {
    const parsed = parseEnvelopeOf(text, 'check-up-request');
    const { federationId } = membership;
    const { body } = verifyParsed(parsed, { federationId, signerKey: parsed.body.signer.key });
    if (body.guardianIndex !== this.federation.self(membership).index) {
      throw new ProtocolError('WRONG_SUBJECT', 'check-up request is for another guardian');
    }
    const age = this.clock.now() - body.issuedAt;
    if (age < -SKEW_MS) {
      throw new ProtocolError(
        'CLOCK_SKEW',
        "check-up request is issued more than 60 seconds ahead of this node's clock",
      );
    }
    if (age > LIFETIME_MS + SKEW_MS) throw backupProblem('CHECK_UP_EXPIRED', 'check-up request is too old');
    return body;
  }

  private async useNonce({ nonce, issuedAt, signer }: Body<'check-up-request'>): Promise<void> {
    const expiresAt = issuedAt + LIFETIME_MS + 2 * SKEW_MS;
    if (!(await this.nonces.use(`check-up/${signer.key}`, decodeBase64url(nonce), expiresAt))) {
      throw backupProblem('NONCE_USED', 'check-up request was already used');
    }
  }
}
