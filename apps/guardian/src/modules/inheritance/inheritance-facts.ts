import {
  effectiveLaterChecks,
  type Match,
  type Certified,
  type KnownHold,
  type KnownConfirmation,
  type LaterCheck,
  type NameFacts,
} from '@wardkeep/protocol/internal';
import type { ClaimContext, KnownFacts } from '../claims/status/claim-snapshot.js';
import { memoizeAccepted } from '../statements/accepted-statements.js';
import type { StatementRow } from '../statements/statement.repository.js';

export const INHERITANCE_STATEMENT_TYPES = [
  'join',
  'name-confirmation',
  'death-confirmation',
  'other-person',
  'match',
  'certified',
  'hold',
] as const;

/** The statements that only an inheritance claim has, each list in order of arrival. */
interface InheritanceFacts {
  readonly joins: readonly StatementRow[];
  readonly confirmations: readonly KnownConfirmation[];
  readonly matches: readonly Match[];
  readonly certified: readonly Certified[];
  readonly holds: readonly KnownHold[];
}

const MAX_MEMOIZED = 1000;
const readConfirmation = memoizeAccepted('name-confirmation', (confirmation) => confirmation, MAX_MEMOIZED);
const readLaterCheck = memoizeAccepted('death-confirmation', (confirmation) => confirmation, MAX_MEMOIZED);
const readMatch = memoizeAccepted('match', (match) => match, MAX_MEMOIZED);
const readCertified = memoizeAccepted('certified', (certified) => certified, MAX_MEMOIZED);
const readHold = memoizeAccepted('hold', (hold) => hold, MAX_MEMOIZED);

export function inheritanceFactsOf({ kindStatements }: KnownFacts): InheritanceFacts {
  const ofType = (type: string): StatementRow[] => kindStatements.filter((row) => row.type === type);
  return {
    joins: ofType('join'),
    confirmations: ofType('name-confirmation').map((row) => ({
      confirmation: readConfirmation(row),
      knownAt: row.received_at,
    })),
    matches: ofType('match').map(readMatch),
    certified: ofType('certified').map(readCertified),
    holds: ofType('hold').map((row) => ({ hold: readHold(row), knownAt: row.received_at })),
  };
}

export function laterChecksOf({ claim, ballots, facts }: ClaimContext): readonly LaterCheck[] {
  const checks = facts.kindStatements
    .filter(({ type }) => type === 'death-confirmation')
    .map((row) => ({ confirmation: readLaterCheck(row), knownAt: row.received_at }));
  return effectiveLaterChecks(checks, { claimId: claim.claim_id, ballots });
}

export const nameFactsOf = ({ claim, ballots, facts }: ClaimContext): NameFacts => ({
  claimId: claim.claim_id,
  ballots,
  confirmations: inheritanceFactsOf(facts).confirmations,
});
