import { Injectable } from '@nestjs/common';
import type { ReshareAction, ReshareRecord } from '@wardkeep/protocol/internal';
import { BallotService } from './consensus/ballot.service.js';
import { CoordinatorService } from './consensus/coordinator.service.js';
import { FreezeCallService } from './consensus/freeze-call.service.js';
import { PrepareService } from './consensus/prepare.service.js';
import { ComplaintService } from './dealing/complaint.service.js';
import { DealerService } from './dealing/dealer.service.js';
import { RecipientService } from './dealing/recipient.service.js';
import { InviterService } from './proposal/inviter.service.js';
import { type ActionOf, TransitionActionsService } from './transition/transition-actions.service.js';

/** Maps each action of `planReshare` to the provider that performs it. */
@Injectable()
export class ReshareActionsService {
  constructor(
    private readonly inviter: InviterService,
    private readonly coordinator: CoordinatorService,
    private readonly dealer: DealerService,
    private readonly complaints: ComplaintService,
    private readonly recipient: RecipientService,
    private readonly preparer: PrepareService,
    private readonly freeze: FreezeCallService,
    private readonly ballots: BallotService,
    private readonly transition: TransitionActionsService,
  ) {}

  /** @param runAgainSoon - Called when the action waits for progress that no statement will announce. */
  async execute(
    record: ReshareRecord,
    action: ActionOf<ReshareAction['type']>,
    runAgainSoon: () => void,
  ): Promise<void> {
    switch (action.type) {
      case 'invite':
        return this.inviter.invite(record);
      case 'lead':
        if (await this.coordinator.lead(record, action.agreed)) runAgainSoon();
        return;
      case 'deal':
        return this.dealer.deal(record, action.agreed, action.index);
      case 'answer-complaints':
        return this.complaints.answer(record, action.agreed, action.index);
      case 'judge-answers':
        return this.complaints.judge(record, action.agreed);
      case 'receive':
        return this.recipient.work(record, action.agreed, action.index);
      case 'prepare':
        return this.preparer.prepare(record, action.agreed);
      case 'freeze':
        return this.freeze.respond(record, action.index);
      case 'decide':
        return this.ballots.decide(record, action.agreed, action.index);
      default:
        return this.transition.execute(record, action);
    }
  }
}
