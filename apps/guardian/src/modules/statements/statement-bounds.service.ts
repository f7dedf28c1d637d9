import { Injectable } from '@nestjs/common';
import { conflictKey, type ParsedStatement } from '@wardkeep/protocol/internal';
import { Clock } from '../../platform/clock/clock.js';
import { type Reads, together } from '../../platform/database/index.js';
import type { StatementBound, StatementOrigin, StatementTraits } from './statement-handler.js';
import { statementProblem } from './statement-problems.js';
import { refsOf } from './statement-refs.js';
import { StatementRepository } from './statement.repository.js';

/** Two conflicting statements prove equivocation; a third adds nothing. */
const MAX_CONFLICTING = 2;

/**
 * Limits the statements accepted per type, signer and subject (docs/security/threat-model.md). This node's own
 * statements are exempt, so that it can always act.
 */
@Injectable()
export class StatementBoundsService {
  constructor(
    private readonly clock: Clock,
    private readonly statements: StatementRepository,
  ) {}

  /**
   * Throws if storing a statement would exceed a bound.
   *
   * @param reader - The database for the early check, or the transaction that will store the statement.
   * @throws ProblemError STATEMENTS_CONFLICT, STATEMENTS_TOO_MANY, STATEMENTS_TOO_FAST
   */
  async require(
    reader: Reads,
    statement: ParsedStatement,
    { type, bounds }: Pick<StatementTraits, 'type' | 'bounds'>,
    origin: StatementOrigin,
  ): Promise<void> {
    if (origin === 'self' || origin === 'console') return;
    const key = conflictKey(statement.body);
    const [conflicting, counts] = await together([
      key === null ? [] : this.statements.listConflicting(reader, [key]),
      together(bounds.map((bound) => this.#count(reader, statement, bound))),
    ]);
    if (conflicting.length >= MAX_CONFLICTING)
      throw statementProblem(
        'STATEMENTS_CONFLICT',
        `two conflicting statements of this signer are already stored: ${type}`,
      );
    for (const [at, bound] of bounds.entries()) {
      if ((counts[at] ?? 0) >= bound.max) throw rejectionOf(type, bound);
    }
  }

  #count(reader: Reads, statement: ParsedStatement, { per, withinSeconds, ...only }: StatementBound): Promise<number> {
    const { type, signer } = statement.body;
    const { claimId, manifestId, backupId } = refsOf(statement);
    const subjects = {
      claim: { claim_id: claimId },
      'claimed backup': { claim_id: claimId, backup_id: backupId },
      version: { manifest_id: manifestId },
      backup: { backup_id: backupId },
      signer: {},
    };
    const since = withinSeconds === undefined ? 0 : this.clock.now() - withinSeconds * 1000;
    const about = { ...subjects[per], signer_key: signer.key };
    return this.statements.countOf(reader, about, type, since, only);
  }
}

function rejectionOf(type: string, { per, max, withinSeconds }: StatementBound) {
  const subject = per === 'signer' ? '' : ` on one ${per}`;
  const detail = `a node accepts at most ${max} of type ${type} from one signer${subject}`;
  if (withinSeconds === undefined) return statementProblem('STATEMENTS_TOO_MANY', detail);
  const within = `${detail} within ${withinSeconds} seconds`;
  return statementProblem('STATEMENTS_TOO_FAST', within, { retryAfter: withinSeconds });
}
