import { Body, Controller } from '@nestjs/common';
import {
  type backupCopiesBody,
  type BackupCopy,
  type namedPeopleBody,
  type namedPeopleResponse,
  type nextEpochKeysBody,
  type payloadPieceBody,
  PEER_API,
  type reshareConsentBody,
  type resharePartsBody,
} from '@wardkeep/protocol/internal';
import type { z } from 'zod';
import { Database } from '../../platform/database/index.js';
import { Caller, Route } from '../../platform/http/index.js';
import { defineProblems } from '../../platform/problem/index.js';
import { BackupCopyService } from '../backups/enrolment/backup-copy.service.js';
import { DetailsTransferService } from '../claims/identity/details-transfer.service.js';
import { FederationService } from '../membership/federation.service.js';
import { OwnCardService } from '../membership/own-card.service.js';
import { KemKeyService } from '../peers/kem-key.service.js';
import type { PeerCaller } from '../peers/peer-auth.service.js';
import { ConsentQuorumService } from './consensus/consent-quorum.service.js';
import { ReshareBatchRepository } from './state/reshare-batch.repository.js';
import { ReshareRecordService } from './state/reshare-record.service.js';

export const peerProblem = defineProblems<'CONTENT_NOT_FOUND' | 'EPOCH_REFUSED'>({
  /** The node does not have the requested payload or reshare data. */
  CONTENT_NOT_FOUND: 404,
  EPOCH_REFUSED: 409,
});
/** Approximate size limit of a peer response. */
const MAX_RESPONSE_CHARACTERS = 2_000_000;

/** Peer endpoints for the reshare data that is not replicated as statements. */
@Controller()
export class ResharePeerController {
  constructor(
    private readonly db: Database,
    private readonly federation: FederationService,
    private readonly own: OwnCardService,
    private readonly copies: BackupCopyService,
    private readonly named: DetailsTransferService,
    private readonly batches: ReshareBatchRepository,
    private readonly consents: ConsentQuorumService,
    private readonly reshares: ReshareRecordService,
    private readonly kemKeys: KemKeyService,
  ) {}

  @Route(PEER_API.nextEpochKeys)
  async seat(@Body() { epoch }: z.infer<typeof nextEpochKeysBody>): Promise<{ card: string; announcement: string }> {
    const { current } = await this.federation.current();
    const { highest } = await this.reshares.epochs();
    if (epoch <= current.epoch || epoch > highest)
      throw peerProblem('EPOCH_REFUSED', `epoch must be ${String(current.epoch + 1)} to ${String(highest)}`);
    const { card, announcement } = await this.own.prepareNextEpoch(epoch);
    return { card: card.text, announcement: announcement.text };
  }

  @Route(PEER_API.backupCopies)
  async backups(
    @Caller() { guardian }: PeerCaller,
    @Body() { manifestIds }: z.infer<typeof backupCopiesBody>,
  ): Promise<{ copies: readonly BackupCopy[] }> {
    const copies: BackupCopy[] = [];
    const recipient = await this.kemKeys.recipientKeyOf(guardian);
    let size = 0;
    for (const id of manifestIds) {
      const copy = await this.copies.copyOf(id, recipient);
      if (copy === null) continue;
      size += JSON.stringify(copy).length;
      if (copies.length > 0 && size > MAX_RESPONSE_CHARACTERS) break;
      copies.push(copy);
    }
    return { copies };
  }

  /** New guardians take over open claims, so they need the people that the claims name. */
  @Route(PEER_API.namedPeople)
  async people(
    @Caller() { guardian }: PeerCaller,
    @Body() { after }: z.infer<typeof namedPeopleBody>,
  ): Promise<z.infer<typeof namedPeopleResponse>> {
    return this.named.page(after, await this.kemKeys.recipientKeyOf(guardian));
  }

  @Route(PEER_API.payloadPiece)
  async payload(
    @Body() { manifestId, from }: z.infer<typeof payloadPieceBody>,
  ): Promise<{ bytes: string; length: number }> {
    const piece = await this.copies.pieceOf(manifestId, from);
    if (piece === null) throw peerProblem('CONTENT_NOT_FOUND', 'this node does not have that payload');
    return piece;
  }

  @Route(PEER_API.reshareParts)
  async parts(@Body() { reshareId }: z.infer<typeof resharePartsBody>): Promise<{ batches: number }> {
    return { batches: (await this.batches.list(this.db, reshareId)).size };
  }

  /** Tells the coordinator whether this guardian's operator has consented to leaving backups behind. */
  @Route(PEER_API.reshareConsent)
  async consent(@Body() { reshareId, manifestIds }: z.infer<typeof reshareConsentBody>): Promise<{ isGiven: boolean }> {
    return { isGiven: await this.consents.isGiven(reshareId, manifestIds) };
  }
}
