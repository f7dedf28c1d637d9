import { Injectable } from '@nestjs/common';
import { datedSignatureOf, earliest, overrideOf, voteOf } from '@wardkeep/protocol/internal';
import type { Reads } from '../../../platform/database/index.js';
import { memoizeAccepted } from '../../statements/accepted-statements.js';
import { StatementRepository, type StatementRow } from '../../statements/statement.repository.js';
import { ClaimKindRegistry } from '../claim-kind.registry.js';
import type { KnownFacts } from './claim-snapshot.js';
import { RELEASE_TYPES } from '../../backups/storage/item-records.js';

const MAX_VOTES = 20_000;
const MAX_OTHERS = 1000;

const readVote = memoizeAccepted('vote', voteOf, MAX_VOTES);
const readVouch = memoizeAccepted('vouch', (vouch) => vouch, MAX_OTHERS);
const readPause = memoizeAccepted('pause', (pause) => pause, MAX_OTHERS);
const readAdmission = memoizeAccepted('admission', (admission) => admission, MAX_OTHERS);
const readBackupMatch = memoizeAccepted('backup-match', (match) => match, MAX_OTHERS);
const readOverride = memoizeAccepted('override', overrideOf, MAX_OTHERS);
const readDated = memoizeAccepted('dated-override', datedSignatureOf, MAX_OTHERS);
const readRevocation = memoizeAccepted('override-revocation', (revocation) => revocation, MAX_OTHERS);

const TYPES = [
  'vote',
  'vouch',
  'admission',
  'backup-match',
  'veto',
  'override',
  'dated-override',
  'override-revocation',
  'withdraw',
  'pause',
  ...RELEASE_TYPES,
] as const;

/** Loads a claim's statements in one query. It does not evaluate them or filter them by config. */
@Injectable()
export class ClaimFactsService {
  constructor(
    private readonly statements: StatementRepository,
    private readonly kinds: ClaimKindRegistry,
  ) {}

  async of(reader: Reads, claimId: string): Promise<KnownFacts> {
    return this.#factsOf(await this.#list(reader, claimId));
  }

  /** Like {@link of} for several claims, still in one query. Returns a function that gives each one's facts. */
  async ofEach(reader: Reads, claimIds: readonly string[]): Promise<(claimId: string) => KnownFacts> {
    const rows = await this.#list(reader, claimIds);
    return (claimId) => this.#factsOf(rows.filter((row) => row.claim_id === claimId));
  }

  #list(reader: Reads, claims: string | readonly string[]): Promise<StatementRow[]> {
    const kindTypes = this.kinds.list().flatMap(({ statementTypes }) => statementTypes);
    return this.statements.list(reader, { claim_id: claims }, [...TYPES, ...kindTypes]);
  }

  #factsOf(rows: readonly StatementRow[]): KnownFacts {
    const ofType = (type: string): StatementRow[] => rows.filter((row) => row.type === type);
    const votes = ofType('vote').map((row) => ({ vote: readVote(row), knownAt: row.received_at }));
    const admissions = ofType('admission').map((row) => ({ admission: readAdmission(row), knownAt: row.received_at }));
    const approvals = votes.filter(({ vote }) => vote.decision === 'approve');
    const admittedAt = earliest(
      ...admissions.map(({ admission, knownAt }) => Math.min(admission.body.issuedAt, knownAt)),
      ...approvals.map(({ vote, knownAt }) => Math.min(vote.statement.body.issuedAt, knownAt)),
    );
    return {
      votes,
      admittedAt,
      vouches: ofType('vouch').map((row) => ({ vouch: readVouch(row), knownAt: row.received_at })),
      admissions: admissions.map(({ admission }) => admission),
      overrides: [
        ...ofType('override').map((row) => ({ ...readOverride(row), knownAt: row.received_at })),
        ...ofType('dated-override').map((row) => ({ ...readDated(row), knownAt: row.received_at })),
      ],
      revocations: ofType('override-revocation').map((row) => ({
        statement: readRevocation(row),
        knownAt: row.received_at,
      })),
      backupMatches: ofType('backup-match').map((row) => {
        const { by, body } = readBackupMatch(row);
        const { backupId, ground, lostAt, issuedAt } = body;
        return { by, backupId, ground, lostAt, issuedAt, knownAt: row.received_at };
      }),
      vetoes: ofType('veto'),
      pauses: ofType('pause').map((row) => ({ pause: readPause(row), knownAt: row.received_at })),
      releases: RELEASE_TYPES.flatMap(ofType),
      isWithdrawn: ofType('withdraw').length > 0,
      kindStatements: rows.filter((row) => !TYPES.some((type) => type === row.type)),
    };
  }
}
