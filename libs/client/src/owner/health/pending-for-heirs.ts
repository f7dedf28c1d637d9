/** Combines what guardians say about the changes for heirs that are not in force yet. */
import type { FederationSize, PendingForHeirs } from '@wardkeep/protocol/internal';

/**
 * Each date is the latest that t guardians report, so fewer cannot invent or postpone one.
 *
 * @param reports - one for each guardian; undefined if he reported none
 * @returns null if everything is in force
 */
export function agreedPending(
  reports: readonly (PendingForHeirs | undefined)[],
  size: Pick<FederationSize, 'highestWithRecoverQuorum'>,
): PendingForHeirs | null {
  const given = reports.filter((each) => each !== undefined);
  const agreed = (dateIn: (report: PendingForHeirs) => number | null | undefined): number | null =>
    size.highestWithRecoverQuorum(given.flatMap((report) => dateIn(report) ?? [])) ?? null;
  const digests = new Set(given.flatMap((report) => report.heirs.map(({ digest }) => digest)));
  const heirs = [...digests].flatMap((digest) => {
    const from = agreed((report) => report.heirs.find((each) => each.digest === digest)?.from);
    return from === null ? [] : [{ digest, from }];
  });
  const looserFrom = agreed((report) => report.looserFrom);
  return heirs.length === 0 && looserFrom === null ? null : { heirs, looserFrom };
}
