import type { Match, Certified, KnownHold } from '@wardkeep/protocol/internal';
import type { KnownFacts } from '../claims/status/claim-snapshot.js';
import { memoizeAccepted } from '../statements/accepted-statements.js';
import type { StatementRow } from '../statements/statement.repository.js';

export const INHERITANCE_STATEMENT_TYPES = ['join', 'match', 'certified', 'hold'] as const;

/** The statements that only an inheritance claim has, each list in order of arrival. */
interface InheritanceFacts {
  readonly joins: readonly StatementRow[];
  readonly matches: readonly Match[];
  readonly certified: readonly Certified[];
  readonly holds: readonly KnownHold[];
}

const MAX_MEMOIZED = 1000;
const readMatch = memoizeAccepted('match', (match) => match, MAX_MEMOIZED);
const readCertified = memoizeAccepted('certified', (certified) => certified, MAX_MEMOIZED);
const readHold = memoizeAccepted('hold', (hold) => hold, MAX_MEMOIZED);

export function inheritanceFactsOf({ kindStatements }: KnownFacts): InheritanceFacts {
  const ofType = (type: string): StatementRow[] => kindStatements.filter((row) => row.type === type);
  return {
    joins: ofType('join'),
    matches: ofType('match').map(readMatch),
    certified: ofType('certified').map(readCertified),
    holds: ofType('hold').map((row) => ({ hold: readHold(row), knownAt: row.received_at })),
  };
}
