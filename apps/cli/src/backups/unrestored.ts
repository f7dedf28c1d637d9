import {
  claimOverview,
  claimStatus,
  type ClientContext,
  listUnrestored,
  readState,
  type Unrestored,
} from '@wardkeep/client/internal';

export const fetchUnrestored = async (context: ClientContext): Promise<Unrestored[]> =>
  listUnrestored((await readState(context)).claims.map(claimOverview), (claimId) => claimStatus(context, claimId));

export const unrestoredLines = (unrestored: readonly Unrestored[]): string[] =>
  unrestored.flatMap(({ claimId, count }) => [
    count === null
      ? 'A recovery may be unfinished, with items that are not in this folder yet.'
      : `A recovery is unfinished. Items that are not in this folder yet: ${String(count)}.`,
    `  They keep their name and beneficiaries, so change them once they arrive: wardkeep claim status --claim ${claimId}`,
  ]);
