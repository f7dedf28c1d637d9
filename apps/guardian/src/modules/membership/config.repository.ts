import { Injectable } from '@nestjs/common';
import { FOUNDING_EPOCH, type ProposedConfig, type SealedConfig } from '@wardkeep/protocol/internal';
import { z } from 'zod';
import { Database, insertIfAbsent, kysely, precompile, selectRows } from '../../platform/database/index.js';
import type { Reads, Row, RowOf, Tx } from '../../platform/database/index.js';
import { verifyProposedConfigCached } from './memoized-verifiers.js';

/** Status of a founding config on this node. `signed` and `refused` are this node's own decisions. */
const CEREMONY_STATUSES = ['proposed', 'signed', 'sealed', 'refused'] as const;
type CeremonyStatus = (typeof CEREMONY_STATUSES)[number];

/** A founding config with the signatures known here. */
export interface StoredConfig {
  readonly config: ProposedConfig;
  readonly status: CeremonyStatus;
  readonly proposedAt: number;
  readonly signedAt: number | null;
  readonly sealedAt: number | null;
}

const CHANGING = { config_id: 'text', status: 'text', size: 'integer' } as const;

const Status = z.enum(CEREMONY_STATUSES);

/** A config of the chain. `certificate` is the JSON of the votes that made it current; null for the founding config. */
type ChainRow = Pick<Row<'federation_configs'>, 'config_id' | 'text' | 'certificate'>;

/** Unauthenticated clients can send proposals. Beyond this number, the oldest that this node has not signed is evicted. */
const MAX_KEPT = 16;

const withStatus = (...statuses: string[]) => selectRows('federation_configs').where('status', 'in', statuses);
const deleteAgreed = kysely.deleteFrom('federation_configs').where('status', '=', 'agreed');
const updateConfig = (configId: string) => kysely.updateTable('federation_configs').where('config_id', '=', configId);
const selectEpoch = precompile(() =>
  kysely.selectFrom('federation_configs').select('epoch').where('status', '=', 'sealed').orderBy('epoch', 'desc'),
);

/** Configs that are proposed for founding, agreed in a reshare, or part of the chain. Times are Unix milliseconds. */
@Injectable()
export class ConfigRepository {
  constructor(private readonly db: Database) {}

  async find(configId: string): Promise<StoredConfig | null> {
    const row = await this.db.first(selectRows('federation_configs').where('config_id', '=', configId));
    return row === null ? null : storedOf(row);
  }

  /** Founding configs, oldest first. */
  async list(): Promise<StoredConfig[]> {
    const query = selectRows('federation_configs').where('epoch', '=', FOUNDING_EPOCH).orderBy('proposed_at');
    return (await this.db.all(query)).map(storedOf);
  }

  /** Whether this node has signed a config and not withdrawn from it. */
  async hasSigned(reader: Reads = this.db): Promise<boolean> {
    return reader.exists(withStatus('signed', 'agreed', 'sealed'));
  }

  /** When each config of the chain was sealed, by id. */
  async sealingTimes(): Promise<ReadonlyMap<string, number | null>> {
    return new Map((await this.db.all(withStatus('sealed'))).map((row) => [row.config_id, row.sealed_at]));
  }

  /** @returns The chain, founding config first. */
  listChain(): Promise<ChainRow[]> {
    return this.db.all(withStatus('sealed').orderBy('epoch'));
  }

  /** @returns The current epoch, or null before the founding ceremony ends. */
  async findEpoch(reader: Reads): Promise<number | null> {
    return (await reader.first(selectEpoch()))?.epoch ?? null;
  }

  /** The status and text length of every config, to detect changes: a new signature makes the text longer. */
  listSizes(): Promise<RowOf<typeof CHANGING>[]> {
    const query = kysely
      .selectFrom('federation_configs')
      .select((eb) => ['config_id', 'status', eb.fn('length', ['text']).as('size')]);
    return this.db.all(query.orderBy('config_id'), CHANGING);
  }

  /** @returns Text of the config that is agreed and not current, or null. */
  async findAgreed(): Promise<string | null> {
    return (await this.db.first(withStatus('agreed').orderBy('epoch', 'desc')))?.text ?? null;
  }

  /** Stores a config that its guardians have agreed on, replacing any other that never became current. */
  async insertAgreed(tx: Tx, { id, epoch, statement }: SealedConfig, now: number): Promise<void> {
    await tx.run(deleteAgreed.where('config_id', '<>', id));
    const row = { config_id: id, epoch, text: statement.text, status: 'agreed', proposed_at: now };
    await tx.run(insertIfAbsent('federation_configs', row));
  }

  /** Deletes the agreed config of an aborted reshare. */
  async dropAgreed(tx: Tx, configId: string): Promise<void> {
    await tx.run(deleteAgreed.where('config_id', '=', configId));
  }

  /**
   * Appends an agreed config to the chain. Other agreed configs had the same predecessor, so they are deleted as aborted.
   *
   * @param certificate - Texts of the votes.
   * @returns Whether it was agreed and not yet current.
   */
  async markCurrent(tx: Tx, configId: string, certificate: readonly string[], now: number): Promise<boolean> {
    const changes = { status: 'sealed', certificate: JSON.stringify(certificate), sealed_at: now };
    const isAppended = (await tx.run(updateConfig(configId).set(changes).where('status', '=', 'agreed'))) === 1;
    if (isAppended) await tx.run(deleteAgreed);
    return isAppended;
  }

  /** Takes a config out of the chain and back to `agreed`. Does nothing to a config outside the chain. */
  async markAgreed(tx: Tx, configId: string): Promise<void> {
    const changes = { status: 'agreed', certificate: null, sealed_at: null };
    await tx.run(updateConfig(configId).set(changes).where('status', '=', 'sealed'));
  }

  /** Stores a proposed config unless it is known. Returns the configs that were evicted. */
  async insert(tx: Tx, config: ProposedConfig, now: number): Promise<ProposedConfig[]> {
    const row = { config_id: config.id, epoch: config.epoch, status: 'proposed', text: config.statement.text };
    await tx.run(insertIfAbsent('federation_configs', { ...row, proposed_at: now }));
    const evictable = withStatus('proposed', 'refused').where('config_id', '<>', config.id);
    const evicted = (await tx.all(evictable.orderBy('proposed_at', 'desc').orderBy('config_id'))).slice(MAX_KEPT - 1);
    for (const old of evicted)
      await tx.run(kysely.deleteFrom('federation_configs').where('config_id', '=', old.config_id));
    return evicted.map((old) => verifyProposedConfigCached(old.text));
  }

  /** Replaces a config's text with one that has more signatures. Returns false if it was no longer that of `from`. */
  async replaceSignatures(from: ProposedConfig, to: ProposedConfig): Promise<boolean> {
    const query = updateConfig(from.id).set({ text: to.statement.text }).where('text', '=', from.statement.text);
    return (await this.db.write((tx) => tx.run(query))) === 1;
  }

  /** Stores a config with this node's signature. Returns false if the node has signed another one. */
  async markSigned(tx: Tx, config: ProposedConfig, now: number): Promise<boolean> {
    const query = updateConfig(config.id)
      .set({ status: 'signed', text: config.statement.text, signed_at: now })
      .where('status', 'in', ['proposed', 'refused'])
      .where((eb) => eb.not(eb.exists(withStatus('signed', 'sealed'))));
    return (await tx.run(query)) === 1;
  }

  /** Stores a config with all signatures and marks all others as refused. Returns false if one is already sealed. */
  async markSealed(tx: Tx, config: SealedConfig, now: number): Promise<boolean> {
    const query = updateConfig(config.id)
      .set({ status: 'sealed', text: config.statement.text, sealed_at: now })
      .set('signed_at', (eb) => eb.fn.coalesce('signed_at', eb.val(now)))
      .where((eb) => eb.not(eb.exists(withStatus('sealed'))));
    if ((await tx.run(query)) !== 1) return false;
    await tx.run(kysely.updateTable('federation_configs').set({ status: 'refused' }).where('status', '<>', 'sealed'));
    return true;
  }

  /** @returns Whether the config was proposed or signed. */
  async markRefused(tx: Tx, configId: string): Promise<boolean> {
    const query = updateConfig(configId).set({ status: 'refused' }).where('status', 'in', ['proposed', 'signed']);
    return (await tx.run(query)) === 1;
  }
}

function storedOf(row: Row<'federation_configs'>): StoredConfig {
  return {
    config: verifyProposedConfigCached(row.text),
    status: Status.parse(row.status),
    proposedAt: row.proposed_at,
    signedAt: row.signed_at,
    sealedAt: row.sealed_at,
  };
}
