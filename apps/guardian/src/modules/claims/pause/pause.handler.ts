import { Injectable } from '@nestjs/common';
import { HandlesStatement, type StatementHandler } from '../../statements/statement-handler.js';
import { URGENT_CLAIM_TRAITS } from '../claim-traits.js';
import { DelayHandler } from './delay.handler.js';

/** Pauses of one claim by one guardian's key. Only the claim's first adds time; the others alert guardians again. */
export const MAX_PAUSES = 16;

/** Accepts a guardian's pause of a claim. */
@Injectable()
@HandlesStatement({ type: 'pause', ...URGENT_CLAIM_TRAITS, bounds: [{ per: 'claim', max: MAX_PAUSES }] })
export class PauseHandler extends DelayHandler<'pause'> implements StatementHandler<'pause'> {
  protected readonly type = 'pause';
}
