import { Inject, Injectable } from '@nestjs/common';
import { isGenerationNear, type Membership, parseEnvelopeOf, signingKeyField } from '@wardkeep/protocol/internal';
import { encodeBase64url } from '@wardkeep/crypto/internal';
import { Database, type Reads, type Tx } from '../../../platform/database/index.js';
import { Keystore } from '../../../platform/keystore/keystore.js';
import { RollbackService } from '../../../platform/rollback/rollback.service.js';
import { Clock } from '../../../platform/clock/clock.js';
import { LOG, type Log } from '../../../platform/logging/logger.js';
import { FederationService } from '../../membership/federation.service.js';
import { StatementRepository } from '../../statements/statement.repository.js';
import { StatementService } from '../../statements/statement.service.js';

/** This node's newest instance claim in the current epoch. */
export interface OwnInstanceClaim {
  readonly id: string;
  readonly text: string;
  readonly generation: number;
  /** Indexes of the guardians that have acknowledged it. */
  readonly acknowledged: readonly number[];
  readonly needed: number;
  /** Whether the operator has declared the former machine destroyed. */
  readonly isDeclared: boolean;
  /** Whether so many guardians acknowledged another machine for the same generation that this claim cannot succeed. */
  readonly isSplit: boolean;
  /** Whether enough guardians have acknowledged it. */
  readonly isInForce: boolean;
  /** Whether a later generation, claimed by another machine, is in force. */
  readonly isOvertaken: boolean;
}

/** Creates this node's instance claims, and reads those of all machines of this guardian. */
@Injectable()
export class InstanceClaimService {
  constructor(
    private readonly db: Database,
    private readonly keystore: Keystore,
    private readonly rollback: RollbackService,
    private readonly federation: FederationService,
    private readonly statements: StatementRepository,
    private readonly intake: StatementService,
    private readonly clock: Clock,
    @Inject(LOG) private readonly log: Log,
  ) {}

  /** Signs and stores a claim, and returns its generation. Refresh the federation after the transaction. */
  async create(tx: Tx, membership: Membership, formerDestroyed: boolean): Promise<number> {
    const { epoch } = membership.current;
    const next = 1 + (await this.highest(tx, membership));
    const key = await this.keystore.createSigningKey(tx, { epoch, generation: next }, this.clock.now());
    if (key === null) throw new Error('an unclaimed generation already has a key');
    const fields = {
      next,
      nextKey: signingKeyField.parse(encodeBase64url(key)),
      ...(formerDestroyed ? { formerDestroyed } : {}),
    };
    const statement = await this.federation.sign('instance-claim', fields);
    await this.intake.take(tx, { statement, origin: 'self' });
    await this.rollback.noteClaim(tx, statement.id, this.clock.now());
    tx.afterCommit(() => this.log.info({ generation: next }, 'claimed a new instance of this guardian'));
    return next;
  }

  /** Returns the claim that this machine made after its restore, or null if it has none in the current epoch. */
  async find(membership: Membership): Promise<OwnInstanceClaim | null> {
    const { current } = membership;
    const { index } = this.federation.ownPosition(membership);
    const claimId = (await this.rollback.findNote())?.claimId ?? null;
    const newest = (await this.claims(this.db, membership)).find(({ id }) => id === claimId);
    if (newest === undefined) return null;
    const { next, nextKey, formerDestroyed } = newest.body;
    const acknowledgements = (await this.statements.listOnFederation(this.db, 'instance-acknowledgement'))
      .map(({ text }) => parseEnvelopeOf(text, 'instance-acknowledgement').body)
      .filter((each) => each.epoch === current.epoch && each.guardianIndex === index && each.next === next);
    const byKey = (isOurs: boolean): number[] => [
      ...new Set(
        acknowledgements.filter((each) => (each.nextKey === nextKey) === isOurs).map(({ signer }) => signer.index),
      ),
    ];
    const needed = current.size.acknowledgementsFor(formerDestroyed === true);
    const self = this.federation.findSelf(current);
    return {
      id: newest.id,
      text: newest.text,
      generation: next,
      acknowledged: byKey(true),
      needed,
      isDeclared: formerDestroyed === true,
      isSplit: current.guardians.length - 1 - byKey(false).length < needed,
      isInForce: self !== null && membership.findKey(current, self, next) === nextKey,
      isOvertaken: membership.generationOf(current.epoch, index) > next,
    };
  }

  /** Guardians with a claim that is not in force yet. Their nodes acknowledge only claims that carry a declaration. */
  async listWaiting(membership: Membership): Promise<ReadonlySet<number>> {
    const claims = (await this.claimsOfAll(this.db, membership)).map(({ body }) => body);
    const pending = claims.filter(
      ({ epoch, signer, next }) =>
        next > membership.generationOf(epoch, signer.index) && isGenerationNear(next, claims.length),
    );
    return new Set(pending.map(({ signer }) => signer.index));
  }

  /** The highest generation claimed or acknowledged in this epoch, ignoring claims too far ahead to be acknowledged. */
  private async highest(reader: Reads, membership: Membership): Promise<number> {
    const { epoch } = membership.current;
    const { index } = this.federation.ownPosition(membership);
    const claims = await this.claims(reader, membership);
    const claimed = claims.map(({ body }) => body.next).filter((next) => isGenerationNear(next, claims.length));
    return Math.max(membership.generationOf(epoch, index), this.keystore.newestGeneration(epoch), ...claimed);
  }

  private async claims(reader: Reads, membership: Membership) {
    const { index } = this.federation.ownPosition(membership);
    return (await this.claimsOfAll(reader, membership)).filter(({ body }) => body.signer.index === index);
  }

  private async claimsOfAll(reader: Reads, membership: Membership) {
    const rows = await this.statements.listOnFederation(reader, 'instance-claim');
    return rows
      .map(({ id, text }) => ({ id, text, body: parseEnvelopeOf(text, 'instance-claim').body }))
      .filter(({ body }) => body.epoch === membership.current.epoch);
  }
}
