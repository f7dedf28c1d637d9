import { Controller, HttpCode, Post } from '@nestjs/common';
import { decodeBase64url, requireKemKey } from '@wardkeep/crypto/internal';
import {
  reshareContentBody,
  sealAnswer,
  sealedAnswerBody,
  type SealedAnswerBody,
  suiteOf,
} from '@wardkeep/protocol/internal';
import type { z } from 'zod';
import { Access, ZodBody } from '../../platform/http/index.js';
import { fromInput } from '../../platform/problem/index.js';
import { peerProblem } from './reshare-peer.controller.js';
import { ReshareContentRepository } from './state/reshare-content.repository.js';
import { ReshareContentService } from './state/reshare-content.service.js';
import { ReshareRecordService } from './state/reshare-record.service.js';

/** Peer endpoints for the texts that reshare statements name by digest. */
@Controller('peer/v1/reshare')
@Access({ listener: 'public', who: 'peer', by: 'header' })
export class ReshareContentController {
  constructor(
    private readonly stored: ReshareContentRepository,
    private readonly contents: ReshareContentService,
    private readonly reshares: ReshareRecordService,
  ) {}

  @Post('content')
  @HttpCode(200)
  async content(@ZodBody(reshareContentBody) { name }: z.infer<typeof reshareContentBody>): Promise<{ text: string }> {
    const text = (await this.stored.find(name)) ?? (await this.#findSuite1Answer(name));
    if (text === null) throw peerProblem('CONTENT_NOT_FOUND', 'this node does not have that reshare content');
    return { text };
  }

  @Post('answer')
  @HttpCode(200)
  async answer(@ZodBody(sealedAnswerBody) request: SealedAnswerBody): Promise<{ sealed: string }> {
    await fromInput(() => {
      requireKemKey(decodeBase64url(request.key));
    });
    const record = await this.reshares.find(request.reshareId);
    const text = record && (await this.contents.findAnswer(record, request.digest));
    if (record === null || text === null) throw peerProblem('CONTENT_NOT_FOUND', 'this node does not have that answer');
    return { sealed: await sealAnswer(record.proposal.successor, request, text) };
  }

  /** A suite 1 successor may have guardians on an earlier release, which can only read an answer in plaintext. */
  async #findSuite1Answer(digest: string): Promise<string | null> {
    for (const record of await this.reshares.list()) {
      if (record.agreed === null || suiteOf(record.agreed) !== 'wardkeep-1') continue;
      const text = await this.contents.findAnswer(record, digest);
      if (text !== null) return text;
    }
    return null;
  }
}
