import { type ClaimPage, LIMITS } from '@wardkeep/protocol/internal';

/** Cuts the lists of one response to a page. One owner can have more than fit, such as the void versions of a thief. */
export class PageCutter {
  #isCut = false;

  /** @param only - The ids of the backups to keep; undefined for all. */
  constructor(
    private readonly page: ClaimPage,
    private readonly only?: ReadonlySet<string>,
  ) {}

  cut<Item extends { readonly backupId: string }>(all: readonly Item[]): Item[] {
    const items = all.filter(({ backupId }) => this.only?.has(backupId) ?? true);
    const end = this.page.skip + LIMITS.backupsPerClaim;
    this.#isCut ||= items.length > end;
    return items.slice(this.page.skip, end);
  }

  /** The rest of these owners' items comes before the next owners. */
  findNext(nextFrom: number | null): ClaimPage | null {
    if (this.#isCut) return { from: this.page.from, skip: this.page.skip + LIMITS.backupsPerClaim };
    return nextFrom === null ? null : { from: nextFrom, skip: 0 };
  }
}
