import { Injectable } from '@nestjs/common';
import { type Body, conflictKey, type ReshareType, type SealedConfig } from '@wardkeep/protocol/internal';
import { Database, type Tx } from '../../../platform/database/index.js';
import { FederationService } from '../../membership/federation.service.js';
import { StatementService } from '../../statements/statement.service.js';
import { StatementRepository } from '../../statements/statement.repository.js';

/** A statement's fields without the common header. */
type FieldsOf<T extends ReshareType> = Omit<
  Body<T>,
  'type' | 'version' | 'federationId' | 'epoch' | 'signer' | 'generation' | 'issuedAt'
>;

/** Signs this guardian's reshare statements. It never equivocates, even after a crash or across processes. */
@Injectable()
export class ReshareSignerService {
  constructor(
    private readonly db: Database,
    private readonly federation: FederationService,
    private readonly statements: StatementRepository,
    private readonly intake: StatementService,
  ) {}

  /**
   * Signs and records a statement, unless this guardian has already signed one with the same conflict key.
   *
   * @param config - The config to sign in; the current one by default.
   * @param alongside - Runs in the same transaction.
   * @returns Whether the statement was recorded.
   */
  async sign<T extends ReshareType>(
    type: T,
    fields: FieldsOf<T>,
    config?: SealedConfig,
    alongside?: (tx: Tx) => Promise<void>,
  ): Promise<boolean> {
    return this.db.write(async (tx) => {
      await alongside?.(tx);
      return this.signWithin(tx, type, fields, config);
    });
  }

  /** Like {@link sign}, within an existing transaction. */
  async signWithin<T extends ReshareType>(
    tx: Tx,
    type: T,
    fields: FieldsOf<T>,
    config?: SealedConfig,
  ): Promise<boolean> {
    const statement = await this.federation.sign(type, fields, config);
    const key = conflictKey(statement.body);
    if (key !== null && (await this.statements.listConflicting(tx, [key])).length > 0) return false;
    await this.intake.take(tx, { statement, origin: 'self' });
    return true;
  }
}
