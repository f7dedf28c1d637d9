import { Injectable } from '@nestjs/common';
import type { CaseView } from '@wardkeep/operator';
import {
  ballotsOf,
  findSeenAlive,
  isClosedByRejections,
  isDeathBeforeMeeting,
  isRefuted,
  lastMeetingAt,
  type Membership,
  FIXED_REASONS,
  parseGuardianIndex,
  type SeenAlive,
  statementIdField,
  tallyBallot,
} from '@wardkeep/protocol/internal';
import { Clock } from '../../platform/clock/clock.js';
import { Database, type Reads, type Tx } from '../../platform/database/index.js';
import { claimProblem } from '../claims/claim-problems.js';
import { ClaimRepository, type ClaimRow } from '../claims/claim.repository.js';
import { ClaimFactsService } from '../claims/status/claim-facts.service.js';
import type { KnownFacts } from '../claims/status/claim-snapshot.js';
import { FederationService } from '../membership/federation.service.js';
import { ReadinessGuardService } from '../peers/readiness-guard.service.js';
import { acceptedOf } from '../statements/accepted-statements.js';
import { StatementService } from '../statements/statement.service.js';
import { IdentityCheckWorker } from '../claims/identity/identity-check.worker.js';
import { OverrideRecordService } from '../claims/status/override-record.service.js';

type Contradiction = NonNullable<CaseView['contradictions']>[number];

/** Applies the meetings of a recovery to the claims of its claimant's death (docs/protocol/inheritance.md#meeting-her-alive). */
@Injectable()
export class MeetingService {
  constructor(
    private readonly db: Database,
    private readonly clock: Clock,
    private readonly federation: FederationService,
    private readonly readiness: ReadinessGuardService,
    private readonly claims: ClaimRepository,
    private readonly facts: ClaimFactsService,
    private readonly identities: IdentityCheckWorker,
    private readonly overrides: OverrideRecordService,
    private readonly intake: StatementService,
  ) {}

  /** Includes withdrawn claims, whose waiting a continuation could otherwise inherit. */
  async rejectDeathsOf(tx: Tx, recovery: ClaimRow): Promise<void> {
    for (const death of await this.#listDeaths(tx, recovery)) await this.rejectIfRefuted(tx, death);
  }

  /**
   * A node that is catching up signs nothing, because it may lack a finding. The next sweep or vote calls this again.
   *
   * @returns Whether this node signed a rejection of the inheritance claim, or a revocation of its override.
   */
  async rejectIfRefuted(tx: Tx, death: ClaimRow): Promise<boolean> {
    const { claim_id: claimId, opened_at: openedAt } = death;
    const membership = await this.federation.current();
    const own = this.federation.findSelf(membership.current);
    if (own === null || !this.readiness.isReady) return false;
    const recoveries = await this.#listSeen(tx, claimId);
    if (recoveries.length === 0) return false;
    const self = parseGuardianIndex(own.index);
    const facts = await this.facts.of(tx, claimId);
    const isAlive = recoveries.some(({ recovery, seen }) => {
      const otherPersonBy = findingsOn(facts, recovery).map(({ by }) => by.index);
      return isRefuted({ openedAt, self, size: membership.size, otherPersonBy }, seen);
    });
    if (!isAlive) return false;
    // Storing a statement settles its claim, which calls this again for whatever is left to sign.
    if (await this.#revokeNext(tx, death, facts, membership)) return true;
    const ballots = meetingBallots(facts, membership);
    const { rejecters } = tallyBallot(ballots.at(-1) ?? ballots[0], claimId);
    if (death.expires_at < this.clock.now() || rejecters.has(self) || isClosedByRejections(ballots, claimId))
      return false;
    const statement = await this.federation.sign('vote', {
      claimId: statementIdField.parse(claimId),
      configId: membership.current.id,
      decision: 'reject',
      documents: [],
      reason: FIXED_REASONS['met-alive'],
    });
    await this.intake.take(tx, { statement, origin: 'self' });
    return true;
  }

  /** @throws ProblemError DEATH_BEFORE_MEETING, unless this guardian has recorded a namesake or an impostor. */
  async requireNotMetAfter(death: ClaimRow, date: string): Promise<void> {
    // An approval can be a claim's first admission, before which its names are not indexed.
    if (death.identity_status === 'pending') await this.identities.check(death);
    for (const { recovery, seen } of await this.#listSeen(this.db, death.claim_id)) {
      if (!isDeathBeforeMeeting(date, seen) || (await this.#findOwn(this.db, death, recovery)) !== null) continue;
      throw claimProblem('DEATH_BEFORE_MEETING', 'guardians met this person alive after that date of death');
    }
  }

  /** The claims of the other kind on the same name: approved recoveries, or inheritance claims that a meeting would reject. */
  async listContradictions(reader: Reads, claim: ClaimRow): Promise<Contradiction[]> {
    const found: Contradiction[] = [];
    const add = async (other: ClaimRow, death: ClaimRow, recovery: ClaimRow, metAt: number | null): Promise<void> => {
      const { claim_id: claimId, kind, status, opened_at: openedAt } = other;
      found.push({ claimId, kind, status, openedAt, metAt, finding: await this.#findOwn(reader, death, recovery) });
    };
    if (claim.kind === 'recovery') {
      for (const death of await this.#listDeaths(reader, claim)) await add(death, death, claim, null);
      return found;
    }
    for (const { recovery, seen } of await this.#listSeen(reader, claim.claim_id))
      await add(recovery, claim, recovery, lastMeetingAt(seen));
    return found;
  }

  /** No rejection ends an override, so a false heir's would otherwise keep her from using her key. */
  async #revokeNext(
    tx: Tx,
    death: ClaimRow,
    { overrides, revocations }: KnownFacts,
    membership: Membership,
  ): Promise<boolean> {
    const { index } = this.federation.self(membership);
    const own = revocations.filter(
      ({ statement: { by, body } }) => by.index === index && membership.countsNow(by) && body.since === undefined,
    );
    const standing = (await this.overrides.ofClaim(tx, death.claim_id)).filter(({ endedAt }) => endedAt === null);
    const next = standing.find(({ ownerKey }) => own.every(({ statement }) => statement.body.ownerKey !== ownerKey));
    const signature = overrides.find(({ ownerKey }) => ownerKey === next?.ownerKey);
    if (signature === undefined) return false;
    const { claimId, ownerKey } = signature.statement.body;
    const statement = await this.federation.sign('override-revocation', { claimId, ownerKey });
    await this.intake.take(tx, { statement, origin: 'self' });
    return true;
  }

  async #findOwn(reader: Reads, death: ClaimRow, recovery: ClaimRow): Promise<Contradiction['finding']> {
    const own = this.federation.findSelf((await this.federation.current()).current);
    const findings = findingsOn(await this.facts.of(reader, death.claim_id), recovery);
    return findings.find(({ by }) => by.index === own?.index)?.body.finding ?? null;
  }

  async #listDeaths(reader: Reads, { lookup_tag: tag }: ClaimRow): Promise<ClaimRow[]> {
    return tag === null ? [] : this.claims.listDeathClaims(reader, tag, this.clock.now());
  }

  async #listSeen(reader: Reads, deathId: string): Promise<{ recovery: ClaimRow; seen: SeenAlive }[]> {
    const recoveries = await this.claims.listApprovedRecoveries(reader, deathId);
    if (recoveries.length === 0) return [];
    const membership = await this.federation.current();
    const ids = recoveries.map((each) => each.claim_id);
    const factsOf = await this.facts.ofEach(reader, ids);
    return recoveries.flatMap((recovery) => {
      const facts = factsOf(recovery.claim_id);
      const ballots = meetingBallots(facts, membership);
      const seen = findSeenAlive({ claimId: recovery.claim_id, ballots }, laterMeetingsOf(facts));
      return seen === null ? [] : [{ recovery, seen }];
    });
  }
}

function laterMeetingsOf({ overrides, kindStatements }: KnownFacts) {
  const matches = kindStatements
    .filter(({ type }) => type === 'will-match')
    .map((row) => ({ statement: acceptedOf(row, 'will-match'), knownAt: row.received_at }));
  return [...overrides, ...matches].map(({ statement: { by, body }, knownAt }) => ({
    guardian: by.index,
    issuedAt: body.issuedAt,
    knownAt,
  }));
}

const findingsOn = ({ kindStatements }: KnownFacts, recovery: ClaimRow) =>
  kindStatements
    .filter(({ type }) => type === 'other-person')
    .map((row) => acceptedOf(row, 'other-person'))
    .filter(({ body }) => body.recoveryId === recovery.claim_id);

/** A restart of all waits voids an approval, but not the fact that a guardian met her alive (promise 5). */
const meetingBallots = ({ votes, vouches }: KnownFacts, membership: Membership) =>
  ballotsOf(votes, vouches, membership, null);
