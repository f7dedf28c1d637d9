import { Injectable, type OnModuleInit } from '@nestjs/common';
import { ModuleRef } from '@nestjs/core';
import type { ReshareRecord } from '@wardkeep/protocol/internal';
import { UrlAnnouncementHandler } from '../../federation/url-announcement.handler.js';
import { ParkedStatementService } from '../../replication/parked-statement.service.js';
import { ReshareRecordService } from './reshare-record.service.js';

/** Keeps replication going after an aborted or disputed reshare. */
@Injectable()
export class FailedReshareService implements OnModuleInit {
  constructor(
    private readonly reshares: ReshareRecordService,
    private readonly modules: ModuleRef,
    private readonly parked: ParkedStatementService,
  ) {}

  onModuleInit(): void {
    // Guardians that entered a disputed epoch and rolled back have its statements in their logs. Peers would wait at
    // the first one for an epoch that may never begin.
    this.parked.parkEpochs(async (epoch) =>
      (await this.reshares.list()).some((record) => record.proposal.successor.epoch === epoch && isDisputed(record)),
    );
    // Guardians announced URLs with their next-epoch keys. A node that learns of the abort first never stores the
    // config that names those keys.
    this.modules.get(UrlAnnouncementHandler, { strict: false }).rejectAbortedKeys(async (key) => {
      const naming = (await this.reshares.list()).filter(({ proposal }) =>
        proposal.successor.guardians.some(({ signingKey }) => signingKey === key),
      );
      return naming.length > 0 && naming.every(({ certificate }) => certificate?.decision === 'abort');
    });
  }
}

/** Whether operators still have to settle it, or have settled on an abort. */
const isDisputed = ({ needsSettlement, certificate }: ReshareRecord): boolean =>
  needsSettlement || (certificate?.isSettled === true && certificate.decision === 'abort');
