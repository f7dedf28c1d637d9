import { Injectable } from '@nestjs/common';
import { deriveRecoveryOutlook, type Outlook } from '@wardkeep/operator';
import type { Membership } from '@wardkeep/protocol/internal';
import { Clock } from '../../../platform/clock/clock.js';
import { FederationStatusService } from '../../federation/federation-status.service.js';
import { AnnouncementRepository } from '../../membership/announcement.repository.js';
import { FederationService } from '../../membership/federation.service.js';
import { FreezeService } from '../../membership/freeze.service.js';
import { GuardianStatesService } from '../../peers/guardian-states.service.js';
import { ReshareRecordService } from '../../reshare/state/reshare-record.service.js';
import { findServedMembership } from '../conditions/federation-check.service.js';
import { HoldingsBoundsService } from './holdings-bounds.service.js';
import { RestoreChecklistService } from './restore-checklist.service.js';
import { ShortfallsService } from './shortfalls.service.js';

type Person = Pick<Outlook['guardians'][number], 'index' | 'name' | 'contact'>;

/** Tells operators whether an owner can recover today, and what remains to do after a restore. */
@Injectable()
export class OutlookService {
  constructor(
    private readonly clock: Clock,
    private readonly federation: FederationService,
    private readonly status: FederationStatusService,
    private readonly states: GuardianStatesService,
    private readonly freeze: FreezeService,
    private readonly announcements: AnnouncementRepository,
    private readonly reshares: ReshareRecordService,
    private readonly holdings: HoldingsBoundsService,
    private readonly checklist: RestoreChecklistService,
    private readonly shortfalls: ShortfallsService,
  ) {}

  /** Probes every peer first. */
  async show(): Promise<Outlook | null> {
    await this.status.probeGuardians();
    const membership = await findServedMembership(this.federation);
    if (membership === null || this.federation.findOutdatedEpoch(membership) !== null) return null;
    const { size } = membership;
    const guardians = this.states.list(membership);
    const people = await this.#listPeople(membership);
    const peopleOf = (indexes: readonly number[]): Person[] => people.filter(({ index }) => indexes.includes(index));
    const steps = await this.checklist.update(membership, guardians);
    return {
      guardians: guardians.flatMap(({ index, state }) => peopleOf([index]).map((person) => ({ ...person, state }))),
      needed: size.approvalThreshold,
      recovery: deriveRecoveryOutlook({
        size,
        guardians,
        isFrozen: (await this.freeze.find()) !== null,
        holdings: await this.holdings.list(membership),
        now: this.clock.now(),
      }),
      shortfalls: await this.shortfalls.list(membership, guardians),
      checklist: steps?.map((step) => ({ ...step, waitingFor: peopleOf(step.waitingFor) })) ?? null,
    };
  }

  /** The current guardians with their latest contacts, and the newcomers of open reshares. */
  async #listPeople(membership: Membership): Promise<Person[]> {
    const people = new Map<number, Person>();
    for (const { proposal } of await this.reshares.listOpen())
      for (const { index, name, contact } of proposal.successor.guardians) people.set(index, { index, name, contact });
    for (const { index, name, contact } of membership.current.guardians) {
      const announced = await this.announcements.findFirst(membership.keysOfMember(index));
      people.set(index, { index, name, contact: announced?.body.contact ?? contact });
    }
    return [...people.values()].toSorted((a, b) => a.index - b.index);
  }
}
