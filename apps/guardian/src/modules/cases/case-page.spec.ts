import { describe, expect, it } from '@jest/globals';
import { LIMITS } from '@wardkeep/protocol/internal';
import type { ClaimSnapshot } from '../claims/status/claim-snapshot.js';
import { pageOfCase } from './case-page.js';

const PAGE = LIMITS.backupsPerClaim;
const HERS = { backupId: 'hers', unclaimable: null };
const many = (count: number, at: (index: number) => object) => Array.from({ length: count }, (_, index) => at(index));
const caseOf = (...backups: object[]) =>
  ({ backups, wills: [], facts: { kindStatements: [] } }) as unknown as ClaimSnapshot;

describe('pageOfCase', () => {
  it('shows every planted backup and hers on exactly one page', () => {
    const snapshot = caseOf(...many(PAGE, (at) => ({ backupId: `planted ${at}`, unclaimable: null })), HERS);
    const pages = [1, 2, 3].map((page) => pageOfCase(snapshot, page));
    expect(pages.map(({ backups }) => backups.length)).toEqual([PAGE, 1, 0]);
    expect(pages[1]).toMatchObject({ pages: 2, backups: [HERS] });
  });

  it('shows her newest version on each page of those that it replaced', () => {
    const snapshot = caseOf(...many(PAGE + 1, () => ({ backupId: 'hers', unclaimable: 'replaced' })), HERS);
    const pages = [1, 2].map((page) => pageOfCase(snapshot, page).backups);
    expect(pages.map((backups) => [backups.length, backups.at(-1)])).toEqual([
      [PAGE, HERS],
      [3, HERS],
    ]);
  });
});
