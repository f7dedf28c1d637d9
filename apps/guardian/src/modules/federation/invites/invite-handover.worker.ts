import { Inject, Injectable, type OnApplicationBootstrap } from '@nestjs/common';
import { conflictKey, inviteIdField, signingKeyField } from '@wardkeep/protocol/internal';
import { Clock } from '../../../platform/clock/clock.js';
import { Database, type Row, type Tx } from '../../../platform/database/index.js';
import { LOG, type Log } from '../../../platform/logging/logger.js';
import type { RepeatingTask } from '../../../platform/tasks/repeating-task.js';
import { TaskRegistry } from '../../../platform/tasks/task-registry.js';
import { FederationService } from '../../membership/federation.service.js';
import { ReadinessGuardService } from '../../peers/readiness-guard.service.js';
import { StatementRepository } from '../../statements/statement.repository.js';
import { StatementService } from '../../statements/statement.service.js';
import { InvitesRepository } from './invites.repository.js';

const EVERY_MS = 30_000;
/** Peers accept 3,000 invites a month from one key, and new invites need their share of those. */
const MAX_HANDED_OVER = 2500;
/** Signatures per transaction, for which all other writes wait. */
const BATCH = 50;

/**
 * Signs open invites again after a reshare. A newcomer gets none from before the epoch that it ends, and an enrolment needs every
 * guardian, so a published invite would otherwise stop working. The other guardians keep the invite as they know it.
 */
@Injectable()
export class InviteHandoverWorker implements OnApplicationBootstrap {
  readonly #task: RepeatingTask;
  /** The signing key with which this process has handed over. */
  #doneWith: string | null = null;

  constructor(
    private readonly db: Database,
    private readonly clock: Clock,
    private readonly federation: FederationService,
    private readonly readiness: ReadinessGuardService,
    private readonly invites: InvitesRepository,
    private readonly statements: StatementRepository,
    private readonly intake: StatementService,
    @Inject(LOG) log: Log,
    taskRegistry: TaskRegistry,
  ) {
    this.#task = taskRegistry.create({
      work: () => this.#handOver(),
      everyMs: EVERY_MS,
      onFailure: (error) => log.error({ err: error }, 'handing invites over to new guardians failed'),
    });
  }

  onApplicationBootstrap(): void {
    this.federation.onChanged(() => this.#task.poke());
  }

  /** A node that is not ready may lack a revocation. */
  async #handOver(): Promise<void> {
    if (!this.readiness.isReady) return;
    const membership = await this.federation.current();
    const self = this.federation.findSelf(membership.current)?.index;
    const indexes: number[] = membership.current.guardians.map(({ index }) => index);
    const founders: number[] = membership.chain[0].config.guardians.map(({ index }) => index);
    if (self === undefined || indexes.every((index) => founders.includes(index))) return;
    const { signingKey } = this.federation.ownPosition(membership);
    if (this.#doneWith === signingKey) return;
    // The longest-serving guardian stands in for issuers who have left. Their slips end with them.
    const everyone = membership.chain.flatMap(({ config }) => config.guardians.map(({ index }): number => index));
    const departed = self === Math.min(...indexes) ? everyone.filter((index) => !indexes.includes(index)) : [];
    const open = await this.invites.listOpen(this.db, self, departed, this.clock.now(), MAX_HANDED_OVER);
    for (let at = 0; at < open.length; at += BATCH)
      await this.db.write((tx) => this.#signAgain(tx, open.slice(at, at + BATCH)));
    this.#doneWith = signingKey;
  }

  async #signAgain(tx: Tx, rows: readonly Row<'invites'>[]): Promise<void> {
    // A revocation or a use may have arrived since the rows were listed.
    const current = await this.invites.findEach(
      tx,
      rows.map((row) => row.invite_id),
    );
    for (const row of rows) {
      const invite = current.find(({ inviteId }) => inviteId === row.invite_id);
      if (invite?.revokedAt !== null || invite.used >= invite.uses) continue;
      const statement = await this.federation.sign('invite', {
        inviteId: inviteIdField.parse(row.invite_id),
        tokenKey: signingKeyField.parse(row.token_key),
        uses: invite.uses - invite.used,
        expiresAt: row.expires_at,
        quotaBytes: row.quota_bytes,
        ...(row.identity_digest !== null && { identityDigest: row.identity_digest }),
      });
      // A second statement of one key about one invite would be an equivocation.
      const signed = await this.statements.listConflicting(tx, [conflictKey(statement.body) ?? []].flat());
      if (signed.length === 0) await this.intake.take(tx, { statement, origin: 'self' });
    }
  }
}
