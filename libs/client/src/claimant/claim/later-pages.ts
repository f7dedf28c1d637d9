/** Follows the guardians' lists of a claim to their ends, so that no number of other backups hides the claimant's. */
import { type ClaimPage, type FederationSize, parseGuardianIndex } from '@wardkeep/protocol/internal';
import type { Outcome } from '../../core/index.js';
import type { VerifiedClaimResponse } from './claim-response.js';

type Outcomes = readonly Outcome<VerifiedClaimResponse>[];

/**
 * Pages that are still fetched once fewer than t guardians have more. Honest lists differ a little in length, and a dishonest
 * one could go on for ever.
 */
const SPARE_PAGES = 2;

/**
 * A guardian that fails on a later page has failed altogether: half a list would suggest that it lacks the rest.
 *
 * @param ask - asks each of these guardians, by index, for its page
 */
export async function withLaterPages(
  first: Outcomes,
  size: FederationSize,
  ask: (pages: ReadonlyMap<number, ClaimPage>) => Promise<Outcomes>,
): Promise<Outcomes> {
  let outcomes = first;
  for (let spare = SPARE_PAGES; ;) {
    const pages = new Map<number, ClaimPage>();
    for (const each of outcomes)
      if (each.kind === 'ok' && each.value.nextPage !== undefined) pages.set(each.index, each.value.nextPage);
    if (pages.size === 0) return outcomes;
    if (!size.hasRecoverQuorum([...pages.keys()].map(parseGuardianIndex)) && spare-- === 0) return outcomes;
    const later = await ask(pages);
    outcomes = outcomes.map((known) => {
      const next = later.find(({ index }) => index === known.index) ?? known;
      if (next === known || next.kind !== 'ok' || known.kind !== 'ok') return next;
      return { ...known, value: joinPages(known.value, next.value) };
    });
  }
}

function joinPages({ nextPage: _asked, ...known }: VerifiedClaimResponse, next: VerifiedClaimResponse) {
  const { heirs, hasPause, dispute, nextPage } = next;
  const joined: VerifiedClaimResponse = {
    ...(hasPause !== undefined && { hasPause }),
    ...(dispute !== undefined && { dispute }),
    ...known,
    backups: join(known.backups, next.backups, ({ manifest }) => manifest.id),
    ...(next.wills && { wills: join(known.wills, next.wills, ({ manifestId }) => manifestId) }),
    ...(next.unavailable && { unavailable: join(known.unavailable, next.unavailable, ({ backupId }) => backupId) }),
    ...(heirs && {
      heirs: {
        ...heirs,
        backups: join(known.heirs?.backups, heirs.backups, (each) => `${each.backupId}/${each.committedAt}`),
      },
    }),
    ...(nextPage && { nextPage }),
  };
  return joined;
}

const join = <Item>(
  known: readonly Item[] | undefined,
  more: readonly Item[],
  idOf: (item: Item) => string,
): Item[] => [...new Map([...(known ?? []), ...more].map((item) => [idOf(item), item])).values()];
