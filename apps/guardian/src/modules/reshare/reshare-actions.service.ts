import { Injectable } from '@nestjs/common';
import type { ReshareAction, ReshareRecord } from '@wardkeep/protocol';
import { SettingsRepository } from '../../platform/settings/settings.repository.js';
import { Complaints } from './complaints.js';
import { Conductor } from './conductor.js';
import { Dealer } from './dealer.js';
import { Decider } from './decider.js';
import { Inviter } from './inviter.js';
import { Mover } from './mover.js';
import { OwnWords } from './own-words.js';
import { Preparer } from './preparer.js';
import { Recipient } from './recipient.js';
import { RecordHandover } from './record-handover.js';
import { Reshares } from './reshares.js';
import { Stopper } from './stopper.js';

/** Maps each action of `planReshare` to the provider that performs it. */
@Injectable()
export class ReshareActionsService {
  constructor(
    private readonly settings: SettingsRepository,
    private readonly reshares: Reshares,
    private readonly inviter: Inviter,
    private readonly conductor: Conductor,
    private readonly dealer: Dealer,
    private readonly complaints: Complaints,
    private readonly recipient: Recipient,
    private readonly preparer: Preparer,
    private readonly stopper: Stopper,
    private readonly decider: Decider,
    private readonly mover: Mover,
    private readonly handover: RecordHandover,
    private readonly words: OwnWords,
  ) {}

  /** @param runAgainSoon - Called when the action waits for progress that no statement will announce. */
  async execute(record: ReshareRecord, action: ReshareAction, runAgainSoon: () => void): Promise<void> {
    const about = { reshareId: record.id };
    switch (action.type) {
      case 'store-successor':
        return this.mover.agree(record, action.agreed);
      case 'invite':
        return this.inviter.invite(record);
      case 'lead':
        if (await this.conductor.lead(record, action.agreed)) runAgainSoon();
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
        return this.stopper.stop(record, action.index);
      case 'decide': {
        const isCalledOff = (await this.settings.find(`called-off/${record.id}`)) !== null;
        return this.decider.decide(record, action.agreed, action.index, isCalledOff);
      }
      case 'confirm-commit':
        await this.words.say('reshare-held', about);
        // Reads the new statement into the record: it may complete the quorum for the move.
        await this.reshares.list();
        return;
      case 'move':
        return this.mover.move(record, action.agreed);
      case 'activate':
        await this.handover.fetchRest(record);
        await this.mover.setAside(action.agreed);
        await this.words.say('reshare-active', about, action.agreed);
        return;
      case 'erase':
        if (await this.mover.erase(record, action.agreed)) await this.words.say('reshare-erased', about, action.signIn);
        return;
      case 'abort':
        if (!(await this.mover.giveUp(record)) && action.mayDiscard) await this.mover.drop(record);
        return;
      case 'halt':
        return this.mover.halt(record);
    }
  }
}
