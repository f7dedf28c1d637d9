// A later policy of a backup that is enrolled.
import { Injectable } from '@nestjs/common';
import {
  LIMITS,
  parseEnvelopeOf,
  verifyPolicy,
  type ParsedStatement,
  type VerifiedStatement,
} from '@wardkeep/protocol';
import { Clock } from '../../platform/clock/clock.js';
import { Database, type Tx } from '../../platform/database/database.js';
import { FederationService } from '../federation-core/federation.service.js';
import {
  type AcceptContext,
  HandlesStatement,
  isOfPeer,
  type StatementBound,
  type StatementHandler,
} from '../statements/statement-handler.js';
import { BackupRepository } from './backup.repository.js';
import { enrolmentProblem } from './enrolment-problems.js';
import { OwnerRights } from './owner-rights.js';
import { PendingHistories } from './pending-histories.js';
import { Quotas } from './quotas.js';
import { latestPolicyOf, requireSmallStep } from './rising-numbers.js';

/** Most of one owner key on one backup: a judgement reads them all. 16 may be on their way to be in force. */
const BOUNDS: readonly StatementBound[] = [
  { per: 'backup', most: 256 },
  { per: 'backup', most: 16, withinSeconds: LIMITS.ownerChangeSeconds },
];

/** Policies, which rise. Between peers an older one may come after a newer one: kept, since it was in force somewhere. */
@Injectable()
@HandlesStatement({
  type: 'policy',
  shared: true,
  urgent: false,
  event: 'log',
  record: 'backup',
  saidOfBackup: 'to every claim',
  bounds: BOUNDS,
})
export class PolicyHandler implements StatementHandler<'policy'> {
  constructor(
    private readonly db: Database,
    private readonly clock: Clock,
    private readonly federation: FederationService,
    private readonly backups: BackupRepository,
    private readonly rights: OwnerRights,
    private readonly quotas: Quotas,
    private readonly pending: PendingHistories,
  ) {}

  async verify(
    policy: ParsedStatement<'policy'>,
    { origin, carried }: AcceptContext,
  ): Promise<VerifiedStatement<'policy'>> {
    const { backupId, number, signer } = policy.body;
    const versions = await this.rights.getLive(this.db, backupId, signer.key, this.clock.now());
    const [newest] = versions;
    const row = await this.backups.find(this.db, newest.manifest_id);
    if (row === null) throw enrolmentProblem('BACKUP_NOT_FOUND', 'this node has no such backup');
    const { paths } = parseEnvelopeOf(row.manifest, 'manifest').body.header;
    const expected = { backupId, ownerKey: newest.owner_key, paths };
    const membership = await this.federation.current();
    const verified = verifyPolicy(policy, carried.parcels ?? [], membership, expected);
    // Those who joined since got no key of its plan, and the others may have destroyed theirs: its owner seals it anew.
    if (policy.body.plan !== null && !isOfPeer(origin)) membership.requireCurrentEpoch(policy.body.epoch);
    requireSmallStep(versions, number);
    const latestPolicy = latestPolicyOf(versions);
    if (number <= latestPolicy && !isOfPeer(origin)) {
      const detail = `policy number must be above ${String(latestPolicy)}, got ${String(number)}`;
      throw enrolmentProblem('POLICY_STALE', detail, { latestPolicy });
    }
    return verified;
  }

  async apply(tx: Tx, policy: VerifiedStatement<'policy'>): Promise<void> {
    const { id, text, body } = policy;
    await this.quotas.takeMore(tx, body.signer.key, text.length);
    await this.backups.setPolicy(tx, body.backupId, { policy: text, policy_id: id, policy_number: body.number });
    if (body.plan !== null) await this.pending.addIfUnreadable(tx, { kind: 'backup', id: body.backupId }, policy);
  }
}
