import { Body, Controller } from '@nestjs/common';
import { ADMIN_API, type CardCheckRequest, type CardCheckResponse } from '@wardkeep/operator';
import { NODE_API, parseCardBundle } from '@wardkeep/protocol/internal';
import { Route } from '../../../platform/http/index.js';
import { fromInput } from '../../../platform/problem/index.js';
import { NodeClient } from '../../peers/node.client.js';
import { PeerRejectedError, PeerUnreachableError } from '../../peers/transport.js';

const TIMEOUT_MS = 5000;

/** Tests an address before it is in a proposal, while its operator can still correct it. Unlike a probe of a peer, it stores nothing. */
@Controller()
export class CardCheckController {
  constructor(private readonly nodes: NodeClient) {}

  @Route(ADMIN_API.checkCard)
  async check(@Body() request: CardCheckRequest): Promise<CardCheckResponse> {
    const { card, announcement } = await fromInput(() => parseCardBundle(request.card));
    try {
      const { body } = await this.nodes.call(announcement.body.urls, NODE_API.hello.path, {
        method: 'GET',
        timeoutMs: TIMEOUT_MS,
      });
      const hello = NODE_API.hello.response.safeParse(body);
      if (!hello.success) return { problem: 'ANSWER_INVALID' };
      return { problem: hello.data.card === card.text ? null : 'CARD_DIFFERS' };
    } catch (error) {
      if (error instanceof PeerUnreachableError) return { problem: error.code };
      if (error instanceof PeerRejectedError) return { problem: 'ANSWER_INVALID' };
      throw error;
    }
  }
}
