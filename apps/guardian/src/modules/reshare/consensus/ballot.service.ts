import { Injectable } from '@nestjs/common';
import { encodeBase64url } from '@wardkeep/crypto/internal';
import {
  type BallotChoice,
  ballotToPromise,
  type GuardianStatement,
  type ReshareOutcome,
  type ReshareRecord,
  type SealedConfig,
} from '@wardkeep/protocol/internal';
import { Clock } from '../../../platform/clock/clock.js';
import { Database, type Tx } from '../../../platform/database/index.js';
import { Keystore } from '../../../platform/keystore/keystore.js';
import { acceptedOf } from '../../statements/accepted-statements.js';
import { StatementRepository } from '../../statements/statement.repository.js';
import { CourseService } from './course.service.js';
import { ReshareSignerService } from '../state/reshare-signer.service.js';
import { ConsentService } from '../state/consent.service.js';

const BALLOTS = ['reshare-vote', 'reshare-abort', 'reshare-promise'] as const;
type OwnBallot = GuardianStatement<(typeof BALLOTS)[number]>;

/** An old guardian's part in the Byzantine agreement on commit or abort. See `Ballots` and `ballotToPromise`. */
@Injectable()
export class BallotService {
  constructor(
    private readonly db: Database,
    private readonly clock: Clock,
    private readonly keystore: Keystore,
    private readonly statements: StatementRepository,
    private readonly courses: CourseService,
    private readonly operatorConsent: ConsentService,
    private readonly signer: ReshareSignerService,
  ) {}

  /** As guardian `index`, promises the next ballot when it is due, and votes if the promises allow it. */
  async decide(record: ReshareRecord, agreed: SealedConfig | null, index: number): Promise<void> {
    const isAbortRequested = (await this.operatorConsent.findAbortRequest(record.id)) !== null;
    // A guardian that has signed a settlement no longer votes.
    if (record.settlements.of(index) !== null) return;
    const ready = agreed === null ? null : await this.#ready(record, agreed, index);
    await this.db.write(async (tx) => {
      // Read inside the transaction, so that another process of this guardian cannot vote below a promise.
      const own = await this.#own(tx, record);
      const promised = await this.#promise(tx, record, own, isAbortRequested);
      if (own.some(({ body }) => body.type !== 'reshare-promise' && body.ballot === promised)) return;
      const choice = promised === 0 ? { outcome: null, promiseIds: [] } : chosen(record, promised);
      const outcome = choice === null ? null : (choice.outcome ?? ready);
      if (choice === null || outcome === null) return;
      const about = { reshareId: record.id, ballot: promised };
      const promiseIds = [...choice.promiseIds];
      if (outcome.decision === 'abort') await this.signer.signWithin(tx, 'reshare-abort', { ...about, promiseIds });
      else
        await this.signer.signWithin(tx, 'reshare-vote', {
          ...about,
          ...outcome,
          successorId: record.proposal.successor.id,
          ...(promised === 0 ? {} : { promiseIds }),
        });
    });
  }

  /** @returns The highest ballot that this guardian has promised; 0 for none. */
  async #promise(tx: Tx, record: ReshareRecord, own: readonly OwnBallot[], isAbortRequested: boolean): Promise<number> {
    const { ballots, call, quorumSince, proposal } = record;
    const promised = Math.max(0, ...own.filter(isPromise).map(({ body }) => body.ballot));
    const now = this.clock.now();
    const next = ballotToPromise(
      {
        promised,
        callSeenAt: call?.seenAt ?? null,
        isCalledOff: isAbortRequested || now >= proposal.body.deadline,
        promisedByQuorum: ballots.promisedByQuorum,
        quorumSince: ballots.promisedByQuorum >= promised ? quorumSince : null,
        isForbidden: ballots.isForbidden(promised),
      },
      now,
    );
    if (next === null) return promised;
    const lastVoteId = own.findLast((each) => !isPromise(each))?.id ?? null;
    await this.signer.signWithin(tx, 'reshare-promise', { reshareId: record.id, ballot: next, lastVoteId });
    return next;
  }

  /** This guardian's votes and promises, in signing order. */
  async #own(tx: Tx, { id, membership }: ReshareRecord): Promise<readonly OwnBallot[]> {
    const key = encodeBase64url(this.keystore.signingKey(membership.current.epoch).publicKey);
    const rows = await this.statements.list(tx, { signer_key: key }, BALLOTS);
    const all = rows.map((row) => acceptedOf(row, row.type as (typeof BALLOTS)[number]));
    return all.filter(({ body }) => body.reshareId === id);
  }

  /** The commit outcome, once this guardian has frozen, enough new guardians are prepared, and the course is valid. */
  async #ready(record: ReshareRecord, agreed: SealedConfig, index: number): Promise<ReshareOutcome | null> {
    if (![...record.freezes.values()].some((freeze) => freeze.index === index)) return null;
    const choice = await this.operatorConsent.choiceOf(record, agreed);
    if (choice?.question !== null) return null;
    const { course, root } = choice;
    const isKnown = (await this.courses.verify(record, course)) !== null;
    return isKnown ? { decision: 'commit', courseId: course.id, root } : null;
  }
}

const isPromise = (ballot: OwnBallot): ballot is GuardianStatement<'reshare-promise'> =>
  ballot.body.type === 'reshare-promise';

/** The choice that a ballot's promises allow. It repeats the highest earlier vote, if there is one. */
const chosen = ({ ballots }: ReshareRecord, ballot: number): BallotChoice | null => ballots.choices(ballot)[0] ?? null;
