import { once } from 'node:events';
import { Inject, Injectable } from '@nestjs/common';
import { memoize } from '@wardkeep/crypto/internal';
import { type GuardianStatement, parseGuardianIndex, type StatementId } from '@wardkeep/protocol/internal';
import { AuditRepository } from '../../../platform/audit/audit.repository.js';
import { Clock } from '../../../platform/clock/clock.js';
import { Database } from '../../../platform/database/index.js';
import type { OperatorCaller } from '../../../platform/http/index.js';
import { LOG, type Log } from '../../../platform/logging/logger.js';
import { RollbackService } from '../../../platform/rollback/rollback.service.js';
import { FederationService } from '../../membership/federation.service.js';
import { PeerClient } from '../../peers/peer.client.js';
import { StatementService } from '../../statements/statement.service.js';
import { claimProblem } from '../claim-problems.js';
import type { ClaimSnapshot } from '../status/claim-snapshot.js';
import { ClaimStatusService } from '../status/claim-status.service.js';
import { DismissalService } from './dismissal.service.js';
import { hasEnded } from './objections.js';
import { MAX_PAUSES } from './pause.handler.js';

type Pause = GuardianStatement<'pause'>;
/** The id of a warning's link, or the operator who was asked to pause. */
type Objector =
  | { readonly link: string; readonly operator?: never }
  | { readonly link?: never; readonly operator: OperatorCaller };

/** Anyone can get links by enrolling under the claimed name, so links cannot use up the operators' pauses. */
const MAX_BY_LINK = MAX_PAUSES - 4;
const PEER_TIMEOUT_MS = 5000;
/** Peers are asked about one pause at most this often, however often its page is loaded. */
const ASK_EVERY_MS = 1000;
const MAX_REMEMBERED = 256;

/** Signs this guardian's pauses, and finds out whether enough guardians hold them. */
@Injectable()
export class PauseService {
  readonly #asked = memoize((): { last?: { at: number; isHeld: Promise<boolean> } } => ({}), MAX_REMEMBERED);

  constructor(
    private readonly db: Database,
    private readonly clock: Clock,
    private readonly federation: FederationService,
    private readonly rollback: RollbackService,
    private readonly peers: PeerClient,
    private readonly statements: StatementService,
    private readonly claimStatus: ClaimStatusService,
    private readonly dismissals: DismissalService,
    private readonly audit: AuditRepository,
    @Inject(LOG) private readonly log: Log,
  ) {}

  /**
   * Signs one pause for each objector, and another once operators have dismissed that one. An earlier pause by the claimant's
   * accomplice must not keep the owner's from alerting the guardians.
   *
   * @throws ProblemError CLAIM_NOT_FOUND, CLAIM_CLOSED, DATABASE_PUT_BACK
   */
  async pause(claimId: StatementId, { link, operator }: Objector): Promise<Pause> {
    // A pause conflicts with no other statement, so a node that has not caught up with its peers may sign one.
    await this.rollback.ensure();
    const before = this.findOwn(await this.claimStatus.get(this.db, claimId), link);
    const dismissedId = before !== undefined && (await this.dismissals.isDismissed(before.id)) ? before.id : null;
    return this.db.write(async (tx) => {
      const snapshot = await this.claimStatus.get(tx, claimId);
      if (hasEnded(snapshot, this.clock.now())) throw claimProblem('CLAIM_CLOSED', 'claim has ended');
      const same = this.findOwn(snapshot, link);
      if (same !== undefined && same.id !== dismissedId) return same;
      const lastAllowed = this.#listOwn(snapshot)[(link === undefined ? MAX_PAUSES : MAX_BY_LINK) - 1];
      if (lastAllowed !== undefined) return lastAllowed;
      const statement = await this.federation.sign('pause', { claimId, ...(link !== undefined && { link }) });
      await this.statements.take(tx, { statement, origin: operator === undefined ? 'self' : 'console' });
      if (operator !== undefined) await this.audit.record(tx, operator, 'case.pause', claimId);
      return statement;
    });
  }

  /** The last pause that this node's present key signed for a link, or without one for its operators. */
  findOwn(snapshot: ClaimSnapshot, link: string | undefined): Pause | undefined {
    return this.#listOwn(snapshot).findLast(({ body }) => body.link === link);
  }

  /** Delivers a pause, and returns whether n − q + 1 guardians have stored it. Replication keeps trying the others. */
  confirm(pause: Pause): Promise<boolean> {
    const asked = this.#asked(pause.id);
    if (asked.last === undefined || performance.now() - asked.last.at >= ASK_EVERY_MS)
      asked.last = { at: performance.now(), isHeld: this.#deliver(pause) };
    return asked.last.isHeld;
  }

  #listOwn({ facts, membership }: ClaimSnapshot): Pause[] {
    const { index } = this.federation.self(membership);
    return facts.pauses.map(({ pause }) => pause).filter(({ by }) => by.index === index && membership.countsNow(by));
  }

  async #deliver({ text, by }: Pause): Promise<boolean> {
    const { size, current } = await this.federation.current();
    const holders = [by.index];
    const others = current.guardians.filter(({ index }) => index !== by.index);
    const enough = new AbortController();
    const asked = Promise.all(
      others.map(async ({ index }) => {
        try {
          const signal = AbortSignal.timeout(PEER_TIMEOUT_MS);
          const { results } = await this.peers.call(index, 'push', { statements: [{ text }] }, { signal });
          if (results[0]?.accepted === true) holders.push(parseGuardianIndex(index));
          if (size.blocksEveryQuorum(holders)) enough.abort();
        } catch (error) {
          this.log.info({ err: error, peer: index }, 'peer did not confirm a pause');
        }
      }),
    );
    // She is waiting, so the remaining deliveries go on without her.
    await Promise.race([asked, once(enough.signal, 'abort')]);
    return size.blocksEveryQuorum(holders);
  }
}
