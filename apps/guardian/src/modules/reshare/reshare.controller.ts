import { Controller, HttpCode, Post } from '@nestjs/common';
import {
  backupCopiesBody,
  type BackupCopy,
  type HistoriesAnswer,
  historiesBody,
  type HistoriesBody,
  type namedPeopleAnswer,
  namedPeopleBody,
  payloadPieceBody,
  reshareContentBody,
  resharePartsBody,
  reshareSeatBody,
} from '@wardkeep/protocol';
import type { z } from 'zod';
import { Database } from '../../platform/database/database.js';
import { Access, Caller, ZodBody } from '../../platform/http/index.js';
import { defineProblems } from '../../platform/problem/index.js';
import { BackupCopies } from '../enrolment/backup-copies.js';
import { FederationService } from '../federation-core/federation.service.js';
import { OwnCardService } from '../federation-core/own-card.service.js';
import type { PeerCaller } from '../peers/peer-authenticator.js';
import { RecordReports } from '../replication/records/record-reports.js';
import { NamedPeople } from '../recovery/standing/named-people.js';
import { ReshareBatchRepository } from './reshare-batch.repository.js';
import { ReshareContents } from './reshare-contents.js';

const refuse = defineProblems<'CONTENT_NOT_FOUND' | 'EPOCH_REFUSED'>({ CONTENT_NOT_FOUND: 404, EPOCH_REFUSED: 409 });
/** Epochs ahead for which a guardian makes keys: each proposal that comes to nothing takes one. */
const MOST_AHEAD = 64;
/** What peers take in one answer, about. */
const ANSWER_CHARACTERS = 2_000_000;

/** What guardians ask each other in a reshare, beside the statements that all get. */
@Controller('peer/v1/reshare')
@Access({ listener: 'public', who: 'peer', by: 'header' })
export class ReshareController {
  constructor(
    private readonly db: Database,
    private readonly federation: FederationService,
    private readonly own: OwnCardService,
    private readonly contents: ReshareContents,
    private readonly copies: BackupCopies,
    private readonly reports: RecordReports,
    private readonly named: NamedPeople,
    private readonly batches: ReshareBatchRepository,
  ) {}

  @Post('seat')
  @HttpCode(200)
  async seat(
    @ZodBody(reshareSeatBody) { epoch }: z.infer<typeof reshareSeatBody>,
  ): Promise<{ card: string; announcement: string }> {
    const { current } = await this.federation.current();
    if (epoch <= current.epoch || epoch > current.epoch + MOST_AHEAD)
      throw refuse('EPOCH_REFUSED', `epoch must be one of the ${String(MOST_AHEAD)} after ${String(current.epoch)}`);
    const { card, announcement } = await this.own.seatFor(epoch);
    return { card: card.text, announcement: announcement.text };
  }

  @Post('backups')
  @HttpCode(200)
  async backups(
    @Caller() { guardian }: PeerCaller,
    @ZodBody(backupCopiesBody) { manifestIds }: z.infer<typeof backupCopiesBody>,
  ): Promise<{ copies: readonly BackupCopy[] }> {
    const copies: BackupCopy[] = [];
    let size = 0;
    for (const id of manifestIds) {
      const copy = await this.copies.copyOf(id, guardian.sealingKey);
      if (copy === null) continue;
      size += JSON.stringify(copy).length;
      if (copies.length > 0 && size > ANSWER_CHARACTERS) break;
      copies.push(copy);
    }
    return { copies };
  }

  /** For newcomers of an earlier release. Current ones use `/peer/v1/records/reports`. */
  @Post('histories')
  @HttpCode(200)
  async histories(
    @Caller() { guardian }: PeerCaller,
    @ZodBody(historiesBody) { backupIds, skip }: HistoriesBody,
  ): Promise<HistoriesAnswer> {
    const subjects = backupIds.map((id) => ({ kind: 'backup', id }) as const);
    const { reports, isCut } = await this.reports.page({ subjects, skip }, guardian.sealingKey);
    return { histories: reports, isCut };
  }

  /** Claims go on with the guardians to come: they have to know who is meant. */
  @Post('people')
  @HttpCode(200)
  people(
    @Caller() { guardian }: PeerCaller,
    @ZodBody(namedPeopleBody) { after }: z.infer<typeof namedPeopleBody>,
  ): Promise<z.infer<typeof namedPeopleAnswer>> {
    return this.named.page(after, guardian.sealingKey);
  }

  @Post('payload')
  @HttpCode(200)
  async payload(
    @ZodBody(payloadPieceBody) { manifestId, from }: z.infer<typeof payloadPieceBody>,
  ): Promise<{ bytes: string; length: number }> {
    const piece = await this.copies.pieceOf(manifestId, from);
    if (piece === null) throw refuse('CONTENT_NOT_FOUND', 'this node does not have that payload');
    return piece;
  }

  @Post('content')
  @HttpCode(200)
  async content(@ZodBody(reshareContentBody) { name }: z.infer<typeof reshareContentBody>): Promise<{ text: string }> {
    const text = await this.contents.find(name);
    if (text === null) throw refuse('CONTENT_NOT_FOUND', 'this node has no such part of a reshare');
    return { text };
  }

  @Post('parts')
  @HttpCode(200)
  async parts(
    @ZodBody(resharePartsBody) { reshareId }: z.infer<typeof resharePartsBody>,
  ): Promise<{ batches: number }> {
    return { batches: (await this.batches.list(this.db, reshareId)).size };
  }
}
