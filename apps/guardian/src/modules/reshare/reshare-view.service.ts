import { Injectable } from '@nestjs/common';
import type { ReshareDecision, ReshareStage, ReshareView } from '@wardkeep/operator';
import { parseGuardianIndex, type ReshareRecord, suiteOf } from '@wardkeep/protocol/internal';
import { Clock } from '../../platform/clock/clock.js';
import { viewConfig } from '../federation/config-view.service.js';
import { AnnouncementRepository } from '../membership/announcement.repository.js';
import { FederationService } from '../membership/federation.service.js';
import { PartsProgressService } from './consensus/parts-progress.service.js';
import { BackupFetchService } from './dealing/backup-fetch.service.js';
import { InviterService } from './proposal/inviter.service.js';
import { ConsentService } from './state/consent.service.js';
import { DisputeService } from './state/dispute.service.js';
import { ReshareRecordService } from './state/reshare-record.service.js';
import { ReshareWaitService } from './reshare-wait.service.js';

/** Grace period after the freeze call before operators are asked to continue without slow guardians. */
const GRACE_MS = 60_000;

/** Builds the operators' view of each reshare. */
@Injectable()
export class ReshareViewService {
  constructor(
    private readonly clock: Clock,
    private readonly federation: FederationService,
    private readonly announcements: AnnouncementRepository,
    private readonly reshares: ReshareRecordService,
    private readonly operatorConsent: ConsentService,
    private readonly inviter: InviterService,
    private readonly disputes: DisputeService,
    private readonly fetcher: BackupFetchService,
    private readonly waits: ReshareWaitService,
    private readonly progress: PartsProgressService,
  ) {}

  /** @returns Newest first. */
  async list(): Promise<readonly ReshareView[]> {
    const records = await this.reshares.list();
    const [newest, ...older] = (await Promise.all(records.map((record) => this.#view(record)))).toReversed();
    if (newest === undefined) return [];
    const transfer = await this.fetcher.status(newest.reshareId);
    return [transfer === null ? newest : { ...newest, transfer }, ...older];
  }

  /** The part of each view that says whether an operator must decide. It does not count the progress. */
  async listDecisions(): Promise<readonly (ReshareDecision & Pick<ReshareView, 'reshareId'>)[]> {
    return Promise.all((await this.reshares.list()).map((record) => this.#decisionOf(record)));
  }

  /** @throws Error if the reshare is unknown. Callers have just looked it up. */
  async get(reshareId: string): Promise<ReshareView> {
    const record = await this.reshares.find(reshareId);
    if (record === null) throw new Error('reshare record disappeared');
    return this.#view(record);
  }

  async #view(record: ReshareRecord): Promise<ReshareView> {
    const { proposal, membership, standing, freezes, prepared, active, erased, conductor } = record;
    const { successor, body } = proposal;
    const [before, after] = [membership.current, successor].map(({ guardians }) =>
      guardians.map(({ index }) => index),
    ) as [number[], number[]];
    const keys = successor.guardians.map(({ signingKey }) => signingKey);
    const announced = await this.announcements.findAll(keys);
    const byKey = new Map(announced.map((each) => [each.body.signer.key as string, each]));
    const next = this.federation.findSelf(successor);
    const sorted = (indexes: Iterable<number>): number[] => [...indexes].sort((a, b) => a - b);
    return {
      ...(await this.#decisionOf(record)),
      reason: body.reason,
      proposedBy: conductor,
      proposedAt: body.issuedAt,
      deadline: body.deadline,
      successor: viewConfig(successor, ({ signingKey }) => signingKey === next?.signingKey, byKey),
      switchesSuite: suiteOf(successor) !== suiteOf(membership.current),
      leaving: before.filter((index) => !after.includes(index)),
      joining: after.filter((index) => !before.includes(index)),
      agreeing: [...standing.agreeing],
      needed: membership.size.approvalThreshold,
      joined: [...standing.joining],
      troubles: this.inviter.troublesOf(record),
      ...(await this.progress.countDealt(record)),
      stopped: sorted([...freezes.values()].map(({ index }) => index)),
      prepared: sorted(prepared.keys()),
      active: sorted(active),
      erased: sorted(erased),
      agreedAt: record.agreedAt,
      waits: await this.waits.of(record),
    };
  }

  async #decisionOf(record: ReshareRecord) {
    const { id, membership, standing } = record;
    const { successor } = record.proposal;
    const { current } = await this.federation.current();
    const question = await this.#questionOf(record, current.id === successor.id);
    const own = this.federation.findSelf(membership.current)?.index;
    const next = this.federation.findSelf(successor);
    // A newcomer signs only with its next-epoch key.
    const isAgreed =
      own === undefined
        ? standing.joining.some((index) => index === next?.index)
        : standing.agreeing.includes(parseGuardianIndex(own));
    return {
      reshareId: id,
      stage: stageOf(record, current.id === successor.id),
      isAgreed,
      isCalledOff: (await this.operatorConsent.findAbortRequest(id)) !== null,
      ...(await this.disputes.describe(record, own)),
      question,
    };
  }

  async #questionOf(record: ReshareRecord, hasMoved: boolean): Promise<ReshareView['question']> {
    const { call } = record;
    const isTooEarly = !hasMoved && call !== null && this.clock.now() - call.seenAt < GRACE_MS;
    return isTooEarly ? null : this.operatorConsent.findQuestion(record, hasMoved);
  }
}

function stageOf(record: ReshareRecord, hasMoved: boolean): ReshareStage {
  const { certificate, agreed, call, courses, prepared, active } = record;
  if (certificate?.decision === 'abort') return 'aborted';
  if (hasMoved && agreed !== null) return active.size === agreed.guardians.length ? 'done' : 'moving';
  if (certificate !== null) return 'moving';
  if (agreed === null) return 'proposed';
  if (call === null) return 'dealing';
  if (courses.size === 0) return 'stopping';
  return prepared.size < agreed.guardians.length ? 'preparing' : 'deciding';
}
