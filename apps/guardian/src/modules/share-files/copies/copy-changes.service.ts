import { Injectable } from '@nestjs/common';
import { encodeHex, sha256, utf8 } from '@wardkeep/crypto/internal';
import { FOUNDING_EPOCH } from '@wardkeep/protocol/internal';
import { Clock } from '../../../platform/clock/clock.js';
import { Database } from '../../../platform/database/index.js';
import { Keystore } from '../../../platform/keystore/keystore.js';
import { OperatorsRepository } from '../../auth/operators.repository.js';
import { PasskeysRepository } from '../../auth/passkeys.repository.js';
import { BackupRepository } from '../../backups/storage/backup.repository.js';
import { FederationService } from '../../membership/federation.service.js';
import { HealthService } from '../../repair/health.service.js';
import { StatementRepository } from '../../statements/statement.repository.js';
import type { Copy, Stage } from './copies.repository.js';

/** The least time between two copies. What is left of twelve hours, and of one hour, is for the upload. */
const PAUSE_MS = { routine: 10 * 3_600_000, urgent: 30 * 60_000 };
/** A listing shows no damage inside a file, so even an unchanged copy is replaced at this age. */
const MAX_AGE_MS = 30 * 24 * 3_600_000;

/** Decides whether the node has changed since a copy. Logins, audit entries and bookkeeping are not changes. */
@Injectable()
export class CopyChangesService {
  constructor(
    private readonly db: Database,
    private readonly keystore: Keystore,
    private readonly federation: FederationService,
    private readonly statements: StatementRepository,
    private readonly backups: BackupRepository,
    private readonly operators: OperatorsRepository,
    private readonly passkeys: PasskeysRepository,
    private readonly health: HealthService,
    private readonly clock: Clock,
  ) {}

  async isDueAfter(last: Copy | undefined): Promise<boolean> {
    if (last === undefined || !(await this.isAt(last))) return true;
    const age = this.clock.now() - last.at;
    if (age >= MAX_AGE_MS) return true;
    // If the clock was set back, the copy's age is unknown.
    if (age >= PAUSE_MS.routine || age < 0) {
      if (last.epoch !== null && last.mark === null) return true;
      const { seq, contents, isComplete } = await this.measure();
      return seq !== last.seq || contents !== last.contents || (isComplete && !last.isComplete);
    }
    if (age < PAUSE_MS.urgent) return false;
    return (await this.statements.listLatestByType(this.db, last.seq, ['veto', 'pause', 'deletion'])).length > 0;
  }

  async stage(): Promise<Stage> {
    await this.federation.refreshIfChanged();
    const membership = await this.federation.find();
    if (membership === null) return { epoch: null, generation: 1, oldestEpoch: FOUNDING_EPOCH };
    const { epoch } = this.federation.ownPosition(membership);
    const oldestEpoch = this.keystore.epochs.find((each) => this.keystore.opensEpoch(each)) ?? epoch;
    return { epoch, generation: this.keystore.newestGeneration(epoch), oldestEpoch };
  }

  async isAt({ epoch, generation, oldestEpoch }: Stage): Promise<boolean> {
    const now = await this.stage();
    return now.epoch === epoch && now.generation === generation && now.oldestEpoch === oldestEpoch;
  }

  /** Call it before a snapshot, so that a change in between causes another copy. */
  async measure(): Promise<Pick<Copy, 'seq' | 'contents' | 'isComplete'>> {
    const seq = await this.statements.lastSeq(this.db);
    const membership = await this.federation.find();
    const findings = membership && (await this.health.showFindings(membership));
    const own = membership && this.federation.ownPosition(membership).index;
    const lacksShares = findings?.replication?.lacking.some(({ index }) => index === own) ?? false;
    const accounts = await this.operators.listEnabled();
    const facts = [
      accounts.map(({ name, role, password_hash, mail }) => [name, role, password_hash, mail]),
      await this.passkeys.listIds(),
      // An erasure or a repair changes shares without a new statement.
      await this.backups.countHeld(this.db),
      findings?.damaged,
      findings?.incompleteRecords,
    ];
    const contents = encodeHex(sha256(utf8(JSON.stringify(facts))));
    return { seq, contents, isComplete: !lacksShares && (findings?.damaged.backups ?? 0) === 0 };
  }
}
