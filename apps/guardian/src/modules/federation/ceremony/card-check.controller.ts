import { Controller, HttpCode, Post } from '@nestjs/common';
import {
  type CardCheckRequest,
  cardCheckRequest,
  type CardCheckResponse,
  helloResponse,
  parseCardBundle,
} from '@wardkeep/protocol/internal';
import { Access, ZodBody } from '../../../platform/http/index.js';
import { fromInput } from '../../../platform/problem/index.js';
import { NodeClient } from '../../peers/node.client.js';
import { PeerRejectedError, PeerUnreachableError } from '../../peers/transport.js';

const TIMEOUT_MS = 5000;

/** Tests an address before it is in a proposal, while its operator can still correct it. Unlike a probe of a peer, it stores nothing. */
@Controller('admin/v1/card/check')
export class CardCheckController {
  constructor(private readonly nodes: NodeClient) {}

  @Post()
  @HttpCode(200)
  @Access({ listener: 'admin', role: 'admin' })
  async check(@ZodBody(cardCheckRequest) request: CardCheckRequest): Promise<CardCheckResponse> {
    const { card, announcement } = await fromInput(() => parseCardBundle(request.card));
    try {
      const { body } = await this.nodes.call(announcement.body.urls, '/peer/v1/hello', {
        method: 'GET',
        timeoutMs: TIMEOUT_MS,
      });
      const hello = helloResponse.safeParse(body);
      if (!hello.success) return { problem: 'ANSWER_INVALID' };
      return { problem: hello.data.card === card.text ? null : 'CARD_DIFFERS' };
    } catch (error) {
      if (error instanceof PeerUnreachableError) return { problem: error.code };
      if (error instanceof PeerRejectedError) return { problem: 'ANSWER_INVALID' };
      throw error;
    }
  }
}
