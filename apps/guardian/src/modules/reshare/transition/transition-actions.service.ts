import { Injectable } from '@nestjs/common';
import type { ReshareAction, ReshareRecord } from '@wardkeep/protocol/internal';
import { RecordHandoverService } from '../dealing/record-handover.service.js';
import { ReshareRecordService } from '../state/reshare-record.service.js';
import { ReshareSignerService } from '../state/reshare-signer.service.js';
import { EpochErasureService } from './epoch-erasure.service.js';
import { QuarantineService } from './quarantine.service.js';
import { TransitionService } from './transition.service.js';

/** The actions of the given types, with one union member per type so that a `switch` narrows them fully. */
export type ActionOf<T extends ReshareAction['type']> = T extends unknown
  ? ReshareAction & { readonly type: T }
  : never;

type TransitionAction = ActionOf<
  'store-successor' | 'confirm-commit' | 'move' | 'activate' | 'erase' | 'abort' | 'halt'
>;

/** Performs the actions of `planReshare` that change this node's config or epoch. */
@Injectable()
export class TransitionActionsService {
  constructor(
    private readonly reshares: ReshareRecordService,
    private readonly transition: TransitionService,
    private readonly erasure: EpochErasureService,
    private readonly quarantine: QuarantineService,
    private readonly handover: RecordHandoverService,
    private readonly signer: ReshareSignerService,
  ) {}

  async execute(record: ReshareRecord, action: TransitionAction): Promise<void> {
    const about = { reshareId: record.id };
    switch (action.type) {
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
