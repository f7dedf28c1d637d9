import { LIMITS } from '@wardkeep/protocol/internal';
import type { ClaimSnapshot, ItemSnapshot } from '../claims/status/claim-snapshot.js';
import { inheritanceFactsOf } from '../inheritance/inheritance-facts.js';

type CasePage = Pick<ClaimSnapshot, 'backups' | 'wills'> & { readonly pages: number };

/**
 * One page of a case's items, from 1. Replaced versions come after all others.
 *
 * A page also has the standing versions of each item that it shows, or a replaced one would pass for the newest. It has those
 * of each matched item too, because a guardian's new match replaces her last.
 */
export function pageOfCase({ backups, wills, facts }: ClaimSnapshot, page: number): CasePage {
  const standing = new Set<ItemSnapshot>([...backups.filter((each) => each.unclaimable !== 'replaced'), ...wills]);
  const all = [...standing, ...backups.filter((each) => !standing.has(each))];
  const pages = Math.ceil(all.length / LIMITS.backupsPerClaim);
  if (pages <= 1) return { backups, wills, pages };
  const cut = new Set(all.slice((page - 1) * LIMITS.backupsPerClaim, page * LIMITS.backupsPerClaim));
  const matched = inheritanceFactsOf(facts).matches.flatMap(({ body }) => body.backups);
  const needed = new Set([...matched, ...[...cut].filter((each) => !standing.has(each))].map((each) => each.backupId));
  const isShown = (item: ItemSnapshot): boolean => cut.has(item) || (standing.has(item) && needed.has(item.backupId));
  return { backups: backups.filter(isShown), wills: wills.filter(isShown), pages };
}
