import { Inject, Injectable } from '@nestjs/common';
import { isProtocolError, parseEnvelope, type PeerStatement } from '@wardkeep/protocol/internal';
import { LOG, type Log } from '../../platform/logging/logger.js';
import { StatementRegistryService } from '../statements/statement-registry.service.js';
import { StatementService } from '../statements/statement.service.js';
import { ParkedStatementService } from './parked-statement.service.js';
import { rejectionCode } from './rejections.js';
import { ReplicationHorizonService } from './replication-horizon.service.js';

/** Not a rejection: the peer need not offer the statement again. */
type KeptCode =
  /** The statement depends on one that has not arrived yet, and is retried later. */
  'PARKED';

/** The outcome for one statement. */
export interface IntakeResult {
  /** May be empty if the statement was not accepted. */
  readonly id: string;
  readonly accepted: boolean;
  readonly code?: string;
}

/** Accepts peers' statements one at a time, so that a rejected one does not affect the others. */
@Injectable()
export class StatementIntakeService {
  constructor(
    private readonly statements: StatementService,
    private readonly parked: ParkedStatementService,
    private readonly horizon: ReplicationHorizonService,
    @Inject(LOG) private readonly log: Log,
    private readonly registry: StatementRegistryService,
  ) {}

  /** Whether a statement is about the federation itself. Only guardians sign those. */
  isAboutFederation({ text }: PeerStatement): boolean {
    try {
      return this.registry.find(parseEnvelope(text).body.type)?.event === 'federation';
    } catch (error) {
      if (!isProtocolError(error)) throw error;
      return false;
    }
  }

  /**
   * @param notBefore - The earliest time at which other guardians can have accepted it. Defaults to the replication
   *   horizon.
   * @returns The outcome, with the code `PARKED` if the statement is stored for a retry.
   */
  async take(wire: PeerStatement, peer: number, notBefore?: number): Promise<IntakeResult> {
    const origin = `${wire.relayed === true ? 'relay' : 'peer'}/${peer}` as const;
    try {
      const { id } = await this.statements.accept(wire, origin, notBefore ?? (await this.horizon.get()));
      return { id, accepted: true };
    } catch (error) {
      const code = rejectionCode(error);
      const kept: KeptCode = 'PARKED';
      if (await this.parked.park(wire, origin, code)) return { id: '', accepted: false, code: kept };
      const isFault = code === 'INTERNAL';
      this.log[isFault ? 'error' : 'debug']({ err: error, peer, code }, 'statement of a peer was not accepted');
      return { id: '', accepted: false, code };
    }
  }
}
