import { Injectable } from '@nestjs/common';
import type { InvitesQuery } from '@wardkeep/operator';
import { Database, insertIfAbsent, kysely, precompile, selectRows } from '../../../platform/database/index.js';
import type { Reads, Row, Tx } from '../../../platform/database/index.js';

/** A stored invite. Its token is never stored. */
export interface InviteRow {
  readonly inviteId: string;
  readonly issuerIndex: number;
  readonly uses: number;
  /** Owner keys that have staged a version with it on this node, and have not given the use back. */
  readonly used: number;
  readonly quotaBytes: number;
  readonly createdAt: number;
  readonly expiresAt: number;
  readonly revokedAt: number | null;
  readonly label: string | null;
  /** Set for a slip, which admits only the person whom it names. */
  readonly identityDigest: string | null;
}

const inviteOf = (row: Row<'invites'>): InviteRow => ({
  inviteId: row.invite_id,
  issuerIndex: row.issuer_index,
  uses: row.uses,
  used: row.used,
  quotaBytes: row.quota_bytes,
  createdAt: row.created_at,
  expiresAt: row.expires_at,
  revokedAt: row.revoked_at,
  label: row.label,
  identityDigest: row.identity_digest,
});

const selectByToken = precompile((tokenKey: string) => selectRows('invites').where('token_key', '=', tokenKey));
const countUse = precompile((inviteId: string) =>
  kysely
    .updateTable('invites')
    .set((eb) => ({ used: eb('used', '+', 1) }))
    .where('invite_id', '=', inviteId)
    .whereRef('used', '<', 'uses'),
);

/** Invites of all guardians. */
@Injectable()
export class InvitesRepository {
  constructor(private readonly db: Database) {}

  /** If a guardian reuses the id or token (a base64url public key) of another's invite, the first one is kept. */
  async insert(tx: Tx, row: InviteRow, tokenKey: string): Promise<void> {
    const query = insertIfAbsent('invites', {
      invite_id: row.inviteId,
      token_key: tokenKey,
      issuer_index: row.issuerIndex,
      uses: row.uses,
      used: row.used,
      quota_bytes: row.quotaBytes,
      created_at: row.createdAt,
      expires_at: row.expiresAt,
      revoked_at: row.revokedAt,
      label: row.label,
      identity_digest: row.identityDigest,
    });
    await tx.run(query);
  }

  async setLabel(tx: Tx, inviteId: string, label: string): Promise<void> {
    await tx.run(kysely.updateTable('invites').set({ label }).where('invite_id', '=', inviteId));
  }

  /** @param at - Unix milliseconds. */
  async revoke(tx: Tx, inviteId: string, at: number): Promise<void> {
    const query = kysely.updateTable('invites').set({ revoked_at: at }).where('invite_id', '=', inviteId);
    await tx.run(query.where('revoked_at', 'is', null));
  }

  async find(inviteId: string): Promise<InviteRow | null> {
    const row = await this.db.first(selectRows('invites').where('invite_id', '=', inviteId));
    return row === null ? null : inviteOf(row);
  }

  async findByToken(reader: Reads, tokenKey: string): Promise<InviteRow | null> {
    const row = await reader.first(selectByToken(tokenKey));
    return row === null ? null : inviteOf(row);
  }

  /** The known ones among a few hundred invites. */
  async findEach(reader: Reads, inviteIds: readonly string[]): Promise<InviteRow[]> {
    return (await reader.all(selectRows('invites').where('invite_id', 'in', inviteIds))).map(inviteOf);
  }

  /** One guardian's invites that still admit an owner, and those of some others except their slips, newest first. Slips come last, because each serves only one person. */
  listOpen(
    reader: Reads,
    issuer: number,
    others: readonly number[],
    now: number,
    limit: number,
  ): Promise<Row<'invites'>[]> {
    const open = selectRows('invites')
      .where('issuer_index', 'in', [issuer, ...others])
      .where((eb) => eb('issuer_index', '=', issuer).or('identity_digest', 'is', null))
      .where('revoked_at', 'is', null)
      .where('expires_at', '>', now)
      .whereRef('used', '<', 'uses')
      .orderBy((eb) => eb.case().when('identity_digest', 'is', null).then(eb.lit(0)).else(eb.lit(1)).end());
    return reader.all(open.orderBy('created_at', 'desc').limit(limit));
  }

  /** @returns Whether a use was left. */
  async takeUse(tx: Tx, inviteId: string): Promise<boolean> {
    return (await tx.run(countUse(inviteId))) === 1;
  }

  async returnUse(tx: Tx, inviteId: string): Promise<void> {
    const query = kysely.updateTable('invites').set((eb) => ({ used: eb('used', '-', 1) }));
    await tx.run(query.where('invite_id', '=', inviteId).where('used', '>', 0));
  }

  /** A page of the invites that admit anyone, newest first. */
  async list({ limit, before, beforeId }: InvitesQuery): Promise<InviteRow[]> {
    const older =
      before === undefined
        ? {}
        : { OR: [{ createdAt: { lt: before } }, { createdAt: before, inviteId: { gt: beforeId ?? '' } }] };
    const rows = await this.db.read('invites', ({ invite }) =>
      invite.findMany({
        where: { ...older, identityDigest: null },
        orderBy: [{ createdAt: 'desc' }, { inviteId: 'asc' }],
        take: limit,
      }),
    );
    return rows.map(inviteOf);
  }
}
