// The queries of `ClaimRepository` that look into other tables. Its methods document them.
import type { ClaimStatus } from '@wardkeep/protocol/internal';
import type { ExpressionBuilder } from 'kysely';
import { columnsOf, kysely, precompile, selectRows, TABLES, type Tables } from '../../platform/database/index.js';

/** Statuses in which a claim can still be decided. */
export const LIVE: readonly ClaimStatus[] = ['open', 'approved', 'vetoed'];

type Claim = ExpressionBuilder<Tables, 'claims'>;

const statementsOnClaim = (eb: Claim) =>
  eb.selectFrom('statements as s').whereRef('s.claim_id', '=', 'claims.claim_id');

/** The condition that a claim has neither a vote nor a vouch by any of these keys. */
const lacksVoteBy = (signingKeys: readonly string[]) => (eb: Claim) => {
  const votes = statementsOnClaim(eb).select('s.id').where('s.type', 'in', ['vote', 'vouch']);
  return eb.not(eb.exists(votes.where('s.signer_key', 'in', signingKeys)));
};

export const claimIds = kysely.selectFrom('claims').select('claim_id');

const unended = (now: number) =>
  claimIds.where((eb) =>
    eb.or([
      eb('status', 'in', LIVE),
      eb('status', 'in', ['released', 'withdrawn']).and('expires_at', '>', now),
      eb('status', '=', 'rejected').and('kind', '=', 'recovery').and('expires_at', '>', now),
    ]),
  );

function othersOnPerson(claimId: string) {
  const tags = kysely.selectFrom('claim_names').select('lookup_tag').where('claim_id', '=', claimId);
  const naming = kysely.selectFrom('claim_names').select('claim_id').where('lookup_tag', 'in', tags);
  return selectRows('claims')
    .where('claim_id', '<>', claimId)
    .where((eb) => eb.or([eb('lookup_tag', 'in', tags), eb('claim_id', 'in', naming)]));
}

export const queries = {
  unended,
  recoveries: precompile((lookupTag: Uint8Array, now: number) =>
    unended(now)
      .where('kind', '=', 'recovery')
      .where((eb) => eb.or([eb('lookup_tag', '=', lookupTag), eb('identity_status', '=', 'pending')])),
  ),
  naming: precompile((lookupTag: Uint8Array, now: number) => {
    const naming = kysely.selectFrom('claim_names').select('claim_id').where('lookup_tag', '=', lookupTag);
    return unended(now)
      .where('kind', '=', 'inheritance')
      .where((eb) =>
        eb.or([eb('claim_id', 'in', naming), eb('identity_status', '=', 'pending').and('admitted_at', 'is not', null)]),
      );
  }),
  deathClaims: precompile((lookupTag: Uint8Array, now: number) =>
    selectRows('claims')
      .where('claim_id', 'in', kysely.selectFrom('claim_names').select('claim_id').where('lookup_tag', '=', lookupTag))
      .where((eb) =>
        eb.or([
          eb('status', '<>', 'rejected').and('expires_at', '>=', now),
          eb.exists(statementsOnClaim(eb).select('s.id').where('s.type', '=', 'dated-override')),
        ]),
      )
      .orderBy('opened_at'),
  ),

  toVouchOn: (guardian: number, signingKey: string, decision: 'reject' | null) =>
    claimIds
      .where('status', 'in', LIVE)
      .where((eb) =>
        eb.exists(
          statementsOnClaim(eb)
            .select('s.id')
            .where('s.type', '=', 'vote')
            .where('s.signer_index', '=', guardian)
            .where('s.text', 'like', `%"decision":"${decision ?? '%'}"%`),
        ),
      )
      .where(lacksVoteBy([signingKey]))
      .orderBy('claim_id'),

  rivals: (claimId: string) => othersOnPerson(claimId).where('status', 'in', LIVE).orderBy('opened_at'),

  approvedRecoveries: (claimId: string) =>
    othersOnPerson(claimId)
      .where('kind', '=', 'recovery')
      .where('approved_at', 'is not', null)
      .orderBy('opened_at', 'desc'),

  votedOn: precompile((lookupTag: Uint8Array, limit: number) => {
    const voted = selectRows('claims')
      .select((eb) =>
        statementsOnClaim(eb)
          .select(({ fn }) => fn.count<number>('s.signer_key').distinct().as('n'))
          .where('s.type', '=', 'vote')
          .as('voters'),
      )
      .where('lookup_tag', '=', lookupTag);
    return kysely
      .selectFrom(voted.as('voted'))
      .select(columnsOf(TABLES.claims.columns))
      .where('voters', '>', 0)
      .orderBy((eb) =>
        eb.case().when('status', '=', 'approved').then(0).when('status', 'in', LIVE).then(1).else(2).end(),
      )
      .orderBy('voters', 'desc')
      .orderBy('opened_at', 'desc')
      .limit(limit);
  }),

  unreadable: (origin: string) =>
    kysely
      .selectFrom('claims as c')
      .innerJoin('statements as s', 's.id', 'c.claim_id')
      .select(['c.claim_id', 's.received_at'])
      .where('c.origin', '=', origin)
      .where('c.status', '=', 'open')
      .where('c.identity_status', '=', 'differs')
      .orderBy('s.seq'),

  erasable: (ended: number, released: number, now: number) =>
    claimIds
      .where('erased_at', 'is', null)
      .where('closed_at', '<', ended)
      .where((eb) => {
        const releases = eb
          .selectFrom('releases as r')
          .select('r.claim_id')
          .whereRef('r.claim_id', '=', 'claims.claim_id');
        return eb.or([
          eb('status', '<>', 'released').and(eb.not(eb.exists(releases))),
          eb('closed_at', '<', released).and('expires_at', '<', now),
        ]);
      })
      .where((eb) => {
        const continuations = eb
          .selectFrom('claims as n')
          .select('n.claim_id')
          .whereRef('n.continues_id', '=', 'claims.claim_id')
          .where('n.admitted_at', 'is not', null)
          .where((eb) =>
            eb.or([eb('n.closed_at', 'is', null), eb('n.status', '=', 'released').and('n.expires_at', '>=', now)]),
          );
        return eb.not(eb.exists(continuations));
      })
      .orderBy('closed_at')
      .orderBy('claim_id'),
};
