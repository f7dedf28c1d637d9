/** Which approvers have verified a death from more than a copy (docs/protocol/inheritance.md). */
import type { GuardianStatement } from '../../membership/guardian-statement.js';
import { countsIn } from '../votes/cutoff.js';
import type { Approval } from '../votes/vote.js';
import type { NameFacts } from './names.js';

/** A guardian's check of a death after its vote, and when this node accepted it, in milliseconds since 1970. */
export interface LaterCheck {
  readonly confirmation: GuardianStatement<'death-confirmation'>;
  readonly knownAt: number;
}

/** Leaves out the checks of other claims, and void ones. One check is enough whatever q is, so the first ballot's cutoff applies. */
export function effectiveLaterChecks(
  checks: readonly LaterCheck[],
  { claimId, ballots }: Pick<NameFacts, 'claimId' | 'ballots'>,
): readonly LaterCheck[] {
  return checks.filter(
    ({ confirmation }) => confirmation.body.claimId === claimId && countsIn(ballots[0] ?? {}, confirmation),
  );
}

/** @param laterChecks - from {@link effectiveLaterChecks} */
export const isMoreThanCopy = ({ statement, guardian }: Approval, laterChecks: readonly LaterCheck[] = []): boolean =>
  statement.body.death?.check !== 'copy' || laterChecks.some(({ confirmation }) => confirmation.by.index === guardian);
