import { Injectable } from '@nestjs/common';
import type { ExpressionBuilder } from 'kysely';
import { columnsOf, kysely, precompile, selectRows } from '../../../platform/database/index.js';
import type { Reads, Tables } from '../../../platform/database/index.js';
import { DUE, type DueRow } from '../storage/backup-rows.js';

// Each of these subqueries finds a reason to keep the version `b`.
type Version = ExpressionBuilder<Tables & { b: Tables['backups'] }, 'b'>;
type Claim = ExpressionBuilder<Tables & { b: Tables['backups']; c: Tables['claims'] }, 'b' | 'c'>;

/** A claim with a pending identity could be on any backup. A vetoed one continues if guardians override the key. */
const recoveryClaims = (eb: Version, now: number) =>
  eb
    .selectFrom('claims as c')
    .select('c.claim_id')
    .where('c.kind', '=', 'recovery')
    .where('c.status', 'in', ['open', 'approved', 'vetoed', 'released'])
    .where('c.expires_at', '>', now)
    .where((eb) => eb.or([eb('c.lookup_tag', '=', eb.ref('b.lookup_tag')), eb('c.identity_status', '=', 'pending')]));

/** Approvals of the claim `c` by guardians that have not also rejected it. */
const approvals = (eb: Claim) =>
  eb
    .selectFrom('statements as v')
    .select('v.id')
    .whereRef('v.claim_id', '=', 'c.claim_id')
    .where('v.type', '=', 'vote')
    .where('v.text', 'like', '%"decision":"approve"%')
    .where((eb) => {
      const rejections = eb
        .selectFrom('statements as r')
        .select('r.id')
        .whereRef('r.claim_id', '=', 'c.claim_id')
        .where('r.type', '=', 'vote')
        .whereRef('r.signer_index', '=', 'v.signer_index')
        .where('r.text', 'like', '%"decision":"reject"%');
      return eb.not(eb.exists(rejections));
    });

const vetoes = (eb: Claim) =>
  eb
    .selectFrom('statements as v')
    .select('v.id')
    .whereRef('v.claim_id', '=', 'c.claim_id')
    .where('v.type', '=', 'veto')
    .whereRef('v.backup_id', '=', 'b.backup_id')
    .whereRef('v.signer_key', '=', 'b.owner_key');

/** Anybody can report a death, so heirs delay a deletion only with a guardian's approval and without a veto. */
const inheritanceClaims = (eb: Version, now: number) =>
  eb
    .selectFrom('claim_names as n')
    .innerJoin('claims as c', 'c.claim_id', 'n.claim_id')
    .select('c.claim_id')
    .whereRef('n.lookup_tag', '=', 'b.lookup_tag')
    .where('c.status', 'in', ['open', 'approved', 'released'])
    .where('c.expires_at', '>', now)
    .where((eb) => eb.exists(approvals(eb)))
    .where((eb) => eb.not(eb.exists(vetoes(eb))));

/** The owner key has lost its rights, or an override for heirs is pending. */
const overrides = (eb: Version, now: number) =>
  eb
    .selectFrom('owner_key_overrides as o')
    .select('o.kind')
    .whereRef('o.backup_id', '=', 'b.backup_id')
    .whereRef('o.owner_key', '=', 'b.owner_key')
    .where((eb) => eb.or([eb('o.kind', '=', 'inheritance'), eb('o.effective_at', '<=', now)]));

const recordLocks = (eb: Version) =>
  eb
    .selectFrom('settings as s')
    .select('s.key')
    .where('s.key', '=', eb(eb.val('pending-history/'), '||', eb.ref('b.backup_id')).$castTo<string>())
    .where('s.value', 'like', '{"isLocked":true%');

const selectDue = precompile((now: number, limit: number, skip: number) =>
  kysely
    .selectFrom('backups as b')
    .select(columnsOf(DUE))
    .where('status', 'in', ['committed', 'quarantined'])
    .where('delete_at', '<=', now)
    .where((eb) => eb.not(eb.exists(recoveryClaims(eb, now))))
    .where((eb) => eb.not(eb.exists(inheritanceClaims(eb, now))))
    .where((eb) => eb.not(eb.exists(overrides(eb, now))))
    .where((eb) => eb.not(eb.exists(recordLocks(eb))))
    .orderBy('delete_at')
    .limit(limit)
    .offset(skip),
);

@Injectable()
export class DueVersionsRepository {
  /** Versions staged no later than `since`, or without a receipt and no later than `bareSince`. */
  listAbandoned(reader: Reads, bareSince: number, since: number, limit: number, skip = 0): Promise<DueRow[]> {
    const query = selectRows('backups', DUE)
      .where('status', '=', 'staged')
      .where((eb) =>
        eb.or([eb('receipt', 'is', null).and('staged_at', '<=', bareSince), eb('staged_at', '<=', since)]),
      );
    return reader.all(query.orderBy('staged_at').limit(limit).offset(skip), DUE);
  }

  /** Replaced or deleted versions past their deadline, unless a claim, an override or a record lock keeps them. */
  listDue(reader: Reads, now: number, limit: number, skip = 0): Promise<DueRow[]> {
    return reader.all(selectDue(now, limit, skip), DUE);
  }
}
