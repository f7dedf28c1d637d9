import { randomUUID } from 'node:crypto';
import { codeOf } from '../system-fault.js';
import { POSTGRES_LIMITS, PostgresSession } from './postgres-session.js';

/** A pooler that rotates its connections can give each client the same one by chance. */
const ROUNDS = 4;
const UNKNOWN_STATEMENT = '26000';

/**
 * Tests for a pooler that changes a client's server connection without its prepared statements, as PgBouncer does in
 * transaction mode without `max_prepared_statements`. A statement then goes missing, or another client sees it.
 */
export async function losesPreparedStatements(url: string): Promise<boolean> {
  const name = `probe_${randomUUID()}`;
  const owner = await PostgresSession.connect(url, POSTGRES_LIMITS);
  let other: PostgresSession | undefined;
  try {
    other = await PostgresSession.connect(url, POSTGRES_LIMITS);
    for (let round = 1; round <= ROUNDS; round++) {
      for (let run = 0; run < round; run++) await owner.run({ name, text: 'SELECT 1' });
      const { rows } = await other.run({
        text: 'SELECT 1 FROM pg_prepared_statements WHERE name = $1',
        values: [name],
      });
      if (rows.length > 0) return true;
    }
    return false;
  } catch (error) {
    if (codeOf(error) === UNKNOWN_STATEMENT) return true;
    throw error;
  } finally {
    await Promise.all([owner.end(), other?.end()]);
  }
}
