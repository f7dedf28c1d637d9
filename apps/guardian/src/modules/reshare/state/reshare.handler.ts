// Handlers for reshare statements (docs/protocol/reshare.md). They only verify; `ReshareRecordService` has the state.
import { Injectable, type Provider } from '@nestjs/common';
import {
  type GuardianStatement,
  type ParsedStatement,
  type ReshareStatement,
  type ReshareType,
  verifyGuardianStatement,
  verifyReshareProposal,
} from '@wardkeep/protocol/internal';
import { FederationService } from '../../membership/federation.service.js';
import { HandlesStatement, type StatementHandler } from '../../statements/statement-handler.js';
import { ReshareRecordService } from './reshare-record.service.js';

const DAY_SECONDS = 86_400;
const common = { shared: true, urgent: true, event: 'federation' } as const;

/** Handles a guardian's proposal for the next epoch. */
@Injectable()
@HandlesStatement({
  ...common,
  type: 'reshare-proposal',
  bounds: [{ per: 'signer', max: 16, withinSeconds: DAY_SECONDS }],
})
export class ReshareProposalHandler implements StatementHandler<'reshare-proposal'> {
  constructor(private readonly federation: FederationService) {}

  async verify({ text }: ParsedStatement<'reshare-proposal'>): Promise<GuardianStatement<'reshare-proposal'>> {
    return verifyReshareProposal(text, await this.federation.current());
  }

  async apply(): Promise<void> {
    // No effect until an operator agrees.
  }
}

/** Limit per type and guardian. Sized for a million backups: a thousand batches, each dealt by fifty guardians. */
const MAX_PER_SIGNER: Readonly<Record<ReshareType, number>> = {
  'reshare-agreement': 512,
  'reshare-batch': 8192,
  'reshare-dealing': 8192,
  'reshare-check': 65_536,
  'reshare-answer': 8192,
  'reshare-selection': 8192,
  'reshare-freeze-call': 64,
  'reshare-freeze': 64,
  'reshare-course': 64,
  'reshare-prepared': 64,
  'reshare-vote': 4096,
  'reshare-abort': 4096,
  'reshare-promise': 4096,
  'reshare-settlement': 64,
  'reshare-held': 64,
  'reshare-active': 64,
  'reshare-erased': 64,
};

function handlerOf(type: ReshareType, max: number): Provider {
  @Injectable()
  @HandlesStatement({ ...common, type, bounds: [{ per: 'signer', max }] })
  class Handler implements StatementHandler<ReshareType> {
    constructor(
      private readonly federation: FederationService,
      private readonly reshares: ReshareRecordService,
    ) {}

    async verify(statement: ParsedStatement<ReshareType>): Promise<ReshareStatement> {
      const { reshareId } = statement.body;
      // New guardians sign under the successor config as soon as it is agreed.
      const agreed = (await this.reshares.find(reshareId))?.agreed ?? undefined;
      const membership = await this.federation.current();
      return verifyGuardianStatement(statement, type, membership, { agreed }) as ReshareStatement;
    }

    async apply(): Promise<void> {
      // Storing the statement is its only effect.
    }
  }
  Object.defineProperty(Handler, 'name', { value: `Handler of ${type}` });
  return Handler;
}

/** One handler for each statement type that refers to a proposal. */
export const RESHARE_HANDLERS: readonly Provider[] = (Object.entries(MAX_PER_SIGNER) as [ReshareType, number][]).map(
  ([type, max]) => handlerOf(type, max),
);
