// Before a node tickets or releases, it asks the others what they know of the claim (protocol.md §6.4).
import { Inject, Injectable } from '@nestjs/common';
import { type CarriedStatement, pullAnswer } from '@wardkeep/protocol';
import { LOG, type Log } from '../../platform/logging/logger.js';
import { defineProblems } from '../../platform/problem/index.js';
import { FederationService } from '../federation-core/federation.service.js';
import { PeerClient } from '../peers/peer-client.js';
import { PeerStatusService } from '../peers/peer-status.service.js';
import { type Bearing, SharedStatements } from './shared-statements.js';
import { type IntakeResult, StatementIntake } from './statement-intake.js';

const refuse = defineProblems<'PEERS_NOT_ASKED'>({ PEERS_NOT_ASKED: 503 });
const RETRY_AFTER_SECONDS = 3;

/** How long answers count as of now, milliseconds. */
const FRESH_MS = 5000;
/** How long one peer may take for all it knows, milliseconds. */
const ANSWER_MS = 3000;
/** And how much longer than enough others, milliseconds: one that stalls must not hold up each step of every recovery. */
const GRACE_MS = 500;
/** 256 statements each: above what the bounds let a minority of guardians say of one claim and one backup. */
const MOST_PAGES = 64;
const MOST_REMEMBERED = 1000;
/** What is foreseen waits so long, milliseconds: the answer to the claimant goes first, whose device then derives its keys. */
const FORESEEN_AFTER_MS = 40;

/** What peers are asked, and what is being taken in of it, by its text: most of what is news from one is news from all. */
interface Question {
  readonly body: Bearing & { readonly known: readonly string[] };
  readonly taking: Map<string, Promise<IntakeResult>>;
}

const keyOf = ({ claimId, manifestId }: Omit<Bearing, 'backupId'>): string => `${claimId}/${manifestId}`;

interface Inquiry {
  readonly startedAt: number;
  readonly done: Promise<void>;
}

/**
 * Asks. A veto that a corrupt peer keeps back, or that this node had to refuse when it came, is heard from any honest one: a
 * quorum of q has one among any q − 1 others and this node.
 */
@Injectable()
export class ClaimInquiry {
  readonly #made = new Map<string, Inquiry>();

  constructor(
    private readonly federation: FederationService,
    private readonly peers: PeerClient,
    private readonly status: PeerStatusService,
    private readonly shared: SharedStatements,
    private readonly intake: StatementIntake,
    @Inject(LOG) private readonly log: Log,
  ) {}

  /**
   * Takes in what every peer that can be reached, and at least q − 1, knows of a claim; for a while nobody is asked again.
   *
   * @throws ProblemError PEERS_NOT_ASKED
   */
  async ensure(about: Bearing): Promise<void> {
    const fresh = this.findFresh(about);
    if (fresh !== null) return fresh;
    const key = keyOf(about);
    this.#made.delete(key);
    const [oldest] = this.#made.size >= MOST_REMEMBERED ? this.#made.keys() : [];
    if (oldest !== undefined) this.#made.delete(oldest);
    const inquiry = { startedAt: performance.now(), done: this.#ask(about) };
    this.#made.set(key, inquiry);
    try {
      await inquiry.done;
    } catch (error) {
      if (this.#made.get(key) === inquiry) this.#made.delete(key);
      throw error;
    }
  }

  /** What was asked so lately that it counts as of now, and may not be over yet; null when {@link ensure} would ask. */
  findFresh(about: Omit<Bearing, 'backupId'>): Promise<void> | null {
    const known = this.#made.get(keyOf(about));
    return known !== undefined && performance.now() - known.startedAt < FRESH_MS ? known.done : null;
  }

  /** Begins what {@link ensure} will ask for soon; whether it fails shows there. */
  foresee(about: Bearing): void {
    const begin = (): void => {
      this.ensure(about).catch((error: unknown) =>
        this.log.info({ err: error }, 'others cannot be asked about a claim'),
      );
    };
    setTimeout(begin, FORESEEN_AFTER_MS).unref();
  }

  async #ask(about: Bearing): Promise<void> {
    const membership = await this.federation.current();
    const self = this.federation.self(membership);
    const needed = membership.size.startupPeers;
    const others = membership.current.guardians.map(({ index }) => index).filter((index) => index !== self.index);
    const [away, present] = [true, false].map((isAway) =>
      others.filter((index) => this.status.isAway(index) === isAway),
    ) as [typeof others, typeof others];
    const question: Question = { body: { ...about, known: await this.shared.idsBearing(about) }, taking: new Map() };
    let answered = await this.#askAll(present, question, needed);
    // Whoever was away a moment ago may be back; nobody waits for it while enough others answer.
    if (answered < needed) answered += await this.#askAll(away, question, needed - answered);
    if (answered >= needed) return;
    const detail = `${String(answered)} other guardians could be asked what they know of the claim, needed ${String(needed)}`;
    throw refuse('PEERS_NOT_ASKED', detail, { retryAfter: RETRY_AFTER_SECONDS });
  }

  /** Waits for all of them, and a little only for the last ones once enough have answered; what these know is taken in all the same. */
  async #askAll(peers: readonly number[], question: Question, needed: number): Promise<number> {
    let answered = 0;
    await new Promise<void>((resolve) => {
      const hearings = peers.map(async (peer) => {
        if (!(await this.#hear(peer, question))) return;
        answered += 1;
        if (answered === needed) setTimeout(resolve, GRACE_MS).unref();
      });
      void Promise.all(hearings).then(() => resolve());
    });
    return answered;
  }

  /** Takes in what one peer knows beyond what this node does, to the end. */
  async #hear(peer: number, { body, taking }: Question): Promise<boolean> {
    try {
      const signal = AbortSignal.timeout(ANSWER_MS);
      let after = 0;
      for (let page = 0; page < MOST_PAGES; page += 1) {
        const answer = await this.peers.post(peer, '/peer/v1/bearing', { ...body, after }, { signal });
        const { statements, next, end } = pullAnswer.parse(answer);
        for (const carried of statements) {
          signal.throwIfAborted();
          await this.#take(carried, peer, taking);
        }
        if (end) return true;
        if (next <= after) break;
        after = next;
      }
      this.log.warn({ peer }, 'what a peer knows of a claim has no end');
      return false;
    } catch (error) {
      this.log.info({ err: error, peer }, 'peer could not be asked about a claim');
      return false;
    }
  }

  /** Once for all peers that say it; what was refused may still be taken from another, in whose share it finds room. */
  async #take(carried: CarriedStatement, peer: number, taking: Question['taking']): Promise<void> {
    const earlier = taking.get(carried.text);
    if (earlier !== undefined && (await earlier).accepted) return;
    // This node may have refused it long ago, so its last sync is no lower bound.
    const result = this.intake.take(carried, peer, 0);
    taking.set(carried.text, result);
    await result;
  }
}
