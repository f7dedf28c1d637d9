import { Injectable } from '@nestjs/common';
import type { ReshareAction, ReshareRecord } from '@wardkeep/protocol/internal';
import { BallotService } from './consensus/ballot.service.js';
import { CoordinatorService } from './consensus/coordinator.service.js';
import { FreezeCallService } from './consensus/freeze-call.service.js';
import { PrepareService } from './consensus/prepare.service.js';
import { ComplaintService } from './dealing/complaint.service.js';
import { DealerService } from './dealing/dealer.service.js';
import { RecipientService } from './dealing/recipient.service.js';
import { RecordHandoverService } from './dealing/record-handover.service.js';
import { InviterService } from './proposal/inviter.service.js';
import { ReshareRecordService } from './state/reshare-record.service.js';
import { ReshareSignerService } from './state/reshare-signer.service.js';
import { EpochErasureService } from './transition/epoch-erasure.service.js';
import { QuarantineService } from './transition/quarantine.service.js';
import { TransitionService } from './transition/transition.service.js';

/** The actions of the given types, with one union member per type so that a `switch` narrows them fully. */
type ActionOf<T extends ReshareAction['type']> = T extends unknown ? ReshareAction & { readonly type: T } : never;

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
    private readonly reshares: ReshareRecordService,
    private readonly transition: TransitionService,
    private readonly erasure: EpochErasureService,
    private readonly quarantine: QuarantineService,
    private readonly handover: RecordHandoverService,
    private readonly signer: ReshareSignerService,
  ) {}

  /** @param runAgainSoon - Called when the action waits for progress that no statement will announce. */
  async execute(
    record: ReshareRecord,
    action: ActionOf<ReshareAction['type']>,
    runAgainSoon: () => void,
  ): Promise<void> {
    const about = { reshareId: record.id };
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
      case 'store-successor':
        return this.transition.storeSuccessor(record, action.agreed);
      case 'confirm-commit':
        await this.signer.sign('reshare-held', about);
        // Reads the new statement into the record: it may complete the quorum for the move.
        await this.reshares.list();
        return;
      case 'move':
        return this.transition.enterEpoch(record, action.agreed);
      case 'activate':
        await this.handover.fetchRest(record);
        await this.quarantine.quarantineLeftBehind(action.agreed);
        await this.signer.sign('reshare-active', about, action.agreed);
        return;
      case 'erase':
        if (await this.erasure.erase(record, action.agreed))
          await this.signer.sign('reshare-erased', about, action.signIn);
        return;
      case 'abort':
        if (!(await this.transition.abort(record)) && action.mayDiscard) await this.erasure.discard(record);
        return;
      case 'halt':
        return this.transition.halt(record);
    }
  }
}
