import { Injectable } from '@nestjs/common';
import { verifyWindingDown, type GuardianStatement, type ParsedStatement } from '@wardkeep/protocol/internal';
import type { Tx } from '../../../platform/database/index.js';
import { FederationService } from '../../membership/federation.service.js';
import { type ApplyContext, HandlesStatement, type StatementHandler } from '../../statements/statement-handler.js';
import { WindingDownRepository } from './winding-down.repository.js';

/** Accepts declarations that the federation is winding down. Each guardian's first one counts. */
@Injectable()
@HandlesStatement({
  type: 'winding-down',
  shared: true,
  urgent: true,
  event: 'federation',
  bounds: [{ per: 'signer', max: 2 }],
})
export class WindingDownHandler implements StatementHandler<'winding-down'> {
  constructor(
    private readonly federation: FederationService,
    private readonly declarations: WindingDownRepository,
  ) {}

  async verify({ text }: ParsedStatement<'winding-down'>): Promise<GuardianStatement<'winding-down'>> {
    return verifyWindingDown(text, await this.federation.current());
  }

  async apply(
    tx: Tx,
    { by, text }: GuardianStatement<'winding-down'>,
    { receivedAt }: Pick<ApplyContext, 'receivedAt'>,
  ): Promise<void> {
    await this.declarations.insert(tx, { guardian_index: by.index, text, known_at: receivedAt });
  }
}
