import { Injectable } from '@nestjs/common';
import type { ConditionFinding } from '@wardkeep/operator';
import { type Membership, reshareWaits } from '@wardkeep/protocol/internal';
import { Clock } from '../../../platform/clock/clock.js';
import { DatabaseReadiness } from '../../../platform/health/database-readiness.js';
import { AnnouncementRepository } from '../../membership/announcement.repository.js';
import { FederationService } from '../../membership/federation.service.js';
import { SOFTWARE_VERSION } from '../../membership/software-version.js';
import { PeerStatusService } from '../../peers/peer-status.service.js';
import { ReadinessGuardService } from '../../peers/readiness-guard.service.js';
import { ConsentService } from '../../reshare/state/consent.service.js';
import { ReshareRecordService } from '../../reshare/state/reshare-record.service.js';
import { type ConditionCheck, finding, type Observations } from './condition-state.js';
import { isDown, observePeers, type ProbedPeer } from './peer-findings.js';

const HOUR_MS = 3_600_000;

const NO_PEERS: Observations = {
  'peer-down': null,
  'enrolment-stopped': null,
  'quorum-lost': null,
  'quorum-at-risk': null,
  'clock-skew': null,
  'version-skew': null,
};

/** Null unless this machine acts for a current guardian: not before founding, after leaving, or once it is replaced. */
export async function findServedMembership(federation: FederationService): Promise<Membership | null> {
  const membership = await federation.find();
  return membership === null || federation.findSelf(membership.current) === null || federation.isSuperseded
    ? null
    : membership;
}

/** The other guardians, and reshares. */
@Injectable()
export class FederationCheckService implements ConditionCheck {
  constructor(
    private readonly clock: Clock,
    private readonly federation: FederationService,
    private readonly status: PeerStatusService,
    private readonly readiness: ReadinessGuardService,
    private readonly reshares: ReshareRecordService,
    private readonly announcements: AnnouncementRepository,
    private readonly storage: DatabaseReadiness,
    private readonly consent: ConsentService,
  ) {}

  async observe(): Promise<Observations> {
    const membership = await findServedMembership(this.federation);
    if (membership === null) return { ...NO_PEERS, 'stalled-reshare': null };
    return { ...(await this.#observePeers(membership)), 'stalled-reshare': await this.#findStall() };
  }

  async #observePeers(membership: Membership): Promise<Observations> {
    const own = this.federation.self(membership).index;
    const others = membership.current.guardians.filter(({ index }) => index !== own);
    const statuses = await this.status.list(others.map(({ index }) => index));
    const peers: ProbedPeer[] = [];
    for (const [at, { index, name, contact }] of others.entries()) {
      const [peer, problem] = [statuses[at], this.status.findProbeProblem(index)];
      // Nothing is known right after a start, which must not clear a condition.
      if (peer === undefined || problem === undefined) return {};
      const probed = { ...peer, name, contact, problem };
      const announced = isDown(probed) ? await this.announcements.findFirst(membership.keysOfMember(peer.index)) : null;
      peers.push({ ...probed, contact: announced?.body.contact ?? contact });
    }
    const isReady = this.readiness.isReady && this.storage.obstacle === null;
    return observePeers(membership.size, { isReady, softwareVersion: SOFTWARE_VERSION }, peers);
  }

  async #findStall(): Promise<ConditionFinding | null> {
    if (this.federation.lacksParts) return finding('This node missed a reshare and is still fetching its new shares.');
    const now = this.clock.now();
    for (const record of await this.reshares.listOpen()) {
      const { call, agreed, proposal } = record;
      const { issuedAt, deadline } = proposal.body;
      // Nobody can agree to an expired proposal, and it holds nothing up.
      if (agreed === null && now >= deadline && !record.isStranded) continue;
      if (call !== null && (await this.consent.findQuestion(record, false)) !== null)
        return finding('The guardians have paused for a reshare, which waits for your decision.');
      // Halfway leaves time to act before the deadline. Once the guardians pause, owners are waiting too.
      const dueAt = call === null ? (issuedAt + deadline) / 2 : call.seenAt + HOUR_MS;
      const waits = now < dueAt ? [] : reshareWaits(record, now);
      if (waits.length === 0) continue;
      const guardians = [...new Set(waits.flatMap((wait) => wait.guardians))].toSorted((a, b) => a - b);
      const known = [...proposal.successor.guardians, ...record.membership.current.guardians];
      const names = guardians.map(
        (index) => known.find((each) => each.index === index)?.name ?? `guardian ${String(index)}`,
      );
      const detail = `The reshare is waiting for ${names.join(', ')}.`;
      return finding(detail, { guardians });
    }
    return null;
  }
}
