import { Injectable } from '@nestjs/common';
import { HandlesStatement, type StatementHandler } from '../statements/statement-handler.js';
import { URGENT_CLAIM_TRAITS } from '../claims/claim-traits.js';
import { DelayHandler } from '../claims/pause/delay.handler.js';

/** Accepts a guardian's request to delay a release by two weeks. */
@Injectable()
@HandlesStatement({ type: 'hold', ...URGENT_CLAIM_TRAITS, awaitedOn: 'claim', bounds: [] })
export class HoldHandler extends DelayHandler<'hold'> implements StatementHandler<'hold'> {
  protected readonly type = 'hold';
}
