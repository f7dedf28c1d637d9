import { Injectable } from '@nestjs/common';
import {
  isReshareType,
  type GuardianStatement,
  type Membership,
  openReshare,
  type ReshareRecord,
  type ReshareStatement,
  type ReshareType,
  type StatementId,
  type StatementType,
  STATEMENT_SCHEMAS,
  successorEpochs,
  type SuccessorEpochs,
} from '@wardkeep/protocol/internal';
import { Database } from '../../../platform/database/index.js';
import { defineProblems } from '../../../platform/problem/index.js';
import { SerialQueue } from '../../../platform/tasks/serial-queue.js';
import { FederationService } from '../../membership/federation.service.js';
import { acceptedOf } from '../../statements/accepted-statements.js';
import { StatementRepository } from '../../statements/statement.repository.js';

const recordProblem = defineProblems<'RESHARE_NOT_FOUND'>({
  /** No such reshare is in progress. */
  RESHARE_NOT_FOUND: 404,
});

const TYPES = (Object.keys(STATEMENT_SCHEMAS) as StatementType[]).filter(
  (type) => type === 'reshare-proposal' || isReshareType(type),
);

/** Builds each `ReshareRecord` incrementally from the stored statements, starting over when the membership changes. */
@Injectable()
export class ReshareRecordService {
  #records = new Map<StatementId, ReshareRecord>();
  /** Statements whose proposal has not arrived yet. */
  #early: (readonly [ReshareStatement, number])[] = [];
  #last = 0;
  #key = '';
  /** Serialises reads: two concurrent ones would add a statement twice. */
  readonly #queue = new SerialQueue();

  constructor(
    private readonly db: Database,
    private readonly federation: FederationService,
    private readonly statements: StatementRepository,
  ) {}

  /** @returns The reshares proposed in the current and the previous config, in proposal order. */
  list(): Promise<readonly ReshareRecord[]> {
    return this.#queue.run(() => this.#read());
  }

  async find(reshareId: string): Promise<ReshareRecord | null> {
    return (await this.list()).find(({ id }) => id === reshareId) ?? null;
  }

  /** @throws ProblemError RESHARE_NOT_FOUND. */
  async get(reshareId: string): Promise<ReshareRecord> {
    return requireFound(await this.find(reshareId));
  }

  /** Like {@link list}, but only the reshares proposed in the current config. */
  async listOpen(): Promise<readonly ReshareRecord[]> {
    const { current } = await this.federation.current();
    return (await this.list()).filter(({ membership }) => membership.current.id === current.id);
  }

  /** @throws ProblemError RESHARE_NOT_FOUND. */
  async getOpen(reshareId: string): Promise<ReshareRecord> {
    return requireFound((await this.listOpen()).find(({ id }) => id === reshareId));
  }

  /** The numbers that the next epoch can have. */
  async epochs(): Promise<SuccessorEpochs> {
    const membership = await this.federation.current();
    const { index } = this.federation.ownPosition(membership);
    return successorEpochs(membership.current.epoch, await this.listOpen(), index);
  }

  async #read(): Promise<readonly ReshareRecord[]> {
    const membership = await this.federation.find();
    if (membership === null) return [];
    const key = `${membership.current.id} ${String(membership.instances.length)}`;
    if (key !== this.#key) {
      this.#records = new Map();
      [this.#early, this.#last, this.#key] = [[], 0, key];
    }
    for (const row of await this.statements.listOnFederationAfter(this.db, TYPES, this.#last)) {
      if (row.type === 'reshare-proposal') this.#open(acceptedOf(row, 'reshare-proposal'), membership);
      else this.#add(acceptedOf(row, row.type as ReshareType) as ReshareStatement, row.received_at);
      this.#last = row.seq;
    }
    return [...this.#records.values()];
  }

  #open(statement: GuardianStatement<'reshare-proposal'>, membership: Membership): void {
    const { configId } = statement.body;
    const before = membership.chain.at(-2)?.config.id;
    if (configId !== membership.current.id && configId !== before) return;
    const record = openReshare(statement, membership);
    this.#records.set(record.id, record);
    const early = this.#early;
    this.#early = [];
    for (const each of early) this.#add(...each);
  }

  #add(statement: ReshareStatement, seenAt: number): void {
    const record = this.#records.get(statement.body.reshareId);
    if (record === undefined) this.#early.push([statement, seenAt]);
    else record.add(statement, seenAt);
  }
}

function requireFound(record: ReshareRecord | null | undefined): ReshareRecord {
  if (!record) throw recordProblem('RESHARE_NOT_FOUND', 'no such reshare is in progress: check the list of reshares');
  return record;
}
