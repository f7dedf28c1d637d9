import { Injectable } from '@nestjs/common';
import {
  LIMITS,
  parseEnvelopeOf,
  ProtocolError,
  verifyPolicy,
  type ParsedStatement,
  type VerifiedStatement,
  isChoosable,
  looserThanKept,
  versionsOf,
  hasClassicalPlan,
  needsVersionFloor,
} from '@wardkeep/protocol/internal';
import { Clock } from '../../../platform/clock/clock.js';
import { Database, type Tx } from '../../../platform/database/index.js';
import { FederationService } from '../../membership/federation.service.js';
import { VersionFloorService } from '../../peers/version-floor.service.js';
import {
  type AcceptContext,
  HandlesStatement,
  isFromPeer,
  type StatementBound,
  type StatementHandler,
} from '../../statements/statement-handler.js';
import { StatementRepository } from '../../statements/statement.repository.js';
import { BackupRepository, type VersionRow } from '../storage/backup.repository.js';
import { backupProblem, upgradeNeeded } from '../storage/backup-problems.js';
import { OwnerRepository } from '../storage/owner.repository.js';
import { VersionColumnsService } from '../storage/version-columns.service.js';
import { OwnerRightsService } from './owner-rights.service.js';
import { PendingRecordService } from '../storage/pending-record.service.js';
import { latestPolicyOf, requireSmallStep } from './sequence-numbers.js';

/**
 * Rates, because evaluating a claim reads all policies and the quota refuses none. A total would one day lock her out. The
 * policies of renewals do not count, since versions have their own rate.
 */
const BOUNDS: readonly StatementBound[] = [
  { per: 'backup', max: 16, withinSeconds: LIMITS.ownerChangeSeconds, sharedOnly: true },
  { per: 'backup', max: 256, withinSeconds: 365 * 86_400, sharedOnly: true },
  { per: 'signer', max: 256, withinSeconds: LIMITS.ownerChangeSeconds, sharedOnly: true },
];

/**
 * Handles a new policy for an enrolled backup. Clients must increase the policy number. An older policy from a peer is
 * still stored, because it was in force on that peer.
 */
@Injectable()
@HandlesStatement({
  type: 'policy',
  shared: true,
  urgent: false,
  event: 'log',
  record: 'backup',
  backupScope: 'to every claim',
  bounds: BOUNDS,
})
export class PolicyHandler implements StatementHandler<'policy'> {
  constructor(
    private readonly db: Database,
    private readonly clock: Clock,
    private readonly federation: FederationService,
    private readonly backups: BackupRepository,
    private readonly rights: OwnerRightsService,
    private readonly owners: OwnerRepository,
    private readonly pending: PendingRecordService,
    private readonly columns: VersionColumnsService,
    private readonly statements: StatementRepository,
    private readonly floor: VersionFloorService,
  ) {}

  async verify(
    policy: ParsedStatement<'policy'>,
    { origin, wire }: AcceptContext,
  ): Promise<VerifiedStatement<'policy'>> {
    const { backupId, number, signer, needsCommit } = policy.body;
    if (needsCommit) throw new ProtocolError('POLICY_INVALID', 'this policy counts only with its renewal');
    const versions = await this.rights.getLive(this.db, backupId, signer.key, this.clock.now());
    // A staged renewal may have other paths, and changes nothing until it is committed.
    const newest = versions.find(({ status }) => status !== 'staged') ?? versions[0];
    const { paths, ownerKey: madeBy, suite } = await this.#getOwnHeader(newest);
    const expected = { backupId, ownerKey: newest.owner_key, paths };
    const membership = await this.federation.current();
    const verified = verifyPolicy(policy, wire.parcels ?? [], membership, expected);
    // The plan must be sealed to the current epoch: newer guardians lack old keys, and others may have erased them.
    if (policy.body.plan !== null && !isFromPeer(origin)) membership.requireCurrentEpoch(policy.body.epoch);
    if (suite === 'wardkeep-2' && !isFromPeer(origin) && hasClassicalPlan(wire.parcels ?? [])) throw upgradeNeeded();
    if (!isFromPeer(origin)) await this.rights.requireUnreported(this.db, { ownerKey: signer.key, backupId });
    if (needsVersionFloor(policy.body) && !isFromPeer(origin)) await this.floor.ensure();
    requireSmallStep(versions, number);
    const latestPolicy = latestPolicyOf(versions);
    if (number <= latestPolicy && !isFromPeer(origin)) {
      const detail = `policy number must be above ${String(latestPolicy)}, got ${String(number)}`;
      throw backupProblem('POLICY_STALE', detail, { latestPolicy });
    }
    if (paths.recovery === undefined && madeBy !== newest.owner_key && !isFromPeer(origin))
      await this.#requireKeptConditions(policy, newest);
    return verified;
  }

  async apply(tx: Tx, policy: VerifiedStatement<'policy'>): Promise<void> {
    const { text, body } = policy;
    // Never refused: a full quota must not keep her from removing an heir (promise 8).
    await this.owners.charge(tx, body.signer.key, text.length);
    await this.columns.refresh(tx, body.backupId);
    if (body.plan !== null) await this.pending.addIfUnreadable(tx, { kind: 'backup', id: body.backupId }, policy);
  }

  /** The derivation would ignore the loosening, and a replaced beneficiary would leave the will to nobody. */
  async #requireKeptConditions({ body }: ParsedStatement<'policy'>, newest: VersionRow): Promise<void> {
    const { backupId, paths } = body;
    const { item } = await this.columns.read(this.db, backupId);
    const version = versionsOf({ ...item, reports: [], permissions: [] }, this.clock.now()).find(
      ({ manifestId }) => manifestId === newest.manifest_id,
    );
    if (version === undefined || paths.inheritance === undefined) return;
    const { current } = await this.federation.current();
    const fields = looserThanKept(paths.inheritance, version, current);
    if (fields.length > 0 && !isChoosable(paths.inheritance, item, version, current))
      throw backupProblem('WILL_NOT_RENEWED', `renew this recovered will to loosen ${fields.join(', ')}`);
  }

  /** Until it renews, a new owner key has the version that it took over. A thief's newer one may have other paths. */
  async #getOwnHeader({ manifest_id: newestId, backup_id: backupId, owner_key: ownerKey }: VersionRow) {
    const manifest = await this.backups.findManifest(this.db, newestId);
    if (manifest === null) throw backupProblem('BACKUP_NOT_FOUND', 'this node has no such backup');
    const { header } = parseEnvelopeOf(manifest, 'manifest').body;
    if (header.ownerKey === ownerKey) return header;
    const takeOver = (await this.statements.list(this.db, { backup_id: backupId }, 'owner-key'))
      .map(({ text }) => parseEnvelopeOf(text, 'owner-key').body)
      .findLast(({ newOwnerKey }) => newOwnerKey === ownerKey);
    const opened = takeOver === undefined ? null : await this.backups.findCommitted(this.db, takeOver.manifestId);
    return opened === null ? header : parseEnvelopeOf(opened.manifest, 'manifest').body.header;
  }
}
