import { Body, Controller } from '@nestjs/common';
import { decodeBase64url, requireKemKey } from '@wardkeep/crypto/internal';
import { PEER_API, type reshareContentBody, sealAnswer, type SealedAnswerBody } from '@wardkeep/protocol/internal';
import type { z } from 'zod';
import { Route } from '../../platform/http/index.js';
import { fromInput } from '../../platform/problem/index.js';
import { peerProblem } from './reshare-peer.controller.js';
import { ReshareContentRepository } from './state/reshare-content.repository.js';
import { ReshareContentService } from './state/reshare-content.service.js';
import { ReshareRecordService } from './state/reshare-record.service.js';

/** Peer endpoints for the texts that reshare statements name by digest. */
@Controller()
export class ReshareContentController {
  constructor(
    private readonly stored: ReshareContentRepository,
    private readonly contents: ReshareContentService,
    private readonly reshares: ReshareRecordService,
  ) {}

  @Route(PEER_API.reshareContent)
  async content(@Body() { name }: z.infer<typeof reshareContentBody>): Promise<{ text: string }> {
    const text = await this.stored.find(name);
    if (text === null) throw peerProblem('CONTENT_NOT_FOUND', 'this node does not have that reshare content');
    return { text };
  }

  @Route(PEER_API.sealedAnswer)
  async answer(@Body() request: SealedAnswerBody): Promise<{ sealed: string }> {
    await fromInput(() => {
      requireKemKey(decodeBase64url(request.key));
    });
    const record = await this.reshares.find(request.reshareId);
    const text = record && (await this.contents.findAnswer(record, request.digest));
    if (record === null || text === null) throw peerProblem('CONTENT_NOT_FOUND', 'this node does not have that answer');
    return { sealed: await sealAnswer(record.proposal.successor, request, text) };
  }
}
