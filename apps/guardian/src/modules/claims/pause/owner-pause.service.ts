import { Injectable } from '@nestjs/common';
import {
  type GuardianStatement,
  parseGuardianIndex,
  pauseLastsUntil,
  type PauseResponse,
  tallyBallot,
  verificationWords,
} from '@wardkeep/protocol/internal';
import { Clock } from '../../../platform/clock/clock.js';
import { Database } from '../../../platform/database/index.js';
import { AnnouncementRepository } from '../../membership/announcement.repository.js';
import type { ClaimSnapshot } from '../status/claim-snapshot.js';
import { ClaimStatusService } from '../status/claim-status.service.js';
import { findClaimStop } from './claim-stop.js';
import { DismissalService } from './dismissal.service.js';
import { reachableItems } from './objections.js';
import { type PauseLink, PauseLinkService } from './pause-link.service.js';
import { PAUSE_TEXTS } from './pause-texts.js';
import { PauseService } from './pause.service.js';

type Pause = GuardianStatement<'pause'>;
type Outcome = Pick<PauseResponse, 'status' | 'until'> & { readonly isStopped?: boolean };

/** Answers whoever holds the link in an owner's warning. */
@Injectable()
export class OwnerPauseService {
  constructor(
    private readonly db: Database,
    private readonly clock: Clock,
    private readonly announcements: AnnouncementRepository,
    private readonly claimStatus: ClaimStatusService,
    private readonly links: PauseLinkService,
    private readonly pauses: PauseService,
    private readonly dismissals: DismissalService,
  ) {}

  /** @throws ProblemError PAUSE_LINK_INVALID, CLAIM_NOT_FOUND, FEDERATION_MOVED */
  async show(token: string): Promise<PauseResponse> {
    const { claimId, link, language } = this.links.verify(token);
    const snapshot = await this.claimStatus.get(this.db, claimId);
    const pause = this.pauses.findOwn(snapshot, link);
    const mayAlert = pause === undefined || (await this.dismissals.isDismissed(pause.id));
    return this.#describe(snapshot, await this.#outcomeOf(snapshot, pause), language, mayAlert);
  }

  /** @throws ProblemError as {@link show} and `PauseService.pause` */
  async pause(token: string): Promise<PauseResponse> {
    const { claimId, link, language } = this.links.verify(token);
    const before = await this.claimStatus.get(this.db, claimId);
    if ((await findClaimStop(this.claimStatus, before, this.clock.now())) !== null) return this.show(token);
    const pause = await this.pauses.pause(claimId, { link });
    const snapshot = await this.claimStatus.get(this.db, claimId);
    return this.#describe(snapshot, await this.#outcomeOf(snapshot, pause), language, false);
  }

  async #outcomeOf(snapshot: ClaimSnapshot, pause: Pause | undefined): Promise<Outcome> {
    const now = this.clock.now();
    const stop = await findClaimStop(this.claimStatus, snapshot, now);
    if (stop !== null) return { status: 'ended', until: null, isStopped: stop === 'stopped' };
    const until = pauseLastsUntil(snapshot.state, reachableItems(snapshot), now);
    if (snapshot.facts.pauses.length > 0 && until <= now) return { status: 'over', until: null };
    if (pause === undefined) return { status: 'open', until: null };
    return (await this.pauses.confirm(pause)) ? { status: 'paused', until } : { status: 'unconfirmed', until: null };
  }

  async #describe(
    { claim, ballots, backups, membership }: ClaimSnapshot,
    { status, until, isStopped = false }: Outcome,
    language: PauseLink['language'],
    mayAlert: boolean,
  ): Promise<PauseResponse> {
    const texts = PAUSE_TEXTS[language];
    const { rejecters } = tallyBallot(ballots.at(-1) ?? ballots[0], claim.claim_id);
    const guardians = (await this.announcements.listAddresses(membership)).map(
      ({ index, name, contact }) =>
        `${name}: ${contact}${rejecters.has(parseGuardianIndex(index)) ? ` (${texts.hasRejected})` : ''}`,
    );
    const howToStop = [
      texts.words(verificationWords(claim.claim_id).join(' ')),
      texts.device,
      texts.call(membership.size.rejectionsToClose, guardians.length, rejecters.size),
    ];
    const hasOpened = backups.some(({ state }) => state.status === 'released');
    const advice = [...(hasOpened ? [texts.opened] : []), ...(status === 'ended' ? [] : howToStop)];
    const { open, unconfirmed, again } = texts.buttons;
    const alert = mayAlert ? again : null;
    const button = { open, unconfirmed, paused: alert, over: alert, ended: null }[status];
    const heading = isStopped ? texts.stopped : texts.statuses[status];
    return { status, until, page: { language, ...heading, button, advice, guardians } };
  }
}
