import { Injectable } from '@nestjs/common';
import {
  type QuorumReadBody,
  type PeerStatement,
  MAX_KNOWN_IDS,
  type pullResponse,
  type StatementType,
} from '@wardkeep/protocol/internal';
import { z } from 'zod';
import { Database } from '../../platform/database/index.js';
import { StatementRegistryService } from '../statements/statement-registry.service.js';
import { isFromPeer } from '../statements/statement-handler.js';
import { type WireRow, type PlacedRow, StatementRepository } from '../statements/statement.repository.js';

/** A shared statement's position in this node's log. */
export interface SharedEntry {
  readonly id: string;
  readonly logIndex: number;
  /** Whether this node signed it itself. */
  readonly isOwn: boolean;
  /** Its size with attachments. */
  readonly bytes: number;
}

interface SharedStatement {
  readonly logIndex: number;
  readonly wire: PeerStatement;
  /** Approximate size in characters. */
  readonly size: number;
}

/** Maximum characters in one batch. A single statement may exceed it. */
const BATCH_SIZE = 1024 * 1024;
const PLACES_AT_ONCE = 1000;
const TEXTS_AT_ONCE = 256;

/** The subject of a quorum read: a claim and one version of a backup. */
export type QuorumReadSubject = Readonly<Record<Exclude<keyof QuorumReadBody, 'known' | 'after'>, string>>;

const Parcels = z.array(z.strictObject({ index: z.int(), sealed: z.string() }));

/** Parses a statement's stored attachments into one parcel per guardian; empty if there are none. */
export const parseParcels = (attachments: string | null): NonNullable<PeerStatement['parcels']> =>
  Parcels.parse(JSON.parse(attachments ?? '[]'));

export const toWireStatement = ({
  text,
  attachments,
  origin,
}: Pick<WireRow, 'text' | 'attachments' | 'origin'>): PeerStatement => ({
  text,
  ...(attachments === null ? {} : { parcels: parseParcels(attachments) }),
  ...(isFromPeer(origin) ? { relayed: true } : {}),
});

const sizeOf = ({ text, attachments }: Pick<WireRow, 'text' | 'attachments'>): number =>
  text.length + (attachments?.length ?? 0);

/** Reads the replicated statements of this node's log, in log order. */
@Injectable()
export class SharedStatementService {
  constructor(
    private readonly db: Database,
    private readonly statements: StatementRepository,
    private readonly registry: StatementRegistryService,
  ) {}

  /** Lists entries from log index `from` up to `size`, except those that came from the recipient `peer`. */
  async listEntries(from: number, size: number, peer: number, limit: number): Promise<SharedEntry[]> {
    const rows = await this.statements.listShared(this.db, from, size, peer, limit);
    return rows.map(({ id, log_index: logIndex, origin, bytes }) => ({
      id,
      logIndex,
      bytes,
      isOwn: origin === 'self',
    }));
  }

  /** Loads the longest prefix of the entries that fits in one request, at least one statement. */
  async load(entries: readonly SharedEntry[]): Promise<SharedStatement[]> {
    const loaded: SharedStatement[] = [];
    let total = 0;
    for (const { logIndex } of entries) {
      const [statement] = await this.#read(logIndex, logIndex + 1, 1, null);
      if (statement === undefined) continue;
      total += statement.size;
      if (loaded.length > 0 && total > BATCH_SIZE) break;
      loaded.push(statement);
    }
    return loaded;
  }

  /**
   * Returns the statements from log index `from` up to `size` that fit in one response, at least one if any exists.
   *
   * @param isGone - Whether the recipient has departed. It then gets only statements about the federation itself.
   */
  async page(from: number, size: number, limit: number, isGone = false): Promise<SharedStatement[]> {
    const types = isGone ? this.registry.typesWhere(({ event }) => event === 'federation') : null;
    const rows = await this.#read(from, size, limit, types);
    let total = 0;
    const end = rows.findIndex((row, at) => (total += row.size) > BATCH_SIZE && at > 0);
    return end < 0 ? rows : rows.slice(0, end);
  }

  /** Serves one page of a quorum read: the relevant statements after a cursor that the caller does not have. */
  async serveQuorumRead({ after, known, ...about }: QuorumReadBody): Promise<z.infer<typeof pullResponse>> {
    const places = await this.#listRelevant(about, after, PLACES_AT_ONCE);
    const isKnown = new Set<string>(known);
    const statements: PeerStatement[] = [];
    let [total, next] = [0, after];
    for (const { seq, id } of places) {
      // Read one at a time, because the caller usually has them all.
      const found = isKnown.has(id) ? null : await this.statements.findWithAttachments(this.db, id);
      if (found !== null) {
        total += sizeOf(found);
        const isFull = statements.length >= TEXTS_AT_ONCE || total > BATCH_SIZE;
        if (statements.length > 0 && isFull) return { statements, next, end: false };
        statements.push(toWireStatement(found));
      }
      next = seq;
    }
    return { statements, next, end: places.length < PLACES_AT_ONCE };
  }

  /** Lists the ids of this node's statements about a subject, as many as fit in a quorum read request. */
  async listKnownIds(about: QuorumReadSubject): Promise<string[]> {
    return (await this.#listRelevant(about, 0, MAX_KNOWN_IDS)).map(({ id }) => id);
  }

  #listRelevant(about: QuorumReadSubject, after: number, limit: number): Promise<PlacedRow[]> {
    const types = this.registry.typesWhere(({ backupScope }) => backupScope === 'to every claim');
    return this.statements.listForQuorumRead(this.db, about, types, after, limit);
  }

  async #read(
    from: number,
    size: number,
    limit: number,
    types: readonly StatementType[] | null,
  ): Promise<SharedStatement[]> {
    const rows = await this.statements.pageShared(this.db, from, size, limit, types);
    return rows.map((row) => ({ logIndex: row.log_index, wire: toWireStatement(row), size: sizeOf(row) }));
  }
}
