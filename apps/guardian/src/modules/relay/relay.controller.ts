import { Body, Controller } from '@nestjs/common';
import {
  parseEnvelope,
  parseEnvelopeOf,
  type PeerStatement,
  PUBLIC_API,
  type submitStatementsRequest,
} from '@wardkeep/protocol/internal';
import type { z } from 'zod';
import { Origin, type RequestOrigin, Route } from '../../platform/http/index.js';
import { fromInput, ProblemError } from '../../platform/problem/index.js';
import { ClaimIntakeService } from '../claims/intake/claim-intake.service.js';
import { OverriddenKeysService } from '../claims/status/overridden-keys.service.js';
import { FederationService } from '../membership/federation.service.js';
import { StatementService } from '../statements/statement.service.js';
import type { IntakeResult } from '../replication/statement-intake.service.js';
import { EarlyVetoService } from './early-veto.service.js';

/** Accepts signed statements from any client. The signatures authorise them, not the sender. */
@Controller()
export class RelayController {
  constructor(
    private readonly statements: StatementService,
    private readonly federation: FederationService,
    private readonly vetoes: EarlyVetoService,
    private readonly claims: ClaimIntakeService,
    private readonly overridden: OverriddenKeysService,
  ) {}

  @Route(PUBLIC_API.carry)
  async carry(
    @Body() body: z.infer<typeof submitStatementsRequest>,
    @Origin() from?: RequestOrigin,
  ): Promise<{ results: IntakeResult[]; epoch: number }> {
    const results: IntakeResult[] = [];
    // Sequential, because a statement may depend on an earlier one.
    for (const each of body.statements)
      results.push(await this.take(typeof each === 'string' ? { text: each } : each, from));
    return { results, epoch: (await this.federation.current()).current.epoch };
  }

  private async take(
    wire: PeerStatement,
    from: RequestOrigin | undefined,
  ): Promise<IntakeResult & { isVoid?: true; retryAfter?: number }> {
    const { text, parcels } = wire;
    let id = '';
    try {
      const parsed = await fromInput(() => parseEnvelope(text));
      ({ id } = parsed);
      await this.federation.requireNotDeparted();
      // A new claim needs its parcels. It counts against the same limits as one that is opened directly.
      if (parsed.body.type === 'claim' && parcels !== undefined) await this.claims.open({ claim: text, parcels }, from);
      else await fromInput(() => this.statements.accept(wire, 'client'));
      const isVoid = parsed.body.type === 'veto' && (await this.overridden.isVetoVoid(parseEnvelopeOf(text, 'veto')));
      return { id, accepted: true, ...(isVoid && { isVoid }) };
    } catch (error) {
      if (!(error instanceof ProblemError)) throw error;
      await this.vetoes.keep(text, error.code);
      const { retryAfter } = error.extras;
      return { id, accepted: false, code: error.code, ...(typeof retryAfter === 'number' && { retryAfter }) };
    }
  }
}
